package io.redtier.operator.policy.redis;

import io.redtier.operator.OperatorConfig;
import io.redtier.operator.acl.AclUser;
import io.redtier.operator.acl.PendingCommands;
import io.redtier.operator.acl.ServerCommands;
import io.redtier.operator.acl.WorkloadCommands;
import io.redtier.operator.acl.WorkloadUser;
import io.redtier.operator.connection.NodeConnector;
import io.redtier.operator.leaderelection.Fence;
import io.redtier.operator.policy.model.ClusterEndpoint;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.contract.TagCalls;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.limit.SubjectUsage;
import io.redtier.runtime.protocol.InfoReply;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.logging.Logger;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisMovedDataException;
import redis.clients.jedis.params.SetParams;

/**
 * Reads and writes policy documents in Redis, one short connection per call, or two where a node of mode Cluster leaves the
 * key to another. Every call takes at most the configured
 * connect and read time-outs per command and throws {@link redis.clients.jedis.exceptions.JedisException} if it can't do
 * what it should, also when the node is no primary. Thread-safe.
 */
@ApplicationScoped
public class RedisDocuments {

    private static final Logger LOG = Logger.getLogger(RedisDocuments.class);
    // Whoever else may write there must not be able to fill the operator's memory.
    private static final String MOST_OF_A_TEXT = Integer.toString(2 << 20);
    private static final String READ_TEXT = """
            local type = redis.call('TYPE', KEYS[1]).ok
            if type == 'none' then return nil end
            if type ~= 'string' or redis.call('STRLEN', KEYS[1]) > tonumber(ARGV[1]) then return '' end
            return redis.call('GET', KEYS[1])
            """;
    private static final long MOST_OF_A_HASH = 8 << 20;
    // Managed services lack MEMORY USAGE. A field counts with its length, its value and 32 bytes of overhead.
    private static final String READ_HASH = """
            local type = redis.call('TYPE', KEYS[1]).ok
            if type == 'none' then return {} end
            if type ~= 'hash' then return nil end
            local room = tonumber(ARGV[1]) - 32 * redis.call('HLEN', KEYS[1])
            if room < 0 then return nil end
            for _, field in ipairs(redis.call('HKEYS', KEYS[1])) do
              room = room - #field - redis.call('HSTRLEN', KEYS[1], field)
              if room < 0 then return nil end
            end
            return redis.call('HGETALL', KEYS[1])
            """;

    // A hash that has expired must not come back without a TTL.
    private static final String UPDATE_HASH = """
            for i = 1, #ARGV, 2 do
              if ARGV[i + 1] == '' then
                redis.call('HDEL', KEYS[1], ARGV[i])
              elseif redis.call('EXISTS', KEYS[1]) == 1 then
                redis.call('HSET', KEYS[1], ARGV[i], ARGV[i + 1])
              end
            end
            """;

    /** The library's own script. */
    private static final String START_GENERATION = LuaCall.library("cache_generation");

    private static final String TAG_LOG = LuaCall.library(TagCalls.LOG);
    private static final String TAG_GENERATION = LuaCall.library(TagCalls.GENERATION);

    private static final String LIMITS = LuaCall.library("memory", "limits");

    /** The longest that a value may be loaded before it is stored with the generation from before. */
    private static final Duration LONGEST_LOAD = Duration.ofDays(1);

    private final EndpointConnections connections;
    private final PurgeScripts purges;

    @Inject
    public RedisDocuments(NodeConnector connector) {
        this.connections = new EndpointConnections(connector);
        this.purges = new PurgeScripts(connections);
    }

    public RedisDocuments(OperatorConfig config) {
        this(new NodeConnector(config, Fence.open()));
    }

    /**
     * What is under a key; an empty text if that is larger than any document (a ConfigMap takes 1 MiB), or no text.
     *
     * @param key of the document
     */
    Optional<String> read(ClusterEndpoint endpoint, String key) {
        return connections.at(
                endpoint,
                List.of(key),
                redis -> Optional.ofNullable((String) redis.eval(READ_TEXT, List.of(key), List.of(MOST_OF_A_TEXT))));
    }

