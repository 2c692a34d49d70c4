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
import io.redtier.runtime.document.PolicyDocument;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Function;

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
                    shown.options().topKeys() ? earlier : withoutHotKeys(earlier),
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
            List<LimitStatus> limits = new ArrayList<>();
            counts.forEach((name, count) -> limits.add(
                    limit(name, sum(count, LimitCounts::plus), shown.options().topKeys())));
            List<LimitStatus> earlier = before == null ? null : before.getLimits();
            status.setLimits(settled(
                    shown.options().topKeys() ? earlier : withoutKeys(earlier),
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
        if (topKeys && !counts.hotKeys().isEmpty()) {
            status.setHotKeys(counts.hotKeys().entrySet().stream()
                    .sorted(Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder())
                            .thenComparing(Map.Entry.comparingByKey()))
                    .limit(TOP_KEYS)
                    .map(entry -> hotKey(entry.getKey(), entry.getValue()))
                    .toList());
        }
        return status;
    }

    private static HotKey hotKey(String key, long reads) {
        HotKey hot = new HotKey();
        hot.setKey(KeyNames.printable(key));
        hot.setReads(rounded(Math.max(0, Math.min(reads, Long.MAX_VALUE / 2))));
        return hot;
    }

    private static List<CacheStatus> withoutHotKeys(List<CacheStatus> caches) {
        return caches == null
                ? null
                : caches.stream()
                        .map(cache -> {
                            CacheStatus bare = new CacheStatus();
                            bare.setName(cache.getName());
                            bare.setHitRatePercent(cache.getHitRatePercent());
                            bare.setReads(cache.getReads());
                            bare.setLoads(cache.getLoads());
                            bare.setStampedesAverted(cache.getStampedesAverted());
                            bare.setLoadsInFlight(cache.getLoadsInFlight());
                            bare.setSharedLoads(cache.getSharedLoads());
                            bare.setRejectedLoads(cache.getRejectedLoads());
                            bare.setStaleReads(cache.getStaleReads());
                            bare.setSkippedValues(cache.getSkippedValues());
                            bare.setLastReported(cache.getLastReported());
                            return bare;
                        })
                        .toList();
    }

    private static LimitStatus limit(String name, LimitCounts counts, boolean topKeys) {
        LimitStatus status = new LimitStatus();
        status.setName(name);
        status.setAllowed(rounded(counts.allowed()));
        status.setRejected(rounded(counts.rejected()));
        status.setShadowRejected(rounded(counts.shadowRejected()));
        if (topKeys && !counts.topKeys().isEmpty()) {
            status.setTopKeys(counts.topKeys().entrySet().stream()
                    .sorted(Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder())
                            .thenComparing(Map.Entry.comparingByKey()))
                    .limit(TOP_KEYS)
                    .map(entry -> topKey(entry.getKey(), entry.getValue()))
                    .toList());
        }
        return status;
    }

    private static TopKey topKey(String key, long rejected) {
        TopKey top = new TopKey();
        top.setKey(key);
        top.setRejected(rounded(rejected));
        return top;
    }

    /** Who turns names off does not want to see the previous ones for another minute. */
    private static List<LimitStatus> withoutKeys(List<LimitStatus> limits) {
        return limits == null
                ? null
                : limits.stream()
                        .map(limit -> {
                            LimitStatus bare = new LimitStatus();
                            bare.setName(limit.getName());
                            bare.setAllowed(limit.getAllowed());
                            bare.setRejected(limit.getRejected());
                            bare.setShadowRejected(limit.getShadowRejected());
                            bare.setLastReported(limit.getLastReported());
                            return bare;
                        })
                        .toList();
    }

    private static long rounded(long count) {
        return BigDecimal.valueOf(count).round(TWO_DIGITS).longValueExact();
    }
}
