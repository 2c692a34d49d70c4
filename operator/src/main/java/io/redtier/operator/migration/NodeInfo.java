package io.redtier.operator.migration;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A reply to INFO. Immutable. */
record NodeInfo(Map<String, String> fields, Set<String> modules) {

    private static final String COMMAND = "cmdstat_";

    static NodeInfo parse(String reply) {
        Map<String, String> fields = new HashMap<>();
        Set<String> modules = new TreeSet<>();
        reply.lines().filter(line -> line.indexOf(':') > 0).forEach(line -> {
            String name = line.substring(0, line.indexOf(':'));
            String value = line.substring(name.length() + 1).strip();
            if (name.equals("module")) {
                modules.add(part(value, "name"));
            } else {
                fields.put(name, value);
            }
        });
        return new NodeInfo(fields, modules);
    }

    ServerVersion version() {
        boolean valkey = fields.containsKey("valkey_version");
        return ServerVersion.parse(valkey, text(valkey ? "valkey_version" : "redis_version"));
    }

    boolean isPrimary() {
        return text("role").equals("master");
    }

    boolean isLinkUp() {
        return text("master_link_status").equals("up");
    }

    String replicationId() {
        return text("master_replid");
    }

    /** Returns the bytes that a primary has written to its replication stream, or that a replica has applied. */
    long offset() {
        return number(isPrimary() ? "master_repl_offset" : "slave_repl_offset");
    }

    /** Returns the used memory without the buffers for clients, replicas and the AOF. */
    long dataBytes() {
        long buffers = Stream.of(
                        "mem_replication_backlog", "mem_clients_slaves", "mem_clients_normal", "mem_aof_buffer")
                .mapToLong(this::number)
                .sum();
        return Math.max(0, number("used_memory") - buffers);
    }

    /** Returns the number of keys in each database that has any. */
    SortedMap<Integer, Long> databases() {
        SortedMap<Integer, Long> keys = new TreeMap<>();
        fields.forEach((name, value) -> {
            if (name.matches("db\\d{1,9}")) {
                keys.put(Integer.parseInt(name.substring(2)), toNumber(part(value, "keys")));
            }
        });
        return keys;
    }

    long keys() {
        return databases().values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns how often each command has succeeded, also inside scripts and transactions. */
    Map<String, Long> calls() {
        Map<String, Long> calls = new TreeMap<>();
        fields.forEach((name, value) -> {
            if (name.startsWith(COMMAND)) {
                calls.put(
                        name.substring(COMMAND.length()),
                        toNumber(part(value, "calls")) - toNumber(part(value, "failed_calls")));
            }
        });
        return calls;
    }

    String text(String field) {
        return fields.getOrDefault(field, "");
    }

    /** Returns 0 for a field that the server does not report. */
    long number(String field) {
        return toNumber(text(field));
    }

    private static long toNumber(String text) {
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
    }

    private static String part(String value, String name) {
        return Stream.of(value.split(",", -1))
                .filter(part -> part.startsWith(name + "="))
                .map(part -> part.substring(name.length() + 1))
                .findFirst()
                .orElse("");
    }
}
