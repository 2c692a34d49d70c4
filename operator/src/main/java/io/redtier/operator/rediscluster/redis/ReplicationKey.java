package io.redtier.operator.rediscluster.redis;

import io.redtier.operator.acl.AclUser;
import io.redtier.operator.acl.RandomPassword;
import io.redtier.operator.rediscluster.model.InternalPasswords.Owner;
import io.redtier.operator.rediscluster.model.InternalUsers;
import java.util.List;
import java.util.Map;
import redis.clients.jedis.Jedis;

/**
 * Replication key: the password that a node shows to its primary, and by which it lets others copy it. In mode Cluster
 * only the nodes of a shard have the same. A node makes one for itself when it starts without a place, see
 * start-cluster.sh. Stateless.
 */
public final class ReplicationKey {

    /** The directive that holds it. */
    public static final String DIRECTIVE = "masterauth";

    /** The directive that names the user whose password it is. */
    static final String USER_DIRECTIVE = "masteruser";

    private static final int FINGERPRINT_DIGITS = 16;

    private ReplicationKey() {}

    /**
     * What tells a key from others and does not give it away; empty where there is none, one from before the last
     * rotation of passwords, or the password of somebody else.
     *
     * @param generation how later ones begin
     */
    static String fingerprint(Map<String, String> directives, String generation) {
        String key = of(directives);
        return key.isEmpty() || !key.startsWith(generation)
                ? ""
                : AclUser.hash(key).substring(0, FINGERPRINT_DIGITS);
    }

    /** The key itself; empty as above. */
    public static String of(Map<String, String> directives) {
        return Owner.REPLICATION.user().equals(directives.get(USER_DIRECTIVE))
                ? directives.getOrDefault(DIRECTIVE, "")
                : "";
    }

    /** Gives {@code node} the key of {@code primary}, for good. */
    public static void share(Jedis primary, Jedis node) {
        String key = ensured(primary);
        if (!key.equals(of(node))) {
            set(node, key);
            node.configRewrite(); // where the start script finds it
        }
    }

    /**
     * Gives {@code node} a key that nobody else has, for good. Who copies it stays connected.
     *
     * @param generation how it begins
     */
    public static void renew(Jedis node, String generation) {
        set(node, generation + RandomPassword.next());
        node.configRewrite();
    }

    /** Gives {@code node} this key until it is restarted. */
    public static void set(Jedis node, String key) {
        AclUser replicas = InternalUsers.replication(key);
        // First whom it lets in: the directive is what is looked at when this is to be repeated.
        node.aclSetUser(replicas.name(), replicas.definition().toArray(String[]::new));
        node.configSet(Map.of(USER_DIRECTIVE, Owner.REPLICATION.user(), DIRECTIVE, key));
    }

    /**
     * Lets a primary log in to other primaries while {@code action} runs: for an atomic slot migration it shows them
     * what it would show to a primary of its own, and the key of its shard is worth nothing there. If nobody is left to
     * put the key back, the shard is found to have none and gets a new one.
     *
     * @param login the words of MIGRATE that do the same; none where anybody may log in
     */
    public static void replaceWhile(Jedis primary, List<String> login, Runnable action) {
        String key = ensured(primary);
        String user = login.size() > 2 ? login.get(1) : "";
        String password = login.isEmpty() ? "" : login.get(login.size() - 1);
        primary.configSet(Map.of(USER_DIRECTIVE, user, DIRECTIVE, password));
        try {
            action.run();
        } finally {
            set(primary, key);
        }
    }

    private static String ensured(Jedis primary) {
        if (of(primary).isEmpty()) {
            renew(primary, "");
        }
        return of(primary);
    }

    private static String of(Jedis node) {
        return node.configGet(DIRECTIVE).getOrDefault(DIRECTIVE, "");
    }
}
