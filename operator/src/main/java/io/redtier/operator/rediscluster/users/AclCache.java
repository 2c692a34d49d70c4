package io.redtier.operator.rediscluster.users;

import io.redtier.operator.acl.WorkloadCommands;
import io.redtier.operator.rediscluster.model.InternalPasswords;
import io.redtier.operator.rediscluster.users.UserChange.Known;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Cache of the ACL users on the nodes of one RedisCluster, by UID of the pod. Losing it costs one more definition of
 * each user. Thread-safe.
 */
public final class AclCache {

    private final Map<String, Map<String, Known>> known = new ConcurrentHashMap<>();
    private final Map<String, InternalPasswords> sentinels = new ConcurrentHashMap<>();
    private final Map<String, Set<String>> commands = new ConcurrentHashMap<>();
    private final Map<String, Set<String>> aliases = new ConcurrentHashMap<>();
    private final Set<String> taken = ConcurrentHashMap.newKeySet();

    /** Which of the commands of workloads that not every server has a node has; empty as long as it was not asked. */
    public Optional<Set<String>> commands(String podUid) {
        return Optional.ofNullable(commands.get(podUid));
    }

    /** Those of them that all nodes have which were asked; empty if none was. */
    public Optional<Set<String>> commandsOfAll() {
        return commands.values().stream().reduce((some, others) -> {
            Set<String> both = new TreeSet<>(some);
            both.retainAll(others);
            return both;
        });
    }

    /** Returns the {@link SentinelAliases} of a sentinel; empty until it was asked. */
    Optional<Set<String>> aliases(String podUid) {
        return Optional.ofNullable(aliases.get(podUid));
    }

    void hasAliases(String podUid, Set<String> available) {
        aliases.put(podUid, available);
    }

    void hasCommands(String podUid, Set<String> those) {
        commands.put(podUid, those);
    }

    /**
     * Whether a node has taken the user of this line of a configuration file, see {@link WorkloadCommands#everywhere}.
     */
    public boolean hasTaken(String line) {
        return taken.contains(line);
    }

    Map<String, Known> of(String podUid) {
        return known.computeIfAbsent(podUid, uid -> new ConcurrentHashMap<>());
    }

    void take(String line) {
        taken.add(WorkloadCommands.everywhere(line));
    }

    /** Whether the sentinel was told to log in with these. */
    boolean logsInWith(String podUid, InternalPasswords passwords) {
        return passwords.equals(sentinels.get(podUid));
    }

    void toldToLogInWith(String podUid, InternalPasswords passwords) {
        sentinels.put(podUid, passwords);
    }

    /** Forgets all pods but these. */
    void keep(Set<String> podUids) {
        known.keySet().retainAll(podUids);
        sentinels.keySet().retainAll(podUids);
        commands.keySet().retainAll(podUids);
        aliases.keySet().retainAll(podUids);
    }
}
