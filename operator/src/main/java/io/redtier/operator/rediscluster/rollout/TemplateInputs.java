package io.redtier.operator.rediscluster.rollout;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterSpec;
import io.redtier.operator.rediscluster.config.AcceptedConfig;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.tls.TlsPolicy;
import io.redtier.runtime.protocol.Sha256;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Hashes what users contribute to a pod template, apart from certificates and deferred settings. The hashes are stored.
 * If a later version computed another hash for the same spec, it would take its own changes for edits, and restart all
 * RedisClusters simultaneously. A new input must therefore be null unless a user sets it. Pure.
 */
public final class TemplateInputs {

    private static final JsonMapper SORTED = JsonMapper.builder()
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .build();

    private TemplateInputs() {}

    /**
     * Returns the hash for the Redis pods.
     *
     * @param written the RedisCluster as stored, without the version of an automatic upgrade
     */
    public static String ofRedis(RedisCluster written, AcceptedConfig config) {
        Map<String, Object> inputs = common(written);
        inputs.put("resources", written.getSpec().getResources());
        inputs.put("persistence", written.getSpec().getPersistence().getMode());
        inputs.put("modules", written.getSpec().getModules());
        inputs.put("directives", config.atStart());
        inputs.put("restart", config.restart());
        return hash(inputs);
    }

    /**
     * Returns the hash for the sentinel pods.
     *
     * @param fitted the container's resources, if a LimitRange or a quota has changed them
     */
    public static String ofSentinels(RedisCluster written, TlsPolicy policy, Optional<ResourceRequirements> fitted) {
        Map<String, Object> inputs = common(written);
        inputs.put("resources", fitted.orElse(ClusterSpec.sentinel(written).getResources()));
        inputs.put("cpuLimit", ClusterSpec.hasLimit(written, "cpu"));
        inputs.put("directives", policy.directives());
        return hash(inputs);
    }

    private static Map<String, Object> common(RedisCluster cluster) {
        RedisClusterSpec spec = cluster.getSpec();
        Map<String, Object> inputs = new HashMap<>();
        inputs.put("mode", spec.getMode());
        inputs.put("server", spec.getServer());
        inputs.put("version", spec.getVersion());
        inputs.put("image", spec.getImage());
        inputs.put("scheduling", spec.getScheduling());
        inputs.put("podTemplate", spec.getPodTemplate());
        inputs.put("serviceMesh", spec.getServiceMesh());
        if (ClusterSpec.hasPassword(cluster)) {
            inputs.put("passwordSecret", ClusterSpec.passwordSecret(cluster) + "/" + ClusterSpec.passwordKey(cluster));
            inputs.put("restrictsDefaultUser", ClusterSpec.restrictsDefaultUser(cluster));
        }
        return inputs;
    }

    private static String hash(Map<String, Object> inputs) {
        inputs.values().removeIf(Objects::isNull);
        try {
            return Sha256.hex(SORTED.writeValueAsString(SORTED.readValue(Serialization.asJson(inputs), Map.class)), 8);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("the inputs of a pod template cannot be written as JSON", e);
        }
    }
}
