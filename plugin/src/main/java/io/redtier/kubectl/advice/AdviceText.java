package io.redtier.kubectl.advice;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import io.redtier.compiler.advice.Report;
import io.redtier.crds.policy.CacheAdvice;
import io.redtier.crds.policy.LimitAdvice;
import io.redtier.crds.policy.RatePrediction;
import io.redtier.crds.policy.RecommendedChange;
import io.redtier.crds.policy.RecordingStatus;
import io.redtier.crds.policy.TtlPrediction;
import io.redtier.kubectl.text.SafeText;
import io.redtier.kubectl.text.Table;
import io.redtier.kubectl.text.Table.Cell;
import io.redtier.kubectl.top.TopText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Formats the report of a recording. Pure. */
public final class AdviceText {
    private static final String INDENT = "  ";
    private static final Pattern CACHE_FIELD = Pattern.compile("spec\\.caches\\.(.+)\\.(ttl|refreshAhead\\.threshold)");

    private AdviceText() {}

    /** @param policy such as {@code CachePolicy shop/catalog} */
    public static List<String> lines(String policy, RecordingStatus report) {
        List<String> lines = new ArrayList<>();
        lines.add(policy + ", recorded from " + report.getStartTime() + " to " + report.getEndTime() + " by "
                + count(report.getInstances(), "instance"));
        lines.addAll(orEmpty(report.getNotes()));
        orEmpty(report.getCaches()).forEach(cache -> addCache(lines, cache));
        orEmpty(report.getLimits()).forEach(limit -> addLimit(lines, limit));
        lines.add("");
        lines.addAll(
                orEmpty(report.getChanges()).isEmpty()
                        ? List.of(withoutChanges(report))
                        : changes(report.getChanges()));
        return lines.stream().map(SafeText::of).toList();
    }

    private static void addCache(List<String> lines, CacheAdvice cache) {
        lines.add("");
        lines.add("Cache " + cache.getName() + ": " + count(cache.getReads(), "read")
                + (cache.getHitRatePercent() == null
                        ? ""
                        : ", hit rate " + cache.getHitRatePercent() + "%, " + cache.getSamplePercent()
                                + "% of the keys sampled"));
        List<String> body = new ArrayList<>();
        if (cache.getPredictions() != null) {
            Table table = new Table().row(cells("TTL", "HIT RATE", "LOADS/MIN", "MEMORY"));
            cache.getPredictions().forEach(row -> table.row(row(row, cache.getTtl())));
            body.addAll(table.lines());
        }
        body.addAll(orEmpty(cache.getNotes()));
        body.addAll(invalidations(cache));
        body.forEach(line -> lines.add(INDENT + line));
    }

    private static Cell[] row(TtlPrediction row, String current) {
        String ttl = row.getTtl() + (row.getTtl().equals(current) ? " (current)" : "");
        return row.getUnknown() != null
                ? cells(ttl, "-", "-", "-", row.getUnknown())
                : cells(
                        ttl,
                        row.getHitRatePercent() + "%",
                        row.getLoadsPerMinute(),
                        TopText.size(row.getMemoryBytes()));
    }

    private static List<String> invalidations(CacheAdvice cache) {
        if (cache.getComparedReloads() == null || cache.getReads() == 0) {
            return List.of();
        }
        if (cache.getComparedReloads() == 0) {
            return List.of("Missing invalidations: unknown, because no reload could be compared with an earlier load.");
        }
        String reloads = count(cache.getComparedReloads(), "reload");
        if (cache.getChangedReloads() == 0) {
            return List.of("Missing invalidations: none in " + reloads + ".");
        }
        return List.of(
                "Missing invalidations: " + cache.getChangedReloads() + " of " + reloads
                        + " found a changed value that nobody had invalidated.",
                "Readers may have seen old values for up to " + cache.getMaxStaleness() + ".",
                "Values with a timestamp, or with elements in a random order, always look changed.");
    }

