package io.redtier.operator.rediscluster.demotion;

import io.redtier.operator.rediscluster.model.InternalPasswords.Owner;
import io.redtier.operator.rediscluster.model.IsolationFencing;
import io.redtier.operator.rediscluster.redis.ClientList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects the connections of apps among the clients of a Redis node. Pure. */
final class ClientFilters {

    private static final Set<String> OWN_USERS =
            Stream.of(Owner.values()).map(Owner::user).collect(Collectors.toUnmodifiableSet());

    private ClientFilters() {}

    /**
     * Returns the filters of CLIENT KILL that match the apps, and spare Redtier's own users, the sentinels and the pod's
     * scripts. Each CLIENT KILL scans all clients, so a filter names a whole user wherever possible.
     *
     * @param clients the reply to CLIENT LIST
     */
    static List<List<String>> ofApps(String clients, String podAddress) {
        List<Map<String, String>> all = ClientList.parse(clients);
        Set<String> shared = all.stream()
                .filter(client -> isSpared(client, podAddress))
                .map(client -> client.get("user"))
                .collect(Collectors.toSet());
        return all.stream()
                .filter(client -> !isSpared(client, podAddress))
                .map(client -> shared.contains(client.get("user"))
                        ? List.of("ID", client.get("id"))
                        : List.of("USER", client.get("user")))
                .distinct()
                .toList();
    }

    /** Without authentication, all clients have the same user, and only their names and addresses differ. */
    private static boolean isSpared(Map<String, String> client, String podAddress) {
        String name = client.getOrDefault("name", "");
        String address = client.getOrDefault("addr", "");
        return OWN_USERS.contains(client.get("user"))
                || name.matches("sentinel-[0-9a-f]{8}-(cmd|pubsub)")
                || name.startsWith(IsolationFencing.OPERATOR_CLIENT)
                || address.startsWith(podAddress + ":")
                || address.startsWith("[" + podAddress + "]:");
    }
}