    /**
     * All fields of a hash that others write. Empty if it takes more than 8 MiB, which would do harm here, or is
     * something else.
     */
    public Optional<Map<String, String>> readHash(ClusterEndpoint endpoint, String key) {
        return readHash(endpoint, key, MOST_OF_A_HASH);
    }

    /** @param room for how many bytes there is room, if that is less */
    public Optional<Map<String, String>> readHash(ClusterEndpoint endpoint, String key, long room) {
        long most = Math.min(room, MOST_OF_A_HASH);
        Object answer = connections.at(
                endpoint, List.of(key), redis -> redis.eval(READ_HASH, List.of(key), List.of(Long.toString(most))));
        if (!(answer instanceof List<?> parts)) {
            LOG.warnf("Ignoring %s on %s: it is larger than %d bytes or is not a hash", key, endpoint.host(), most);
            return Optional.empty();
        }
        Map<String, String> fields = new HashMap<>();
        for (int i = 0; i < parts.size(); i += 2) {
            fields.put((String) parts.get(i), (String) parts.get(i + 1));
        }
        return Optional.of(fields);
    }

    /** Sets fields of a hash if the hash exists. An empty value deletes its field. */
    public void updateHash(ClusterEndpoint endpoint, String key, Map<String, String> fields) {
        List<String> arguments = fields.entrySet().stream()
                .flatMap(field -> Stream.of(field.getKey(), field.getValue()))
                .toList();
        connections.at(endpoint, List.of(key), redis -> redis.eval(UPDATE_HASH, List.of(key), arguments));
    }

    /** Writes a document and announces its generation on the channel of the same name. */
    void write(ClusterEndpoint endpoint, String key, String json, long generation) {
        write(endpoint, key, json, generation, SetParams.setParams());
    }

    /**
     * The same for a document that removes itself.
     *
     * @param life how long it stays, at least a second
     */
    void writeFor(Duration life, ClusterEndpoint endpoint, String key, String json, long generation) {
        write(endpoint, key, json, generation, SetParams.setParams().ex(life.toSeconds()));
    }

    private void write(ClusterEndpoint endpoint, String key, String json, long generation, SetParams how) {
        // In mode Cluster the nodes tell each other what is published.
        connections.at(endpoint, List.of(key), redis -> {
            redis.set(key, json, how);
            return redis.publish(key, Long.toString(generation));
        });
    }

    /** Makes the user of a workload on a node what it is to be, at once and without cutting off who is logged in. */
    public void define(ClusterEndpoint endpoint, String address, AclUser user) {
        try (Jedis redis = connections.open(endpoint, address)) {
            AclUser there = WorkloadCommands.on(ServerCommands.ofWorkloads(redis), user);
            redis.aclSetUser(there.name(), there.definition().toArray(String[]::new));
        }
    }

    /** Adds a user's current password on a Redis node or a sentinel, whose address has a port. Changes no permissions. */
    void addPassword(ClusterEndpoint endpoint, String address, AclUser user) {
        try (Jedis server = connections.open(endpoint, HostAndPort.from(address))) {
            server.aclSetUser(user.name(), "#" + user.passwordHash());
        }
    }

    /** Returns the key prefixes that a Redis node permits, by user. */
    public Map<String, List<String>> permittedPrefixes(ClusterEndpoint endpoint, String address) {
        try (Jedis redis = connections.open(endpoint, address)) {
            return redis.aclList().stream()
                    .map(line -> List.of(line.split(" ", -1)))
                    .filter(words -> words.size() > 1)
                    .collect(Collectors.toMap(words -> words.get(1), WorkloadUser::prefixes, (one, other) -> one));
        }
    }

    /** Cancels the {@link PendingCommands} of users on a Redis node, so that none of them outlasts a revocation. */
    public void cancelPendingCommands(ClusterEndpoint endpoint, String address, Set<String> users) {
        if (users.isEmpty()) {
            return;
        }
        try (Jedis redis = connections.open(endpoint, address)) {
            PendingCommands.cancel(redis, address, users);
        }
    }

