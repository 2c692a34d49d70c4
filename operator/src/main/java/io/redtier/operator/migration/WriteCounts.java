package io.redtier.operator.migration;

import io.redtier.runtime.protocol.InfoReply;
import io.redtier.runtime.protocol.Resp;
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
    private static final String COMMAND = "cmdstat_";

    /**
     * Reads the counts of a primary.
     *
     * @param blocking whether commands such as BLPOP count. Redis counts them when they return, which can be after a
     *     fence was raised
     */
    static WriteCounts read(Node primary, boolean blocking) {
        InfoReply server = InfoReply.parse(primary.jedis().info("server"));
        InfoReply statistics = InfoReply.parse(primary.jedis().info("commandstats"));
        // Successful calls, including those in scripts and transactions.
        Map<String, Long> all = statistics.fields().keySet().stream()
                .filter(field -> field.startsWith(COMMAND))
                .collect(Collectors.toMap(
                        field -> field.substring(COMMAND.length()),
                        field -> statistics.number(field, "calls") - statistics.number(field, "failed_calls")));
        List<String> names = new ArrayList<>(all.keySet());
        Object reply = primary.jedis()
                .sendCommand(
                        Node.command("COMMAND"),
                        Stream.concat(Stream.of("INFO"), names.stream()).toArray(String[]::new));
        List<Resp> commands = Resp.of(reply).items();
        Map<String, Long> writes = new TreeMap<>();
        for (int i = 0; i < names.size(); i++) {
            List<Resp> parts = commands.get(i).items();
            List<String> flags = parts.size() > FLAGS ? parts.get(FLAGS).texts() : List.of();
            if (flags.contains("write") && (blocking || !flags.contains("blocking")) && all.get(names.get(i)) > 0) {
                writes.put(names.get(i), all.get(names.get(i)));
            }
        }
        String id = server.text("run_id");
        return new WriteCounts(
                id.substring(0, Math.min(ID_LENGTH, id.length())), server.number("uptime_in_seconds"), writes);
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
