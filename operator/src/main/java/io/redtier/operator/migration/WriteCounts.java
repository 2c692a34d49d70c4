package io.redtier.operator.migration;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How often a primary has run each write command since it started. The replication offset cannot show whether clients
 * write, because pings, sentinel messages and expiring keys also advance it. Immutable.
 *
 * @param process identifies the server process
 */
record WriteCounts(String process, long uptimeSeconds, Map<String, Long> calls) {

    private static final int ID_LENGTH = 12;
    private static final int FLAGS = 2;

    /**
     * Reads the counts of a primary.
     *
     * @param blocking whether commands such as BLPOP count. Redis counts them when they return, which can be after a
     *     fence was raised
     */
    static WriteCounts read(Node primary, boolean blocking) {
        NodeInfo server = NodeInfo.parse(primary.jedis().info("server"));
        Map<String, Long> all =
                NodeInfo.parse(primary.jedis().info("commandstats")).calls();
        List<String> names = new ArrayList<>(all.keySet());
        List<?> commands = (List<?>) primary.jedis()
                .sendCommand(
                        Node.command("COMMAND"),
                        Stream.concat(Stream.of("INFO"), names.stream()).toArray(String[]::new));
        Map<String, Long> writes = new TreeMap<>();
        for (int i = 0; i < names.size(); i++) {
            List<String> flags = flags(commands.get(i));
            if (flags.contains("write") && (blocking || !flags.contains("blocking")) && all.get(names.get(i)) > 0) {
                writes.put(names.get(i), all.get(names.get(i)));
            }
        }
        String id = server.text("run_id");
        return new WriteCounts(
                id.substring(0, Math.min(ID_LENGTH, id.length())), server.number("uptime_in_seconds"), writes);
    }

    private static List<String> flags(Object command) {
        if (command instanceof List<?> parts && parts.get(FLAGS) instanceof List<?> flags) {
            return flags.stream()
                    .map(flag -> new String((byte[]) flag, StandardCharsets.UTF_8))
                    .toList();
        }
        return List.of();
    }

    long total() {
        return calls.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns the commands that have run since {@code earlier}. */
    Stream<String> since(WriteCounts earlier) {
        return calls.keySet().stream().filter(name -> !calls.get(name).equals(earlier.calls.get(name)));
    }

    /** Returns the totals as {@code process=count,...}, the format of {@code status.source.writeCounters}. */
    static String format(List<WriteCounts> primaries) {
        return primaries.stream()
                .map(counts -> counts.process + "=" + counts.total())
                .collect(Collectors.joining(","));
    }

    /** Reads the result of {@link #format}, which may be null. */
    static Map<String, Long> parse(String totals) {
        Map<String, Long> byProcess = new HashMap<>();
        for (String entry : String.valueOf(totals).split(",", -1)) {
            if (entry.matches("\\w+=\\d{1,18}")) {
                int sign = entry.indexOf('=');
                byProcess.put(entry.substring(0, sign), Long.parseLong(entry.substring(sign + 1)));
            }
        }
        return byProcess;
    }
}
