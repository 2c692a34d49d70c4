package io.redtier.operator.rediscluster.redis;

import io.redtier.operator.rediscluster.autoscaling.NodeLoad;
import io.redtier.operator.rediscluster.model.IsolationFencing;
import io.redtier.operator.rediscluster.sharding.ShardNode.NodeMemory;
import io.redtier.runtime.protocol.ClusterNode;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.Response;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;

/** Directives and ACL users of the nodes, read in the same round trip as everything else. Thread-safe. */
public final class ObservedNodeConfig {

    /** How a node logs in to its primary, and whether its shard has a key of its own for that. */
    public static final Set<String> OF_REPLICATION =
            Set.of(ReplicationKey.USER_DIRECTIVE, ReplicationKey.DIRECTIVE, "cluster-enabled", "cluster-node-timeout");

    private final List<String> names;
    private final String[] question;
    private final boolean users;
    private final boolean load;
    private final boolean acting;
    private final Map<String, Map<String, String>> directivesByPod = new ConcurrentHashMap<>();
    private final Map<String, List<String>> usersByPod = new ConcurrentHashMap<>();
    private final Map<String, NodeLoad> loadByPod = new ConcurrentHashMap<>();
    private final Map<String, NodeMemory> memoryByPod = new ConcurrentHashMap<>();
    private final Set<String> knowingAllHostnames = ConcurrentHashMap.newKeySet();

    /**
     * @param names of the directives to ask for; may be empty
     * @param users whether to ask for users, too, and for the directives of replication
     * @param load whether to ask data nodes how busy they are, too
     */
    public ObservedNodeConfig(Collection<String> names, boolean users, boolean load) {
        this(names, users, load, true);
    }

    /** @param acting whether the operator will confirm or fence an isolated primary; false while it only observes */
    public ObservedNodeConfig(Collection<String> names, boolean users, boolean load, boolean acting) {
        this.acting = acting;
        this.names = List.copyOf(names);
        Set<String> all = new LinkedHashSet<>(names);
        if (users) {
            all.addAll(OF_REPLICATION);
        }
        this.question = Stream.concat(Stream.of("GET"), all.stream()).toArray(String[]::new);
        this.users = users;
        this.load = load;
    }

    /** Returns empty readings for the same directives, without users and load. */
    public ObservedNodeConfig again() {
        return new ObservedNodeConfig(names, false, false, acting);
    }

    /** Returns whether both ask for the same directives, apart from those that come with the users. */
    public boolean hasDirectivesOf(ObservedNodeConfig other) {
        return names.equals(other.names);
    }

    /** Returns the directives of each pod that answered, without those that come only with the users. */
    public Map<String, Map<String, String>> requested() {
        Map<String, Map<String, String>> byPod = new HashMap<>();
        directivesByPod.forEach((pod, directives) -> {
            Map<String, String> own = new HashMap<>(directives);
            own.keySet().removeIf(name -> OF_REPLICATION.contains(name) && !names.contains(name));
            byPod.put(pod, own);
        });
        return byPod;
    }

    /** Returns the name for the connection to a Redis node. {@code fence.sh} relies only on an operator that acts. */
    String clientName() {
        return IsolationFencing.OPERATOR_CLIENT + (acting ? "" : "-paused");
    }

    /** Whether users are asked for. */
    public boolean includesUsers() {
        return users;
    }

    /** The directives of a pod's Redis by name, those that it knows; empty when it could not be asked. */
    public Optional<Map<String, String>> of(String pod) {
        return Optional.ofNullable(directivesByPod.get(pod));
    }

    /** Returns the directives of all pods that answered, by pod name. */
    public Map<String, Map<String, String>> all() {
        return Map.copyOf(directivesByPod);
    }

    /** Returns whether a pod in Cluster mode knows a host name for itself and for each peer that has not failed. */
    public boolean knowsAllHostnames(String pod) {
        return knowingAllHostnames.contains(pod);
    }

    /** @param nodes the pod's reply to CLUSTER NODES */
    void recordHostnames(String pod, String nodes) {
        if (ClusterNode.parseAll(nodes).stream()
                .allMatch(node -> !node.hostname().isEmpty() || node.has("fail") || node.has("noaddr"))) {
            knowingAllHostnames.add(pod);
        }
    }

    /** The reply of a pod to ACL LIST; empty when it was not asked or did not answer. */
    public Optional<List<String>> users(String pod) {
        return Optional.ofNullable(usersByPod.get(pod));
    }

    /** Returns the memory of a pod's Redis; empty if it did not answer, or is loading its data. */
    public Optional<NodeMemory> memory(String pod) {
        return Optional.ofNullable(memoryByPod.get(pod));
    }

    void recordMemory(String pod, NodeMemory memory) {
        memoryByPod.put(pod, memory);
    }

    /** How busy the Redis of a pod is; empty when it was not asked or did not answer. */
    public Optional<NodeLoad> load(String pod) {
        return Optional.ofNullable(loadByPod.get(pod));
    }

    /**
     * Asks a data pod in {@code pipeline}; run what is returned when the answers are there and are known to be the
     * pod's.
     */
    Runnable ask(String pod, Pipeline pipeline) {
        Runnable ofUsers = askUsers(pod, pipeline);
        Runnable ofLoad = askLoad(pod, pipeline);
        if (question.length == 1) {
            return () -> {
                ofUsers.run();
                ofLoad.run();
            };
        }
        Response<Object> reply = pipeline.sendCommand(Command.CONFIG, question);
        return () -> {
            ofUsers.run();
            ofLoad.run();
            keep(pod, reply, ObservedNodeConfig::directives, directivesByPod);
        };
    }

    private Runnable askLoad(String pod, Pipeline pipeline) {
        if (!load) {
            return () -> {};
        }
        Response<Object> reply = pipeline.sendCommand(Command.INFO, Info.LOAD_SECTIONS);
        return () -> keep(pod, reply, text -> Info.parse(text).load(), loadByPod);
    }

    /** The same of a sentinel, which has users alone. */
    Runnable askUsers(String pod, Pipeline pipeline) {
        if (!users) {
            return () -> {};
        }
        Response<Object> reply = pipeline.sendCommand(Command.ACL, "LIST");
        return () -> keep(pod, reply, BuilderFactory.STRING_LIST::build, usersByPod);
    }

    private static <T> void keep(String pod, Response<Object> reply, Function<Object, T> read, Map<String, T> byPod) {
        try {
            byPod.put(pod, read.apply(reply.get()));
        } catch (JedisDataException e) {
            // Refused: then nothing is known of it, which is what is said.
        }
    }

    static Map<String, String> directives(Object reply) {
        Map<String, String> directives = new HashMap<>();
        List<?> flat = (List<?>) reply;
        for (int i = 0; i + 1 < flat.size(); i += 2) {
            directives.put(SafeEncoder.encode((byte[]) flat.get(i)), SafeEncoder.encode((byte[]) flat.get(i + 1)));
        }
        return directives;
    }
}
