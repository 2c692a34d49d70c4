package io.redtier.operator.rediscluster.network;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.redtier.crds.rediscluster.IpFamily;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.ReplicaReads;
import io.redtier.crds.rediscluster.ServiceMetadata;
import io.redtier.crds.rediscluster.ServiceSettings;
import io.redtier.crds.rediscluster.ServicesSpec;
import io.redtier.crds.rediscluster.TrafficDistribution;
import java.util.Optional;

/** Adds the user's settings to a Service that was just built, and returns that Service. Pure. */
public final class ServiceOptions {

    /** The name of {@code PreferSameZone} that Kubernetes accepts from version 1.31 on. The new name requires 1.34. */
    private static final String SAME_ZONE = "PreferClose";

    private ServiceOptions() {}

    public static Service primary(RedisCluster cluster, Service service) {
        return apply(services(cluster).getPrimary(), service);
    }

    /** The Service's own {@code trafficDistribution} takes precedence over {@code spec.replicaReads}. */
    public static Service read(RedisCluster cluster, Service service) {
        if (cluster.getSpec().getReplicaReads() == ReplicaReads.PreferSameZone) {
            service.getSpec().setTrafficDistribution(SAME_ZONE);
        }
        return apply(services(cluster).getRead(), service);
    }

    public static Service sentinel(RedisCluster cluster, Service service) {
        return apply(services(cluster).getSentinel(), service);
    }

    public static Service headless(RedisCluster cluster, Service service) {
        return withMetadata(services(cluster).getHeadless(), service);
    }

    public static Service external(RedisCluster cluster, Service service) {
        return apply(cluster.getSpec().getExternalAccess(), service);
    }

    private static ServicesSpec services(RedisCluster cluster) {
        return Optional.ofNullable(cluster.getSpec().getServices()).orElseGet(ServicesSpec::new);
    }

    private static Service apply(ServiceSettings settings, Service service) {
        if (settings == null) {
            return service;
        }
        ServiceSpec spec = service.getSpec();
        if (settings.getIpFamilyPolicy() != null) {
            spec.setIpFamilyPolicy(settings.getIpFamilyPolicy().name());
        }
        if (settings.getIpFamilies() != null) {
            spec.setIpFamilies(
                    settings.getIpFamilies().stream().map(IpFamily::name).toList());
        }
        TrafficDistribution distribution = settings.getTrafficDistribution();
        if (distribution != null) {
            spec.setTrafficDistribution(
                    distribution == TrafficDistribution.PreferSameZone ? SAME_ZONE : distribution.name());
        }
        return withMetadata(settings, service);
    }

    /** These entries take precedence over {@code spec.commonMetadata}. The schema rejects the operator's own labels. */
    private static Service withMetadata(ServiceMetadata metadata, Service service) {
        if (metadata != null) {
            service.setMetadata(new ObjectMetaBuilder(service.getMetadata())
                    .addToLabels(metadata.getLabels())
                    .addToAnnotations(metadata.getAnnotations())
                    .build());
        }
        return service;
    }
}
