package io.redtier.compiler.backups;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.redtier.crds.rediscluster.RetentionSpec;
import java.util.List;
import java.util.Optional;

/** The settings of a RedisCluster at the start of a backup. A RedisBackup keeps them, because it outlives its source. Pure. */
public final class SourceSpec {

    /** On a RedisBackup: the result of {@link #of}, as JSON. */
    public static final String ANNOTATION = "redtier.io/source-spec";

    private static final ObjectMapper JSON = new ObjectMapper();

    private SourceSpec() {}

    /** Returns the spec of a RedisCluster, with the version and the size that automatic upgrades and autoscaling chose. */
    public static ObjectNode of(JsonNode cluster) {
        ObjectNode spec = cluster.path("spec").deepCopy();
        // Older RedisClusters may still have these credentials, which the operator ignores.
        if (spec.get("config") instanceof ObjectNode config) {
            config.remove(List.of("primaryauth", "primaryuser"));
        }
        // This stored value means unset, so a restored RedisCluster does not need it.
        if (spec.at("/backup/retention") instanceof ObjectNode retention
                && retention.path("count").asInt() == RetentionSpec.UNSET_COUNT) {
            retention.remove("count");
        }
        JsonNode update = cluster.at("/status/update");
        if (update.has("version")
                && update.path("from").equals(spec.get("version"))
                && update.path("server")
                        .asText("Redis")
                        .equals(spec.path("server").asText("Redis"))) {
            spec.set("version", update.get("version"));
        }
        JsonNode scaled = cluster.at("/status/autoscaling");
        for (String field : List.of("shards", "replicas")) {
            if (spec.has("autoscaling") && scaled.has(field)) {
                spec.set(field, scaled.get(field));
            }
        }
        return spec;
    }

    /** Returns the spec that a RedisBackup records; empty if it is from before version 1.2.0, or the record is damaged. */
    public static Optional<ObjectNode> recordedIn(JsonNode backup) {
        try {
            JsonNode spec = JSON.readTree(
                    backup.at("/metadata/annotations").path(ANNOTATION).asText());
            return spec.has("mode") ? Optional.of((ObjectNode) spec) : Optional.empty();
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }
}
