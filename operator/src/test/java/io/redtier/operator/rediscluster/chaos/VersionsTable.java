package io.redtier.operator.rediscluster.chaos;

import io.redtier.testredis.ServerLine;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The table of dev/test-results.md. Pure. */
final class VersionsTable {

    static final String BEGIN = "<!-- begin of what ./redtier test --versions writes -->";
    static final String END = "<!-- end of what ./redtier test --versions writes -->";

    private static final String HEAD = """
            | server | mode | upgrade | scaled | acknowledged | lost | errors |
            |---|---|---|---|---|---|---|
            """;

    private VersionsTable() {}

    /**
     * One server in one mode.
     *
     * @param version as it says itself, such as {@code 7.0.15}
     * @param upgrade the line before it and for how long a client could not write; empty where there is none
     * @param scaled the same, without the line
     * @param acknowledged writes of all that happened
     * @param lost how many of them could not be read any more
     * @param errors how many writes failed for as long as clients try again
     */
    record Line(
            ServerLine server,
            String version,
            Mode mode,
            String upgrade,
            String scaled,
            int acknowledged,
            int lost,
            int errors) {

        /** @param upgraded null where there is no line before it; as {@code scaled} where nothing can be scaled */
        static Line of(ServerLine server, String version, Mode mode, Result upgraded, Result scaled, Result killed) {
            List<Result> all =
                    Stream.of(upgraded, scaled, killed).filter(Objects::nonNull).toList();
            return new Line(
                    server,
                    version,
                    mode,
                    upgraded == null ? "" : "from " + server.before().orElseThrow() + ": " + pause(upgraded),
                    scaled == null ? "" : pause(scaled),
                    all.stream().mapToInt(Result::acknowledged).sum(),
                    all.stream().mapToInt(Result::lost).sum(),
                    all.stream().mapToInt(Result::errors).sum());
        }

        private static String pause(Result result) {
            return String.format(Locale.ROOT, "%.1f s", result.pauseMillis() / 1000.0);
        }
    }

    /**
     * {@return the document with these lines between the two marks; of several of one server and mode the last counts}
     */
    static String insert(String document, List<Line> lines) {
        int begin = document.indexOf(BEGIN);
        int end = document.indexOf(END);
        if (begin < 0 || end < begin) {
            throw new IllegalArgumentException("the document lacks the marks '" + BEGIN + "' and '" + END + "'");
        }
        Map<String, Line> latest = new LinkedHashMap<>();
        lines.forEach(line -> latest.put(line.server().name() + line.mode(), line));
        return document.substring(0, begin + BEGIN.length())
                + latest.values().stream()
                        .sorted(Comparator.comparing(Line::server).thenComparing(Line::mode))
                        .map(VersionsTable::row)
                        .collect(Collectors.joining("", "\n" + HEAD, ""))
                + document.substring(end);
    }

    private static String row(Line line) {
        String family = line.server().toString().split(" ", 2)[0];
        return "| " + family + " " + line.version() + " | " + line.mode() + " | " + line.upgrade() + " | "
                + line.scaled() + " | " + line.acknowledged() + " | " + line.lost() + " | "
                + line.errors() + " |\n";
    }
}
