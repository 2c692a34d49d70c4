package io.redtier.operator.migration.audit;

import io.redtier.operator.rediscluster.config.MinReplicas;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The directives of one server that affect its data or the behavior that clients see. A directive that the server does
 * not show is absent. Immutable.
 */
public record ServerSettings(Map<String, String> values) {

    static final String MAXMEMORY = "maxmemory";
    static final String POLICY = "maxmemory-policy";
    static final String APPEND_ONLY = "appendonly";
    static final String FSYNC = "appendfsync";
    static final String SAVE = "save";
    static final String MIN_REPLICAS = "min-replicas-to-write";
    static final String MAX_LAG = "min-replicas-max-lag";
    static final String COVERAGE = "cluster-require-full-coverage";
    static final String DATABASES = "databases";
    static final String EVENTS = "notify-keyspace-events";
    private static final String OUTPUT_LIMITS = "client-output-buffer-limit";

    /** Limits that matter only if the RedisCluster has a lower value. */
    static final List<String> LIMITS =
            List.of(DATABASES, "maxclients", "proto-max-bulk-len", "client-query-buffer-limit");

    /** Directives that matter whenever they differ. */
    static final List<String> EXACT = List.of(
            EVENTS,
            "timeout",
            "lua-time-limit",
            OUTPUT_LIMITS,
            "stop-writes-on-bgsave-error",
            "no-appendfsync-on-rewrite",
            "aof-load-truncated",
            "replica-serve-stale-data",
            "maxmemory-samples",
            "maxmemory-clients",
            "lfu-log-factor",
            "lfu-decay-time",
            "hash-max-listpack-entries",
            "hash-max-listpack-value",
            "set-max-intset-entries",
            "set-max-listpack-entries",
            "set-max-listpack-value",
            "zset-max-listpack-entries",
            "zset-max-listpack-value",
            "list-max-listpack-size",
            "list-compress-depth",
            "stream-node-max-bytes",
            "stream-node-max-entries",
            "hll-sparse-max-bytes");

    /** Directives that older servers do not have. */
    static final Set<String> RECENT = Set.of("maxmemory-clients", "set-max-listpack-entries", "set-max-listpack-value");

    /** All directives that are compared. */
    public static final List<String> NAMES = Stream.of(
                    List.of(MAXMEMORY, POLICY, APPEND_ONLY, SAVE, FSYNC, MIN_REPLICAS, MAX_LAG, COVERAGE),
                    LIMITS,
                    EXACT)
            .flatMap(List::stream)
            .toList();

    /** The values come from a foreign server, and end up in messages. */
    private static final Pattern VALUE = Pattern.compile("[\\w $%-]{0,160}");

    public ServerSettings {
        values = Collections.unmodifiableMap(new TreeMap<>(values));
    }

    /**
     * Returns the settings of a server, as they are without a write fence.
     *
     * @param config the reply to CONFIG GET; empty if the server denies the command
     * @param info the fields of INFO, which shows three of the settings
     */
    public static ServerSettings of(Map<String, String> config, Map<String, String> info) {
        Map<String, String> values = new TreeMap<>();
        Optional.ofNullable(info.get(MAXMEMORY)).ifPresent(bytes -> values.put(MAXMEMORY, bytes));
        Optional.ofNullable(info.get("maxmemory_policy")).ifPresent(policy -> values.put(POLICY, policy));
        Optional.ofNullable(info.get("aof_enabled"))
                .ifPresent(on -> values.put(APPEND_ONLY, on.equals("1") ? "yes" : "no"));
        // Before Redis 7.0, the directives of compact encodings have other names.
        config.forEach((name, value) -> values.put(name.replace("ziplist", "listpack"), value == null ? "" : value));
        values.entrySet()
                .removeIf(entry -> !NAMES.contains(entry.getKey())
                        || !VALUE.matcher(entry.getValue()).matches());
        values.computeIfPresent(OUTPUT_LIMITS, (name, limits) -> limits.replaceAll(" (slave|replica)( \\d+){3}", ""));
        MinReplicas present = MinReplicas.of(values);
        if (present.isUnattainable()) {
            MinReplicas previous = present.lifted();
            values.put(MIN_REPLICAS, String.valueOf(previous.toWrite()));
            if (previous.maxLag() == 0) {
                values.put(MAX_LAG, "0");
            }
        }
        return new ServerSettings(values);
    }

    boolean has(String name) {
        return values.containsKey(name);
    }

    /** Returns an empty string for an absent directive. */
    String text(String name) {
        return values.getOrDefault(name, "");
    }

    /** Returns 0 for an absent directive. */
    long number(String name) {
        return toNumber(values.get(name));
    }

    /** Returns the eviction policy in effect. Without {@code maxmemory}, a server never evicts. */
    String policy() {
        return text(MAXMEMORY).equals("0") ? "noeviction" : text(POLICY);
    }

    boolean evicts() {
        return !policy().equals("noeviction");
    }

    boolean hasAppendOnlyFile() {
        return text(APPEND_ONLY).equals("yes");
    }

    boolean savesSnapshots() {
        return !text(SAVE).isEmpty();
    }

    /** Returns how many replicas a write needs. Redis ignores the directive if the maximum lag is 0. */
    long requiredReplicas() {
        return text(MAX_LAG).equals("0") ? 0 : number(MIN_REPLICAS);
    }

    static long toNumber(String text) {
        return text != null && text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
    }
}
