package io.redtier.operator.policy.status;

import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyKind;
import io.redtier.crds.policy.CacheStatus;
import io.redtier.crds.policy.LimitStatus;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.crds.policy.TopKey;
import io.redtier.crds.usage.HotKey;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.operator.usage.KeyNames;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.contract.InstanceReport.CacheCounts;
import io.redtier.runtime.contract.InstanceReport.LimitCounts;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.GatewayEntry;
import io.redtier.runtime.document.LimitEntry.KeyPart;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.mask.Masks;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * What the caches and limits of a policy did lately, as its status shows it. Written at most once a minute and only if a
 * figure changes, since every write of a status costs the API server and all who watch. Pure.
 */
final class RecentActivity {

    private static final Duration PERIOD = Duration.ofMinutes(1);
    private static final int TOP_KEYS = 5;
    private static final MathContext TWO_DIGITS = new MathContext(2, RoundingMode.HALF_UP);

    private RecentActivity() {}

    /** Sets the figures of {@code status}; {@code before} may be null. */
    static void show(
            Policy shown, List<PublishResult> publishResults, PolicyStatus before, PolicyStatus status, Instant now) {
        String policy = shown.id().source();
        if (shown.id().kind() == PolicyKind.CACHE) {
            Map<String, List<CacheCounts>> counts = new TreeMap<>();
            each(publishResults, (document, report) -> report.caches().forEach((name, count) -> {
                if (document.caches().containsKey(name)
                        && document.caches().get(name).policy().equals(policy)) {
                    counts.computeIfAbsent(name, any -> new ArrayList<>()).add(count);
                }
            }));
            status.setUndeclaredCaches(undeclared(shown, publishResults));
            List<CacheStatus> caches = new ArrayList<>();
            counts.forEach((name, count) -> caches.add(
                    cache(name, sum(count, CacheCounts::plus), shown.options().topKeys())));
            List<CacheStatus> earlier = before == null ? null : before.getCaches();
            status.setCaches(settled(
                    carriedOver(earlier, shown.options().topKeys()),
                    caches,
                    CacheStatus::getLastReported,
                    CacheStatus::setLastReported,
                    now));
        } else {
            Map<String, List<LimitCounts>> counts = new TreeMap<>();
            each(publishResults, (document, report) -> report.limits().forEach((name, count) -> {
                if (document.limits().containsKey(name)
                        && document.limits().get(name).policy().equals(policy)) {
                    counts.computeIfAbsent(GatewayEntry.plainLimit(name), any -> new ArrayList<>())
                            .add(count);
                }
            }));
            Function<String, UnaryOperator<String>> mask = name -> mask(policy, name, publishResults);
            List<LimitStatus> limits = new ArrayList<>();
            counts.forEach((name, count) -> limits.add(limit(
                    name,
                    sum(count, LimitCounts::plus),
                    mask.apply(name),
                    shown.options().topKeys())));
            List<LimitStatus> earlier = before == null ? null : before.getLimits();
            status.setLimits(settled(
                    carriedOver(earlier, mask, shown.options().topKeys()),
                    limits,
                    LimitStatus::getLastReported,
                    LimitStatus::setLastReported,
                    now));
        }
    }

    /** Adds by halves. Each addition copies the top keys of both sides, so a running total would take quadratic time. */
    private static <C> C sum(List<C> counts, BinaryOperator<C> plus) {
        int half = counts.size() / 2;
        return half == 0
                ? counts.get(0)
                : plus.apply(sum(counts.subList(0, half), plus), sum(counts.subList(half, counts.size()), plus));
    }

    private interface Visit {
        void report(PolicyDocument document, InstanceReport report);
    }

    private interface Stamp<S> {
        void set(S status, String time);
    }

    /** Returns the first undeclared caches, or null. Instances write their own reports, so the names are validated. */
    private static List<String> undeclared(Policy policy, List<PublishResult> publishResults) {
        Set<String> names = new TreeSet<>();
        each(publishResults, (document, report) -> report.undeclaredCaches().stream()
                .filter(name ->
                        KeySchema.isCacheName(name) && !document.caches().containsKey(name))
                .forEach(names::add));
        names.removeAll(policy.part().caches().keySet());
        return names.isEmpty()
                ? null
                : names.stream().limit(InstanceReport.MAX_UNDECLARED_CACHES).toList();
    }

    private static void each(List<PublishResult> publishResults, Visit visit) {
        publishResults.forEach(result -> result.document()
                .ifPresent(document -> result.instances().reports().forEach(report -> visit.report(document, report))));
    }

    /** The figures before while they are less than a minute old or still true; the present ones after. */
    private static <S> List<S> settled(
            List<S> before, List<S> present, Function<S, String> time, Stamp<S> stamp, Instant now) {
        if (before != null && !before.isEmpty()) {
            String last = time.apply(before.get(0));
            if (last != null && now.isBefore(Instant.parse(last).plus(PERIOD))) {
                return before;
            }
            present.forEach(figures -> stamp.set(figures, last));
            if (present.equals(before)) {
                return before;
            }
        }
        String stamped = now.truncatedTo(ChronoUnit.SECONDS).toString();
        present.forEach(figures -> stamp.set(figures, stamped));
        return present.isEmpty() ? null : present;
    }