    /** Deletes a user from a Redis node, which closes the user's connections. */
    public void deleteUser(ClusterEndpoint endpoint, String address, String user) {
        try (Jedis redis = connections.open(endpoint, address)) {
            redis.aclDelUser(user);
        }
    }

    /**
     * Empties a cache: what it holds counts as absent from now on, and near caches are told.
     *
     * @param ttl of its values
     */
    public void startGeneration(ClusterEndpoint endpoint, String keyPrefix, String cache, Duration ttl) {
        List<String> keys =
                List.of(KeySchema.generationKey(keyPrefix, cache), KeySchema.generationCopyKey(keyPrefix, cache));
        String life = Long.toString(longestLife(ttl).toMillis());
        List<String> arguments = List.of(life, KeySchema.nearChannel(keyPrefix), cache + "!", "");
        purges.run(endpoint, new LuaCall(START_GENERATION, keys, arguments));
    }

    /** Returns a time after which all current values of a cache with this TTL have expired. */
    public static Duration longestLife(Duration ttl) {
        return ttl.multipliedBy(2).plus(LONGEST_LOAD);
    }

    /** Returns what a subject has used of a limit, and then deletes the usage if {@code reset} is true. */
    public SubjectUsage.Usage readUsage(ClusterEndpoint endpoint, SubjectUsage subject, boolean reset) {
        byte[] key = subject.key().getBytes(StandardCharsets.UTF_8);
        return connections.at(endpoint, List.of(subject.key()), redis -> {
            Object reply = redis.eval(LIMITS.getBytes(StandardCharsets.UTF_8), List.of(key), subject.arguments());
            if (reset) {
                redis.del(key);
            }
            return subject.read((byte[]) reply);
        });
    }

    /**
     * Invalidates tags, as the library does.
     *
     * @param caches those with tags and the same key prefix, by name
     */
    public void invalidateTags(ClusterEndpoint endpoint, Map<String, CacheEntry> caches, long[] hashes) {
        TagCalls.Call log = TagCalls.invalidate(caches, hashes);
        purges.run(endpoint, new LuaCall(TAG_LOG, log.keys(), log.arguments()));
        TagCalls.generations(caches)
                .forEach(call -> purges.run(endpoint, new LuaCall(TAG_GENERATION, call.keys(), call.arguments())));
    }

    /** Runs scripts in order, on one connection for as long as their keys are on one Redis node. Returns their replies. */
    public List<Object> evalAll(ClusterEndpoint endpoint, List<LuaCall> calls) {
        List<Object> replies = new ArrayList<>();
        List<String> keys = calls.stream().flatMap(call -> call.keys().stream()).toList();
        while (replies.size() < calls.size()) {
            List<LuaCall> rest = calls.subList(replies.size(), calls.size());
            replies.addAll(connections.at(endpoint, keys, redis -> evalUntilMoved(redis, rest)));
        }
        return replies;
    }

    private static List<Object> evalUntilMoved(Jedis redis, List<LuaCall> calls) {
        List<Object> replies = new ArrayList<>();
        try {
            calls.forEach(call -> replies.add(redis.eval(call.source(), call.keys(), call.arguments())));
        } catch (JedisMovedDataException e) {
            if (replies.isEmpty()) {
                throw e;
            }
        }
        return replies;
    }

    /** Returns how many keys all primaries have evicted since they started; empty if Redis does not allow the question. */
    public OptionalLong evictedKeys(ClusterEndpoint endpoint) {
        long evicted = 0;
        for (String primary : endpoint.primaries()) {
            try (Jedis redis = connections.open(endpoint, primary)) {
                InfoReply info = InfoReply.parse(redis.info("stats"));
                if (!info.fields().containsKey("evicted_keys")) {
                    return OptionalLong.empty();
                }
                evicted += info.number("evicted_keys");
            } catch (JedisDataException e) {
                return OptionalLong.empty();
            }
        }
        return OptionalLong.of(evicted);
    }

    /** Removes a document; nothing happens if there is none. */
    void remove(ClusterEndpoint endpoint, String key) {
        connections.at(endpoint, List.of(key), redis -> redis.del(key));
    }
}
