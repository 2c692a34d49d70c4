package io.redtier.kubectl.rollback;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds the settings with which an earlier operator would break a RedisCluster or an app. Pure. */
public final class RollbackBlockers {

    private static final String PERMANENT = " is immutable; migrate the data to a RedisCluster without it";

    private RollbackBlockers() {}

    /** Returns each setting with its remedy. */
    public static List<String> of(JsonNode cluster) {
        JsonNode spec = cluster.path("spec");
        String name = cluster.at("/metadata/name").asText();
        List<String> blockers = new ArrayList<>();
        if (spec.at("/auth/defaultUser").asText().equals("Client")) {
            blockers.add("spec.auth.defaultUser" + PERMANENT);
        }
        if (!spec.at("/sentinel/primaryName").asText(name).equals(name)) {
            blockers.add("spec.sentinel.primaryName" + PERMANENT);
        }
        if (spec.at("/cluster/announceHostnames").asBoolean()) {
            blockers.add("spec.cluster.announceHostnames is true; remove it first");
        }
        return blockers;
    }

    /** Returns why an operator before 1.3.0 would revoke the credentials of a CachePolicy, with the remedy. */
    public static List<String> ofCachePolicy(JsonNode policy) {
        return Stream.of("caches", "locks", "queues")
                        .allMatch(field -> policy.path("spec").path(field).isEmpty())
                ? List.of("spec has only a keyPrefix, to which versions before 1.3.0 grant no access; add a cache as"
                        + " docs/upgrade.md describes")
                : List.of();
    }
}
