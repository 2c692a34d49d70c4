package io.redtier.operator.rediscluster.redis;

import io.redtier.crds.rediscluster.AuthSpec;
import io.redtier.operator.rediscluster.model.InternalPasswords.Owner;
import io.redtier.operator.rediscluster.model.PodRef;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisBusyException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.resps.Slowlog;

/**
 * Kills the script or function that blocks a node, and finds out whose it was. All of it throws {@link JedisException}
 * if the node can't be asked. Thread-safe; one pod is to be asked by one thread at a time.
 */
@ApplicationScoped
public class ScriptKiller {

    /** How Redis refuses to end a script that has written: half of its work would stay. */
    private static final String UNKILLABLE = "UNKILLABLE";

    private static final Set<String> SCRIPTS = Set.of("eval", "eval_ro", "evalsha", "evalsha_ro", "fcall", "fcall_ro");
    private static final int NEWEST = 128;

    /** They run nothing that lasts. */
    private static final Set<String> INTERNAL =
            Stream.of(Owner.values()).map(Owner::user).collect(Collectors.toUnmodifiableSet());

    private final Connections connections;

    public ScriptKiller(Connections connections) {
        this.connections = connections;
    }

    /**
     * Who had a script run for long.
     *
     * @param command that started it
     * @param client its address
     * @param name that it gave itself; may be empty
     * @param users as whom it, or else others at its address, are logged in; empty if nobody is there any more
     */
    public record Culprit(String command, String client, String name, Set<String> users) {}

    /**
     * Ends what runs. Returns false if that can't be ended, for it has written; nothing happens if nothing runs any
     * more.
     */
    public boolean kill(PodRef pod, ClusterCredentials credentials) {
        return ask(pod, credentials, jedis -> {
            try {
                try {
                    jedis.scriptKill();
                } catch (JedisBusyException e) { // it is a function
                    jedis.functionKill();
                }
                return true;
            } catch (JedisDataException e) {
                if (String.valueOf(e.getMessage()).startsWith(UNKILLABLE)) {
                    return false;
                }
                if (String.valueOf(e.getMessage()).startsWith("NOTBUSY")) {
                    return true;
                }
                throw e;
            }
        });
    }

    /**
     * Ends the server, which its container starts again as it was before the script: nothing of that is on disk or on
     * replicas.
     */
    public void restart(PodRef pod, ClusterCredentials credentials) {
        try (Jedis jedis = connections.redis(pod.ip(), credentials)) {
            jedis.getConnection().sendCommand(Protocol.Command.SHUTDOWN, "NOSAVE", "NOW", "FORCE");
            jedis.getConnection().getStatusCodeReply();
        } catch (JedisDataException e) {
            throw e;
        } catch (JedisException e) {
            // It has gone without a word.
        }
    }

    /** Who had the last script run for so long that nobody got an answer; empty if the slow log does not say. */
    public Optional<Culprit> culprit(PodRef pod, ClusterCredentials credentials) {
        return ask(pod, credentials, jedis -> {
            long threshold = Long.parseLong(
                    jedis.configGet("busy-reply-threshold").getOrDefault("busy-reply-threshold", "5000"));
            return jedis.slowlogGet(NEWEST).stream()
                    .filter(entry -> entry.getExecutionTime() >= threshold * 1000
                            && SCRIPTS.contains(command(entry).toLowerCase(Locale.ROOT)))
                    .max(Comparator.comparingLong(Slowlog::getId))
                    .map(entry -> new Culprit(
                            command(entry).toUpperCase(Locale.ROOT),
                            entry.getClientIpPort().toString(),
                            Optional.ofNullable(entry.getClientName()).orElse(""),
                            users(jedis.clientList(), entry.getClientIpPort().toString())));
        });
    }

    private static String command(Slowlog entry) {
        return entry.getArgs().get(0);
    }

    /**
     * As whom a client is logged in. One that has given up waiting is gone, and then it counts who else is there: a pod
     * has one user.
     *
     * @param clients the reply to CLIENT LIST
     * @param address of the client, with its port
     */
    static Set<String> users(String clients, String address) {
        List<Map<String, String>> all = ClientList.parse(clients);
        Set<String> users = users(all, each -> each.equals(address));
        String host = address.substring(0, address.lastIndexOf(':') + 1);
        if (users.isEmpty()) {
            users = users(all, each -> each.startsWith(host));
            users.removeIf(user -> INTERNAL.contains(user));
            // The pod's reserved connection, and any connection that has not authenticated yet, have the default user.
            if (users.size() > 1) {
                users.remove(users.contains(AuthSpec.ADMINISTRATOR) ? AuthSpec.ADMINISTRATOR : "default");
            }
        }
        return users;
    }

    private static Set<String> users(List<Map<String, String>> clients, Predicate<String> isMeant) {
        Set<String> users = new TreeSet<>();
        clients.stream()
                .filter(client -> isMeant.test(client.getOrDefault("addr", "")))
                .forEach(client -> users.add(client.getOrDefault("user", "default")));
        return users;
    }

    private <T> T ask(PodRef pod, ClusterCredentials credentials, Function<Jedis, T> question) {
        try (Jedis jedis = connections.redis(pod.ip(), credentials)) {
            return question.apply(jedis);
        }
    }
}
