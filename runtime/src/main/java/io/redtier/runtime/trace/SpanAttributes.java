package io.redtier.runtime.trace;

import io.redtier.runtime.Decision;
import io.redtier.runtime.Lookup;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.ObjLongConsumer;

/** Describes results in span attributes. Keys, values and subjects are never recorded. */
public final class SpanAttributes {
    public static final String CACHE_RESULT = "redtier.cache.result";
    public static final String CACHE_KEYS = "redtier.cache.keys";
    public static final String CACHE_HITS = "redtier.cache.hits";

    private SpanAttributes() {}

    /** Describes a cache read. A null lookup is a miss. */
    public static void ofLookup(TraceSpan span, Lookup<?> lookup) {
        span.set(CACHE_RESULT, lookup == null ? "miss" : result(lookup.source()));
    }

    private static String result(Lookup.Source source) {
        return switch (source) {
            case HIT -> "hit";
            case NEGATIVE_HIT -> "negative_hit";
            case NEAR_HIT -> "near_hit";
            case STALE -> "stale";
            case LOADED -> "miss";
            case BYPASS -> "bypass";
        };
    }

    static void ofLookups(TraceSpan span, Map<String, ? extends Lookup<?>> lookups) {
        if (span.isSampled()) {
            span.set(CACHE_KEYS, lookups.size());
            span.set(CACHE_HITS, lookups.values().stream().filter(Lookup::isHit).count());
        }
    }

    static void ofDecision(TraceSpan span, Decision decision) {
        if (span.isSampled()) {
            ofDecision(decision, span::set, span::set);
        }
    }

    /** Passes the attributes of a limit decision. */
    public static void ofDecision(
            Decision decision, BiConsumer<String, String> strings, ObjLongConsumer<String> numbers) {
        strings.accept("redtier.limit.result", decision.allowed() ? "allowed" : "rejected");
        if (decision.degraded()) {
            strings.accept("redtier.limit.degraded", "true");
        }
        if (!decision.delay().isZero()) {
            numbers.accept("redtier.limit.delay_ms", decision.delay().toMillis());
        }
        decision.binding().ifPresent(limit -> {
            strings.accept("redtier.limit.name", limit.name());
            numbers.accept("redtier.limit.remaining", limit.remaining());
        });
    }
}
