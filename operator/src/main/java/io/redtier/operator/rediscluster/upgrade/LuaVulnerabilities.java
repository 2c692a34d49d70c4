package io.redtier.operator.rediscluster.upgrade;

import io.redtier.crds.rediscluster.AccessSpec;
import io.redtier.crds.rediscluster.AllowedNamespaces;
import io.redtier.crds.rediscluster.NamespacesFrom;
import io.redtier.crds.rediscluster.RedisClusterSpec;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the server versions on which a tenant's script can run native code, or run as another user. Pure. */
final class LuaVulnerabilities {

    private static final Pattern VERSION = Pattern.compile("(\\w+ \\d+\\.\\d+)\\.(\\d{1,6})");

    /** The first patch release with the fixes. Redis 7.0 has none, and later release lines were never affected. */
    private static final Map<String, Integer> FIXED = Map.of(
            "Redis 7.0", Integer.MAX_VALUE,
            "Redis 7.2", 11,
            "Redis 7.4", 6,
            "Redis 8.0", 4,
            "Redis 8.2", 2,
            "Valkey 8.0", 6,
            "Valkey 8.1", 4);

    private LuaVulnerabilities() {}

    /** Returns the problem if the RedisCluster allows other namespaces and one of its servers is affected. */
    static Optional<String> problem(RedisClusterSpec spec, Collection<String> servers) {
        List<String> affected = servers.stream()
                .filter(LuaVulnerabilities::affect)
                .distinct()
                .sorted()
                .toList();
        return Optional.ofNullable(spec.getAccess())
                .map(AccessSpec::getAllowedNamespaces)
                .map(AllowedNamespaces::getFrom)
                .filter(from -> from != NamespacesFrom.Same && !affected.isEmpty())
                .map(from -> "spec.access allows other namespaces, whose Lua scripts can take over "
                        + String.join(" and ", affected)
                        + " unless the image has fixes for CVE-2025-49844 and CVE-2025-46818");
    }

    private static boolean affect(String server) {
        Matcher version = VERSION.matcher(server);
        return version.lookingAt() && Integer.parseInt(version.group(2)) < FIXED.getOrDefault(version.group(1), 0);
    }
}
