package io.redtier.kubectl.rollback;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;

/** Finds the settings with which an operator before 1.1.0 would break a RedisCluster. Pure. */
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
}
