package io.redtier.operator.rediscluster.redis;

import io.redtier.operator.rediscluster.autoscaling.NodeLoad;
import io.redtier.operator.rediscluster.plan.NodeView.Data;
import io.redtier.operator.rediscluster.plan.NodeView.Role;
import io.redtier.operator.rediscluster.plan.WriteProgress;
import io.redtier.operator.rediscluster.sharding.ShardNode.NodeMemory;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The answer to INFO, parsed. Immutable. */
public final class Info {

    /** The sections that are read here. */
    static final String[] SECTIONS = {
        "server", "clients", "replication", "persistence", "memory", "keyspace", "errorstats"
    };

    /** The same of a sentinel, which has one of its own. */
    static final String[] SENTINEL_SECTIONS = {"server", "sentinel"};

    /** Those that say how busy a node is. */
    static final String[] LOAD_SECTIONS = {"stats", "cpu", "memory"};

    /** What a parked node "follows": see the start script of the data pods. */
    private static final String PARKING_HOST = "127.0.0.1";

    private static final String PARKING_PORT = "1";
    private static final Pattern DATABASE = Pattern.compile("db\\d+");
    private static final Pattern KEYS = Pattern.compile("keys=(\\d+)");

    private final Map<String, String> fields;

    private Info(Map<String, String> fields) {
        this.fields = fields;
    }

    public static Info parse(String reply) {
        Map<String, String> fields = new HashMap<>(256);
        for (int start = 0; start < reply.length(); ) {
            int lineBreak = reply.indexOf('\n', start);
            int end = lineBreak < 0 ? reply.length() : lineBreak;
            int colon = start;
            while (colon < end && reply.charAt(colon) != ':') {
                colon++;
            }
            if (colon < end && reply.charAt(start) != '#') {
                fields.put(
                        reply.substring(start, colon),
                        reply.substring(colon + 1, end).strip());
            }
            start = end + 1;
        }
        return new Info(fields);
    }

    /**
     * Whether it is the answer of the given pod: pods start their Redis from a file that carries the UIDs of the
     * RedisCluster and of the pod in its name. The pod's UID alone decides, because an adopted pod has the UID of an
     * earlier RedisCluster.
     */
    boolean belongsTo(String clusterUid, String podUid) {
        return text("config_file").endsWith("." + podUid + ".conf");
    }

    /** Whether a sentinel was started together with the loop of {@code restore-down-after.sh}. */
    boolean restoresDownAfter() {
        return text("config_file").contains("/restores-down-after/");
    }

    boolean isLoading() {
        return text("loading").equals("1");
    }

    /**
     * Whether nobody else can connect; replicas and the nodes of a cluster count as well. It lasts until a twentieth of
     * the limit is free.
     *
     * @param before whether it was so when it was last asked
     */
    boolean hasAllClients(boolean before) {
        long connected = number("connected_clients") + number("connected_slaves") + number("cluster_connections");
        return maxClients() > 0 && (before ? 20 * connected > 19 * maxClients() : connected >= maxClients());
    }

    /**
     * Whether it refuses what needs memory, for it may not evict anything. At the limit that changes with every key, so
     * it lasts until some of it is free.
     *
     * @param before whether it was so when it was last asked
     */
    boolean isFull(boolean before) {
        NodeMemory memory = memory();
        return text("role").equals("master")
                && text("maxmemory_policy").equals("noeviction")
                && memory.isUsedUp(before);
    }

    long maxClients() {
        return number("maxclients");
    }

    /** Whether a sentinel has lost its sense of time and does not act. */
    public boolean isTilted() {
        return text("sentinel_tilt").equals("1");
    }

    long uptimeMillis() {
        return 1000 * number("uptime_in_seconds");
    }

    /** How long a replica has not been connected to its primary; {@link Long#MAX_VALUE} when it never was. */
    long linkDownMillis() {
        if (!text("role").equals("slave") || text("master_link_status").equals("up")) {
            return 0;
        }
        long seconds = text("master_link_down_since_seconds").isEmpty() ? -1 : number("master_link_down_since_seconds");
        return seconds < 0 ? Long.MAX_VALUE : 1000 * seconds;
    }

    public Data data() {
        boolean primary = text("role").equals("master");
        boolean parked =
                text("master_host").equals(PARKING_HOST) && text("master_port").equals(PARKING_PORT);
        Role role = primary ? Role.PRIMARY : parked ? Role.PARKED : Role.REPLICA;
        boolean copying = text("master_sync_in_progress").equals("1");
        return new Data(
                role,
                text("master_replid"),
                withoutZeros(text("master_replid2")),
                number("master_repl_offset"),
                keys(),
                role == Role.REPLICA ? text("master_host") : "",
                text("master_link_status").equals("up") && !copying,
                version(),
                copying,
                text(text("aof_enabled").equals("1") ? "aof_last_write_status" : "rdb_last_bgsave_status")
                        .equals("err"),
                !text("valkey_version").isEmpty(),
                linkDownMillis(),
                new WriteProgress(
                        number("second_repl_offset") - 1,
                        number("rdb_changes_since_last_save"),
                        text("run_id"),
                        number("rdb_last_save_time"),
                        number("repl_backlog_first_byte_offset")));
    }

    /** Valkey reports a version of Redis, too, the one that its clients are to take it for. */
    private String version() {
        String valkey = text("valkey_version");
        return valkey.isEmpty() ? text("redis_version") : valkey;
    }

    NodeMemory memory() {
        return new NodeMemory(
                Math.max(0, number("used_memory") - number("mem_not_counted_for_evict")),
                number("used_memory_startup"),
                number("maxmemory"));
    }

    /** Of {@link #LOAD_SECTIONS}. */
    NodeLoad load() {
        return new NodeLoad(
                number("total_commands_processed"),
                number("keyspace_hits") + number("keyspace_misses"),
                seconds("used_cpu_sys_main_thread") + seconds("used_cpu_user_main_thread"),
                memory().usedBytes(),
                memory().maxBytes());
    }

    private double seconds(String field) {
        String text = text(field);
        return text.isEmpty() ? 0 : Double.parseDouble(text);
    }

    private long keys() {
        Predicate<Map.Entry<String, String>> isDatabase =
                entry -> entry.getKey().startsWith("db")
                        && DATABASE.matcher(entry.getKey()).matches();
        return fields.entrySet().stream()
                .filter(isDatabase)
                .map(entry -> KEYS.matcher(entry.getValue()))
                .filter(Matcher::find)
                .mapToLong(match -> Long.parseLong(match.group(1)))
                .sum();
    }

    /** Redis writes zeros where there is no earlier history. */
    private static String withoutZeros(String id) {
        return id.chars().allMatch(c -> c == '0') ? "" : id;
    }

    String text(String field) {
        return fields.getOrDefault(field, "");
    }

    long number(String field) {
        String text = text(field);
        return text.isEmpty() ? 0 : Long.parseLong(text);
    }
}
