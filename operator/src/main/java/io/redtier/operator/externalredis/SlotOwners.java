package io.redtier.operator.externalredis;

import io.redtier.crds.externalredis.ExternalNodeStatus;
import io.redtier.crds.rediscluster.NodeRole;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads the Redis nodes from a reply to CLUSTER SLOTS, for services without CLUSTER SHARDS. Pure. */
final class SlotOwners {

    /** Each range lists its first and last slot, its primary, and then its replicas. */
    private static final int PRIMARY = 2;

    private SlotOwners() {}

    /**
     * Returns each node once, primaries first.
     *
     * @param askedHost the host of nodes that announce none
     */
    static List<ExternalNodeStatus> nodes(List<?> ranges, String askedHost) {
        Map<String, NodeRole> roles = new LinkedHashMap<>();
        for (Object range : ranges) {
            List<?> parts = (List<?>) range;
            for (int i = PRIMARY; i < parts.size(); i++) {
                List<?> node = (List<?>) parts.get(i);
                String host = node.get(0) instanceof byte[] name ? new String(name, StandardCharsets.UTF_8) : "";
                roles.putIfAbsent(
                        (host.isEmpty() || host.equals("?") ? askedHost : host) + ":" + node.get(1),
                        i == PRIMARY ? NodeRole.Primary : NodeRole.Replica);
            }
        }
        return roles.entrySet().stream()
                .map(node -> new ExternalNodeStatus(node.getKey(), node.getValue()))
                .sorted(Comparator.comparing(node -> node.getRole() != NodeRole.Primary))
                .toList();
    }
}
