package io.redtier.manifests.check;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.redtier.crds.ApiVersions;
import io.redtier.crds.backup.RedisBackup;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crdschema.CrdSchema;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Redtier's kinds, with the schemas of the CRDs that this version installs. Thread-safe. */
enum ResourceKind {
    RedisCluster(RedisCluster.class),
    RedisBackup(RedisBackup.class),
    ExternalRedis(ExternalRedis.class),
    CachePolicy(CachePolicy.class),
    RateLimitPolicy(RateLimitPolicy.class);

    static final String GROUP = "redtier.io";
    static final KubernetesSerialization JSON = new KubernetesSerialization();

    /** Each is read on first use. */
    private static final Map<ResourceKind, CrdSchema> SCHEMAS = new ConcurrentHashMap<>();

    private final Class<? extends HasMetadata> type;

    ResourceKind(Class<? extends HasMetadata> type) {
        this.type = type;
    }

    static Optional<ResourceKind> named(String kind) {
        return Stream.of(values()).filter(known -> known.name().equals(kind)).findFirst();
    }

    Class<? extends HasMetadata> type() {
        return type;
    }

    /** Returns the schema, which all API versions share. */
    CrdSchema schema() {
        return SCHEMAS.computeIfAbsent(this, ResourceKind::load);
    }

    private CrdSchema load() {
        try (InputStream crd = ResourceKind.class.getResourceAsStream(name() + ".json")) {
            return CrdSchema.of(JSON.unmarshal(crd, CustomResourceDefinition.class), ApiVersions.STORAGE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
