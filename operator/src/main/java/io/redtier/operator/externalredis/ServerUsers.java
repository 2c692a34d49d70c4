package io.redtier.operator.externalredis;

import io.redtier.operator.acl.AclUser;
import io.redtier.operator.acl.ServerCommands;
import io.redtier.operator.acl.WorkloadCommands;
import io.redtier.operator.acl.WorkloadUser;
import io.redtier.operator.status.Brief;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * The users of workloads on the nodes of one ExternalRedis, which neither copy them nor keep them over a restart. Touches
 * those alone that the operator has made for it. Not thread-safe.
 */
final class ServerUsers {

    private static final String NO_RULE = "redtier";

    private final OwnUserNames names;
    private final Map<String, Map<String, Known>> known = new ConcurrentHashMap<>();

    ServerUsers(OwnUserNames names) {
        this.names = names;
    }

    /**
     * What a user was defined as on a node, and how the node told of it then: servers write rules each in their own way.
     */
    private record Known(AclUser user, String told) {}

    /** Why the login may not make users; empty if it may. Changes nothing: the server refuses the rule. */
    Optional<String> refusal(Jedis jedis) {
        String nobody = AclUser.PREFIX + "nobody" + names.mark();
        try {
            jedis.aclList();
            jedis.aclDelUser(nobody);
            jedis.aclSetUser(nobody, NO_RULE);
            jedis.aclDelUser(nobody);
            return Optional.empty();
        } catch (JedisDataException e) {
            String words = String.valueOf(e.getMessage());
            return words.contains("modifier '" + NO_RULE + "'") ? Optional.empty() : Optional.of(Brief.quote(words));
        }
    }

    /**
     * Makes the users of a node what they are to be.
     *
     * @param isGone asked about each user before it is taken away: others may have made it since
     * @return what was done, in words
     */
    List<String> apply(String node, Jedis jedis, Collection<AclUser> wanted, Predicate<String> isGone) {
        Map<String, Known> here = known.computeIfAbsent(node, any -> new ConcurrentHashMap<>());
        Map<String, String> lines = lines(jedis);
        List<String> done = new ArrayList<>();
        Set<String> commands = null;
        for (AclUser user : wanted) {
            String line = lines.get(user.name());
            if (line != null && new Known(user, line).equals(here.get(user.name()))) {
                continue;
            }
            commands = commands == null ? ServerCommands.ofWorkloads(jedis) : commands;
            AclUser there = WorkloadCommands.on(commands, WorkloadUser.withCommands(user));
            try {
                jedis.aclSetUser(there.name(), there.definition().toArray(String[]::new));
            } catch (JedisDataException e) {
                if (!String.valueOf(e.getMessage()).startsWith("ERR Error in ACL SETUSER")) {
                    throw e;
                }
                // The other workloads still need their users. The status of this workload's policies has the error.
                done.add(node + " rejected the ACL user " + user.name());
                continue;
            }
            here.put(user.name(), new Known(user, lines(jedis).getOrDefault(user.name(), "")));
            if (line == null) {
                done.add("created the ACL user " + user.name());
            }
        }
        Set<String> needed = wanted.stream().map(AclUser::name).collect(Collectors.toSet());
        for (String user : lines.keySet()) {
            if (names.includes(user) && !needed.contains(user) && isGone.test(user)) {
                jedis.aclDelUser(user);
                here.remove(user);
                done.add("deleted the ACL user " + user);
            }
        }
        return done;
    }

    /** Forgets all nodes but these. */
    void keepOnly(Set<String> nodes) {
        known.keySet().retainAll(nodes);
    }

    private static Map<String, String> lines(Jedis jedis) {
        return jedis.aclList().stream()
                .collect(Collectors.toMap(line -> line.split(" ", -1)[1], line -> line, (one, other) -> one));
    }
}
