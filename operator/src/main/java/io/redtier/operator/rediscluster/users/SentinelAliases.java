package io.redtier.operator.rediscluster.users;

import io.redtier.operator.acl.AclUser;
import java.util.List;
import java.util.Set;

/**
 * Valkey's second names for SENTINEL commands. Each has its own ACL rule, which Redis rejects. start-sentinel.sh adds the
 * same rules. Pure.
 */
final class SentinelAliases {

    static final List<String> ALL = List.of(
            "sentinel|get-primary-addr-by-name",
            "sentinel|is-primary-down-by-addr",
            "sentinel|primaries",
            "sentinel|primary");

    private SentinelAliases() {}

    /** Returns the user with each available alias of a command that it may run. */
    static AclUser addTo(AclUser user, Set<String> available) {
        return user.allowing(ALL.stream()
                .filter(available::contains)
                .filter(alias -> user.rules()
                        .contains("+" + alias.replace("primaries", "masters").replace("primary", "master")))
                .toList());
    }
}
