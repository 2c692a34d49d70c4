package io.redtier.runtime.protocol;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * A reply to INFO or CLUSTER INFO. Managed services omit many fields, which then read as empty or 0. Immutable.
 *
 * @param modules the names of the loaded modules
 */
public record InfoReply(Map<String, String> fields, Set<String> modules) {
    private static final Pattern DATABASE = Pattern.compile("db\\d{1,9}");

    /** A replica, as its primary lists it. */
    public record Replica(NodeAddress address, boolean online, long offset) {}

    public static InfoReply parse(String reply) {
        Map<String, String> fields = new HashMap<>(256);
        Set<String> modules = new TreeSet<>();
        for (int start = 0; start < reply.length(); ) {
            int lineBreak = reply.indexOf('\n', start);
            int end = lineBreak < 0 ? reply.length() : lineBreak;
            int colon = start;
            while (colon < end && reply.charAt(colon) != ':') {
                colon++;
            }
            if (reply.startsWith("module:", start)) {
                modules.add(property(reply.substring(colon + 1, end).strip(), "name"));
            } else if (colon < end && reply.charAt(start) != '#') {
                fields.put(
                        reply.substring(start, colon),
                        reply.substring(colon + 1, end).strip());
            }
            start = end + 1;
        }
        return new InfoReply(Collections.unmodifiableMap(fields), Collections.unmodifiableSet(modules));
    }

    public String text(String field) {
        return fields.getOrDefault(field, "");
    }

    public long number(String field) {
        return Resp.number(text(field));
    }

    /** Returns a number in a field that has the form {@code name=value,name=value}. */
    public long number(String field, String property) {
        return Resp.number(property(text(field), property));
    }

    public boolean isSet(String field) {
        return text(field).equals("1");
    }

    private static String property(String properties, String name) {
        for (String property : properties.split(",", -1)) {
            if (property.startsWith(name + "=")) {
                return property.substring(name.length() + 1);
            }
        }
        return "";
    }

    public boolean isValkey() {
        return !text("valkey_version").isEmpty();
    }

    /** Returns the server's own version. Valkey also reports the Redis version that it is compatible with. */
    public String version() {
        return text(isValkey() ? "valkey_version" : "redis_version");
    }

    /** Returns the product and its version, such as {@code Redis 7.2.4}. */
    public String server() {
        return (isValkey() ? "Valkey " : "Redis ") + version();
    }

    public boolean isSentinel() {
        return mode().equals("sentinel");
    }

    public boolean isClusterNode() {
        return mode().equals("cluster") || isSet("cluster_enabled");
    }

    /** Valkey has renamed the field. */
    private String mode() {
        return fields.getOrDefault("redis_mode", text("server_mode"));
    }

    /** Returns whether a reply to CLUSTER INFO says that all slots are served. */
    public boolean isClusterOk() {
        return text("cluster_state").equals("ok");
    }

    public boolean isPrimary() {
        return text("role").equals("master");
    }

    public boolean isReplica() {
        return text("role").equals("slave");
    }

    public boolean isLinkUp() {
        return text("master_link_status").equals("up");
    }

    public String replicationId() {
        return text("master_replid");
    }

    /** Returns the bytes that a primary has written to its replication stream, or that a replica has applied. */
    public long offset() {
        return number(isPrimary() ? "master_repl_offset" : "slave_repl_offset");
    }

    /** Returns the primary of a replica. */
    public NodeAddress primary() {
        return new NodeAddress(text("master_host"), (int) number("master_port"));
    }

    /** Returns the replicas of a primary, including the links of relays. */
    public List<Replica> replicas() {
        List<Replica> replicas = new ArrayList<>();
        for (int i = 0; fields.containsKey("slave" + i); i++) {
            String field = "slave" + i;
            NodeAddress address = new NodeAddress(property(text(field), "ip"), (int) number(field, "port"));
            boolean online = property(text(field), "state").equals("online");
            replicas.add(new Replica(address, online, number(field, "offset")));
        }
        return replicas;
    }

    /** Returns the memory that counts towards {@code maxmemory}. */
    public long usedBytes() {
        return Math.max(0, number("used_memory") - number("mem_not_counted_for_evict"));
    }

    /** Returns the number of keys in each database that has any. */
    public SortedMap<Integer, Long> databases() {
        SortedMap<Integer, Long> keys = new TreeMap<>();
        for (String field : fields.keySet()) {
            if (field.startsWith("db") && DATABASE.matcher(field).matches()) {
                keys.put(Integer.parseInt(field.substring(2)), number(field, "keys"));
            }
        }
        return keys;
    }

    public long keys() {
        return databases().values().stream().mapToLong(Long::longValue).sum();
    }
}
