package io.redtier.kubectl.top;

import io.redtier.kubectl.text.SafeText;
import io.redtier.kubectl.text.Style;
import io.redtier.kubectl.text.Table;
import io.redtier.kubectl.text.Table.Cell;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** Formats a {@link Top} as tables. Pure. */
public final class TopText {

    private static final String UNKNOWN = "-";
    private static final List<String> UNITS = List.of("Ki", "Mi", "Gi", "Ti");

    private TopText() {}

    public static List<String> lines(Top top, Style style) {
        List<List<String>> sections = List.of(
                table(
                        style,
                        top.owners(),
                        TopText::owner,
                        "NAMESPACE",
                        "POLICY",
                        "OWNER",
                        "REDIS",
                        "MEMORY",
                        "KEYS",
                        "NO TTL",
                        "OPS/MIN",
                        "HIT RATE",
                        "EVICTED/MIN",
                        "SKIPPED/MIN"),
                table(
                        style,
                        top.biggestKeys(),
                        key -> List.of(key.key(), size(key.memoryBytes()), key.namespace() + "/" + key.policy()),
                        "BIGGEST KEY",
                        "MEMORY",
                        "POLICY"),
                table(
                        style,
                        top.hottestKeys(),
                        key -> List.of(
                                key.key(),
                                count(key.readsPerMinute()),
                                key.cache(),
                                key.namespace() + "/" + key.policy()),
                        "HOTTEST KEY",
                        "READS/MIN",
                        "CACHE",
                        "POLICY"),
                table(style, top.shares(), TopText::share, "REDIS", "NAMESPACE", "MEMORY", "KEYS", "LIMIT"),
                top.notes().stream().map(SafeText::of).map(style::doubtful).toList());
        List<String> lines = new ArrayList<>();
        for (List<String> section : sections) {
            if (!lines.isEmpty() && !section.isEmpty()) {
                lines.add("");
            }
            lines.addAll(section);
        }
        return lines;
    }

    private static List<String> owner(Top.Owner owner) {
        return List.of(
                owner.namespace(),
                owner.policy(),
                owner.kind() + (owner.name() == null ? "" : " " + owner.name()),
                owner.redis(),
                size(owner.memoryBytes()),
                count(owner.keys()),
                count(owner.keysWithoutTtl()),
                count(owner.operationsPerMinute()),
                owner.hitRatePercent() == null ? UNKNOWN : owner.hitRatePercent() + "%",
                count(owner.evictedPerMinute()),
                count(owner.skippedPerMinute()));
    }

    private static List<String> share(Top.Share share) {
        return List.of(
                share.redis(),
                share.of(),
                size(share.memoryBytes()),
                count(share.keys()),
                size(share.limitBytes()) + (share.overBudget() ? " (over budget)" : ""));
    }

    private static <T> List<String> table(
            Style style, List<T> rows, Function<T, List<String>> cells, String... headings) {
        if (rows.isEmpty()) {
            return List.of();
        }
        Table table = new Table();
        table.row(Arrays.stream(headings)
                .map(text -> new Cell(text, style::strong))
                .toArray(Cell[]::new));
        rows.forEach(row -> table.row(cells.apply(row).stream().map(Cell::of).toArray(Cell[]::new)));
        return table.lines();
    }

    private static String count(Long count) {
        return count == null ? UNKNOWN : count.toString();
    }

    /** Formats a number of bytes, which may be null, with a binary unit. */
    public static String size(Long bytes) {
        if (bytes == null || bytes < 1024) {
            return count(bytes);
        }
        double scaled = bytes / 1024.0;
        int unit = 0;
        while (scaled >= 1024 && unit < UNITS.size() - 1) {
            scaled /= 1024;
            unit++;
        }
        return String.format(Locale.ROOT, "%.1f%s", scaled, UNITS.get(unit));
    }
}
