package io.redtier.operator.rediscluster.externalaccess;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.ExternalAccessSpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.network.Cidrs;
import io.redtier.operator.rediscluster.model.ExternalHost;
import io.redtier.runtime.document.Network;
import java.util.List;
import java.util.Optional;

/** Narrows the external Service while an error blocks the rest of the spec. The proxy keeps running. Stateless. */
public final class ExternalRestrictions {

    /** The workflow's field manager cannot apply a single field without removing its other fields. */
    private static final String MANAGER = "redtier-source-ranges";

    private ExternalRestrictions() {}

    /** Deletes the Service if the spec has no external access, and applies source ranges that exclude a client. */
    public static void apply(RedisCluster cluster, Context<RedisCluster> context) {
        ExternalAccessSpec spec = cluster.getSpec().getExternalAccess();
        service(cluster, context).ifPresent(service -> {
            if (spec == null) {
                context.getClient().resource(service).delete();
            } else if ("LoadBalancer".equals(service.getSpec().getType())
                    && narrows(service.getSpec().getLoadBalancerSourceRanges(), spec.getSourceRanges())) {
                write(service, Cidrs.normalized(spec.getSourceRanges()), context);
            }
        });
    }

    /** Gives up the ownership of the source ranges, so that the workflow can remove them. */
    public static void release(RedisCluster cluster, Context<RedisCluster> context) {
        service(cluster, context)
                .filter(service -> service.getMetadata().getManagedFields().stream()
                        .anyMatch(fields -> MANAGER.equals(fields.getManager())))
                .ifPresent(service -> write(service, List.of(), context));
    }

    /** Returns whether a range of {@code actual} is in no wanted range. A list without ranges allows every client. */
    static boolean narrows(List<String> actual, List<String> wanted) {
        return wanted != null
                && !wanted.isEmpty()
                && (actual.isEmpty()
                        || actual.stream().anyMatch(old -> wanted.stream().noneMatch(range -> contains(range, old))));
    }

    private static boolean contains(String range, String other) {
        try {
            Network outer = Network.parse(range);
            Network inner = Network.parse(other);
            return outer.prefix() <= inner.prefix() && outer.contains(inner.address());
        } catch (IllegalArgumentException malformed) {
            return range.equals(other);
        }
    }

    private static Optional<Service> service(RedisCluster cluster, Context<RedisCluster> context) {
        return ExternalHost.service(cluster, context)
                .filter(service -> service.hasOwnerReferenceFor(cluster) && !service.isMarkedForDeletion());
    }

    private static void write(Service service, List<String> ranges, Context<RedisCluster> context) {
        ServiceBuilder part = new ServiceBuilder()
                .withNewMetadata()
                .withName(service.getMetadata().getName())
                .withNamespace(service.getMetadata().getNamespace())
                .withUid(service.getMetadata().getUid())
                .endMetadata();
        if (!ranges.isEmpty()) {
            part.withNewSpec().withLoadBalancerSourceRanges(ranges).endSpec();
        }
        context.getClient()
                .resource(part.build())
                .fieldManager(MANAGER)
                .forceConflicts()
                .serverSideApply();
    }
}
