package io.redtier.manifests.check;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.redtier.compiler.rules.ClusterFacts;
import io.redtier.compiler.rules.ClusterFacts.NamespaceAccess;
import io.redtier.compiler.rules.ClusterFacts.Server;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.Policy;
import io.redtier.crds.ClusterKind;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.runtime.document.ClusterEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The RedisClusters and ExternalRedis objects that policies name. What the files do not say is assumed to be suitable, so
 * that it causes no false error, and the other rules still run. Immutable.
 */
final class RedisServers {

    private static final Server SUITABLE =
            new Server(Integer.MAX_VALUE, "noeviction", true, true, false, List.of(), false, false, null);

    private final Map<ClusterId, ClusterFacts> declared = new HashMap<>();
    private final OtherObjects others;
    private final boolean complete;

    RedisServers(List<Resource> resources, OtherObjects others, boolean complete) {
        this.others = others;
        this.complete = complete;
        for (Resource resource : resources) {
            if (resource.stored() instanceof RedisCluster cluster) {
                declared.put(ClusterId.of(cluster), ClusterFacts.of(cluster));
            } else if (resource.stored() instanceof ExternalRedis external) {
                declared.put(ClusterId.of(external), ClusterFacts.of(external));
            }
        }
    }

    /** Returns the facts for the compiler, which must give each namespace only {@link OtherObjects#NAME_LABEL}. */
    Map<ClusterId, ClusterFacts> facts(Collection<Policy> policies) {
        List<String> namespaces = policies.stream()
                .map(policy -> policy.id().namespace())
                .distinct()
                .toList();
        Map<ClusterId, ClusterFacts> facts = new HashMap<>();
        declared.forEach((id, cluster) -> facts.put(
                id,
                new ClusterFacts(
                        id,
                        cluster.mode(),
                        cluster.tls(),
                        access(cluster, namespaces).with(cluster.access().prefixes()),
                        cluster.reservePercent(),
                        cluster.route(),
                        server(cluster),
                        Set.of(),
                        null)));
        if (!complete) {
            policies.forEach(
                    policy -> policy.clusters().forEach(id -> facts.computeIfAbsent(id, RedisServers::assumed)));
        }
        return facts;
    }

    private static ClusterFacts assumed(ClusterId id) {
        return new ClusterFacts(
                id,
                ClusterEntry.Mode.Standalone,
                false,
                NamespaceAccess.ALL,
                null,
                new ClusterFacts.Route(List.of("localhost:6379"), null, "localhost", 6379),
                SUITABLE,
                Set.of(),
                null);
    }

    private static Server server(ClusterFacts cluster) {
        Server known = cluster.server();
        return cluster.id().kind() == ClusterKind.RedisCluster
                ? known
                : new Server(
                        SUITABLE.replicas(),
                        Objects.requireNonNullElse(known.evictionPolicy(), SUITABLE.evictionPolicy()),
                        Objects.requireNonNullElse(known.durable(), SUITABLE.durable()),
                        true,
                        known.sharded(),
                        List.of(),
                        false,
                        false,
                        null);
    }

    private NamespaceAccess access(ClusterFacts cluster, List<String> namespaces) {
        List<String> allowed = namespaces.stream()
                .filter(namespace -> allows(cluster, namespace) || mayAllow(cluster, namespace))
                .toList();
        return NamespaceAccess.matching(
                new LabelSelector(List.of(new LabelSelectorRequirement(OtherObjects.NAME_LABEL, "In", allowed)), null));
    }

    private boolean allows(ClusterFacts cluster, String namespace) {
        return cluster.access().admits(cluster.id().namespace(), namespace, others.namespaceLabels(namespace));
    }

    private boolean mayAllow(ClusterFacts cluster, String namespace) {
        return !complete
                && cluster.access().selector() != null
                && !cluster.id().namespace().equals(namespace)
                && !others.hasNamespace(namespace);
    }

    /** Returns the assumptions about a policy's Redis servers, each starting with its field. */
    List<String> assumptions(Policy policy) {
        List<String> assumptions = new ArrayList<>();
        String namespace = policy.id().namespace();
        for (ClusterId id : policy.clusters()) {
            String field = policy.uses().stream()
                    .filter(use -> use.cluster().equals(id))
                    .findFirst()
                    .orElseThrow()
                    .field();
            String start = field + ": " + id.described();
            ClusterFacts cluster = declared.get(id);
            if (cluster == null) {
                if (!complete) {
                    assumptions.add(start + " is not among the valid objects of the files; add it to check its eviction"
                            + " policy, persistence, replicas and allowed namespaces");
                }
                continue;
            }
            if (id.kind() == ClusterKind.ExternalRedis) {
                assumptions.add(start + " is checked only by its spec; the operator also asks the server for its"
                        + " eviction policy, persistence, replicas and commands");
            }
            if (cluster.source() != null) {
                assumptions.add(start + " has a source, so the policy takes effect only after the promotion");
            }
            if (mayAllow(cluster, namespace)) {
                assumptions.add(start + " allows namespaces by their labels; add the Namespace " + namespace
                        + " to the files to check them");
            }
        }
        return assumptions;
    }
}