    private static CacheStatus cache(String name, CacheCounts counts, boolean topKeys) {
        long reads = counts.hits() + counts.misses();
        CacheStatus status = new CacheStatus();
        status.setName(name);
        status.setHitRatePercent(reads == 0 ? null : Math.toIntExact(Math.round(100.0 * counts.hits() / reads)));
        status.setReads(rounded(reads));
        status.setLoads(rounded(counts.loads()));
        status.setStampedesAverted(rounded(counts.stampedesAverted()));
        status.setLoadsInFlight(rounded(counts.loadsInFlight()));
        status.setSharedLoads(rounded(counts.sharedLoads()));
        status.setRejectedLoads(rounded(counts.rejectedLoads()));
        status.setStaleReads(counts.staleReads() == 0 ? null : Long.valueOf(rounded(counts.staleReads())));
        status.setSkippedValues(counts.skippedValues() == 0 ? null : Long.valueOf(rounded(counts.skippedValues())));
        status.setHotKeys(topKeys ? top(counts.hotKeys(), KeyNames::printable, RecentActivity::hotKey) : null);
        return status;
    }

    /** Returns the keys with the highest counts, or null. Not every instance masks the keys in its report. */
    private static <K> List<K> top(
            Map<String, Long> counts, UnaryOperator<String> mask, BiFunction<String, Long, K> entry) {
        Map<String, Long> masked = new HashMap<>();
        counts.forEach((key, count) -> masked.merge(mask.apply(key), count, Long::sum));
        return masked.isEmpty()
                ? null
                : masked.entrySet().stream()
                        .sorted(Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder())
                                .thenComparing(Map.Entry.comparingByKey()))
                        .limit(TOP_KEYS)
                        .map(key -> entry.apply(key.getKey(), key.getValue()))
                        .toList();
    }

    /** Returns the mask for the subjects of a limit, by the key that is in effect. */
    private static UnaryOperator<String> mask(String policy, String name, List<PublishResult> publishResults) {
        List<KeyPart> key = publishResults.stream()
                .flatMap(result -> result.document().stream())
                .flatMap(document -> document.limits().entrySet().stream())
                .filter(limit -> limit.getValue().policy().equals(policy)
                        && GatewayEntry.plainLimit(limit.getKey()).equals(name))
                .map(limit -> limit.getValue().key())
                .findFirst()
                .orElse(List.of());
        return subject -> Masks.subject(key, subject);
    }

    private static HotKey hotKey(String key, long reads) {
        HotKey hot = new HotKey();
        hot.setKey(key);
        hot.setReads(rounded(Math.max(0, Math.min(reads, Long.MAX_VALUE / 2))));
        return hot;
    }

    /** Returns a copy of stored entries, whose hot keys are masked or omitted. */
    private static List<CacheStatus> carriedOver(List<CacheStatus> caches, boolean topKeys) {
        return caches == null
                ? null
                : caches.stream()
                        .map(cache -> {
                            CacheStatus copy = new CacheStatus();
                            copy.setName(cache.getName());
                            copy.setHitRatePercent(cache.getHitRatePercent());
                            copy.setReads(cache.getReads());
                            copy.setLoads(cache.getLoads());
                            copy.setStampedesAverted(cache.getStampedesAverted());
                            copy.setLoadsInFlight(cache.getLoadsInFlight());
                            copy.setSharedLoads(cache.getSharedLoads());
                            copy.setRejectedLoads(cache.getRejectedLoads());
                            copy.setStaleReads(cache.getStaleReads());
                            copy.setSkippedValues(cache.getSkippedValues());
                            copy.setLastReported(cache.getLastReported());
                            if (topKeys && cache.getHotKeys() != null) {
                                copy.setHotKeys(cache.getHotKeys().stream()
                                        .map(hot -> hotKey(
                                                Masks.text(hot.getKey()),
                                                Objects.requireNonNullElse(hot.getReads(), 0L)))
                                        .toList());
                            }
                            return copy;
                        })
                        .toList();
    }

    private static LimitStatus limit(String name, LimitCounts counts, UnaryOperator<String> mask, boolean topKeys) {
        LimitStatus status = new LimitStatus();
        status.setName(name);
        status.setAllowed(rounded(counts.allowed()));
        status.setRejected(rounded(counts.rejected()));
        status.setShadowRejected(rounded(counts.shadowRejected()));
        status.setTopKeys(topKeys ? top(counts.topKeys(), mask, RecentActivity::topKey) : null);
        return status;
    }

    private static TopKey topKey(String key, long rejected) {
        TopKey top = new TopKey();
        top.setKey(key);
        top.setRejected(rounded(rejected));
        return top;
    }

    /** Returns a copy of stored entries, whose top keys are masked or omitted. */
    private static List<LimitStatus> carriedOver(
            List<LimitStatus> limits, Function<String, UnaryOperator<String>> masks, boolean topKeys) {
        return limits == null
                ? null
                : limits.stream()
                        .map(limit -> {
                            LimitStatus copy = new LimitStatus();
                            copy.setName(limit.getName());
                            copy.setAllowed(limit.getAllowed());
                            copy.setRejected(limit.getRejected());
                            copy.setShadowRejected(limit.getShadowRejected());
                            copy.setLastReported(limit.getLastReported());
                            if (topKeys && limit.getTopKeys() != null) {
                                UnaryOperator<String> mask = masks.apply(limit.getName());
                                copy.setTopKeys(limit.getTopKeys().stream()
                                        .map(top -> topKey(
                                                mask.apply(top.getKey()),
                                                Objects.requireNonNullElse(top.getRejected(), 0L)))
                                        .toList());
                            }
                            return copy;
                        })
                        .toList();
    }

    private static long rounded(long count) {
        return BigDecimal.valueOf(count).round(TWO_DIGITS).longValueExact();
    }
}