    private static void addLimit(List<String> lines, LimitAdvice limit) {
        lines.add("");
        lines.add("Limit " + limit.getName() + ": " + count(limit.getRequests(), "request")
                + (limit.getSubjects() == null
                        ? ""
                        : " from " + count(limit.getSubjects(), "subject") + ", the busiest and "
                                + limit.getSamplePercent() + "% of the others sampled"));
        List<String> body = new ArrayList<>();
        if (limit.getPredictions() != null) {
            Table table = new Table().row(cells("RATE", "REJECTED REQUESTS", "REJECTED SUBJECTS"));
            for (RatePrediction row : limit.getPredictions()) {
                table.row(cells(
                        rate(row, limit) + (row.getLimit().equals(limit.getLimit()) ? " (current)" : ""),
                        share(row.getRejectedRequests(), limit.getRequests()),
                        share(row.getRejectedSubjects(), limit.getSubjects())));
            }
            body.addAll(table.lines());
        }
        if (limit.getLowest() != null) {
            body.add("The lowest rate that spares 99.9% of the subjects is " + rate(limit.getLowest(), limit) + ".");
        }
        body.addAll(orEmpty(limit.getNotes()));
        body.forEach(line -> lines.add(INDENT + line));
    }

    private static String rate(RatePrediction row, LimitAdvice limit) {
        return row.getLimit() + " per " + limit.getWindow()
                + (row.getBurst() == null ? "" : ", burst " + row.getBurst());
    }

    private static String share(long part, long whole) {
        return String.format(Locale.ROOT, "%d (%.1f%%)", part, 100.0 * (double) part / (double) Math.max(1, whole));
    }

    /** Only a prediction for the current value can confirm that value. */
    private static String withoutChanges(RecordingStatus report) {
        List<CacheAdvice> caches = orEmpty(report.getCaches());
        List<LimitAdvice> limits = orEmpty(report.getLimits());
        List<String> unknown = Stream.concat(
                        caches.stream()
                                .filter(cache -> !Report.canAdvise(cache))
                                .map(CacheAdvice::getName),
                        limits.stream()
                                .filter(limit -> limit.getLowest() == null)
                                .map(LimitAdvice::getName))
                .toList();
        if (unknown.size() == caches.size() + limits.size()) {
            return "The recording is not sufficient for any advice; see the reasons above.";
        }
        return unknown.isEmpty()
                ? "No change is recommended."
                : "The recording is not sufficient for advice on " + String.join(", ", unknown)
                        + ". For the other entries, no change is recommended.";
    }

    private static List<String> changes(List<RecommendedChange> changes) {
        ObjectMapper yaml = new ObjectMapper(YAMLFactory.builder()
                .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
                .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
                .build());
        ObjectNode root = yaml.createObjectNode();
        List<String> lines =
                new ArrayList<>(List.of("# Nothing was applied. To follow the advice, change these lines:"));
        for (RecommendedChange change : changes) {
            Stream.ofNullable(change.getReason()).forEach(reason -> lines.add("# " + reason));
            List<String> path = path(change.getField());
            ObjectNode parent = root;
            for (String name : path.subList(0, path.size() - 1)) {
                parent = parent.withObjectProperty(name);
            }
            if (change.getValue().matches("\\d{1,18}")) {
                parent.put(path.get(path.size() - 1), Long.parseLong(change.getValue()));
            } else {
                parent.put(path.get(path.size() - 1), change.getValue());
            }
        }
        try {
            yaml.writeValueAsString(root).lines().forEach(lines::add);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot serialize the recommended changes", e);
        }
        return lines;
    }

    /** Splits a field at its dots, except for the dots in the name of a cache. */
    private static List<String> path(String field) {
        Matcher cache = CACHE_FIELD.matcher(field);
        return cache.matches()
                ? Stream.concat(Stream.of("spec", "caches", cache.group(1)), path(cache.group(2)).stream())
                        .toList()
                : List.of(field.split("\\.", -1));
    }

    private static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    private static Cell[] cells(Object... values) {
        return Stream.of(values).map(Cell::of).toArray(Cell[]::new);
    }

    private static <T> List<T> orEmpty(List<T> list) {
        return Objects.requireNonNullElse(list, List.of());
    }
}
