package io.redtier.runtime.contract;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.redtier.runtime.document.Features;
import io.redtier.runtime.document.LoadLimit;
import io.redtier.runtime.document.UnusableNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The report of one instance of a workload to the operator, through Redis: its policy document, and its activity in the
 * last minute. A public contract, like the document itself: unknown fields are ignored. Immutable.
 *
 * @param instance the name of the instance, such as its pod's name
 * @param generation of the document in effect; 0 without one
 * @param revision of the document in effect; empty without one
 * @param error why the last document offered was rejected; null if none was
 * @param caches by name, those that were used since the instance started
 * @param limits by name, those that were used since the instance started
 * @param unfinished key prefixes with work that the instance can finish only in this Redis: jobs, locks that
 *                   are held, changes that are still to be written
 * @param untrustedProxies addresses that pass on requests of several clients and are not trusted, so that these count
 *                         as one; a few of them
 * @param notCached by cache, why a result was recently not cached: a value that cannot be stored whole, or a key without
 *                  a stable identity
 * @param gateway the calls that a rate-limit service has received; null for any other instance
 * @param features the {@link Features} that the instance supports; versions before 0.3.0 report none
 * @param keyErrors by token issuer, why the last attempt to load its public keys failed
 * @param unusableNodes some of the Redis nodes that the instance cannot use; versions before 1.0.0 report none
 * @param undeclaredCaches some of the caches that were used and that the document lacks; versions before 1.2.0 report none
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record InstanceReport(
        String instance,
        long generation,
        String revision,
        String error,
        Map<String, CacheCounts> caches,
        Map<String, LimitCounts> limits,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Set<String> unfinished,
        List<String> untrustedProxies,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> notCached,
        GatewayCalls gateway,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Set<String> features,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> keyErrors,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<UnusableNode> unusableNodes,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> undeclaredCaches) {

    /** The maximum number of undeclared caches in a report, and in the status of a policy. */
    public static final int MAX_UNDECLARED_CACHES = 20;

    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    public InstanceReport {
        caches = caches == null ? Map.of() : Map.copyOf(caches);
        limits = limits == null ? Map.of() : Map.copyOf(limits);
        unfinished = unfinished == null ? Set.of() : Set.copyOf(unfinished);
        untrustedProxies = untrustedProxies == null ? List.of() : List.copyOf(untrustedProxies);
        notCached = notCached == null ? Map.of() : Map.copyOf(notCached);
        features = features == null ? Set.of() : Set.copyOf(features);
        keyErrors = keyErrors == null ? Map.of() : Map.copyOf(keyErrors);
        unusableNodes = unusableNodes == null ? List.of() : List.copyOf(unusableNodes);
        undeclaredCaches = undeclaredCaches == null ? List.of() : List.copyOf(undeclaredCaches);
    }

    /**
     * Calls of one cache in the last minute.
     *
     * @param hits answered by Redis or the near cache, including cached absences
     * @param misses all others
     * @param loads calls of the loader, for misses and for values that are refreshed before they expire
     * @param stampedesAverted reads that got the value that another was loading
     * @param withheld responses that were not cached since they may be for one user alone
     * @param withheldBy the request headers that caused most of them, in lower case, with estimated counts
     * @param hotKeys the estimated reads of the most frequently read keys; a few of them
     * @param loadsInFlight loads that were running when the report was made
     * @param sharedLoads reads that got the outcome of another caller's load without Redis
     * @param rejectedLoads reads that the {@link LoadLimit} kept from loading
     * @param staleReads hits that got a stale value
     * @param skippedValues values that were not stored, for lack of memory or because of a budget
     * @param putsOnly whether an instance has put values since its start, but has loaded none
     */
    public record CacheCounts(
            long hits,
            long misses,
            long loads,
            long stampedesAverted,
            long withheld,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Long> withheldBy,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Long> hotKeys,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) long loadsInFlight,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) long sharedLoads,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) long rejectedLoads,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) long staleReads,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) long skippedValues,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean putsOnly) {

        public CacheCounts {
            withheldBy = withheldBy == null ? Map.of() : Map.copyOf(withheldBy);
            hotKeys = hotKeys == null ? Map.of() : Map.copyOf(hotKeys);
        }

        /** Returns the sum of both counts. */
        public CacheCounts plus(CacheCounts other) {
            return new CacheCounts(
                    hits + other.hits,
                    misses + other.misses,
                    loads + other.loads,
                    stampedesAverted + other.stampedesAverted,
                    withheld + other.withheld,
                    sum(withheldBy, other.withheldBy),
                    sum(hotKeys, other.hotKeys),
                    loadsInFlight + other.loadsInFlight,
                    sharedLoads + other.sharedLoads,
                    rejectedLoads + other.rejectedLoads,
                    staleReads + other.staleReads,
                    skippedValues + other.skippedValues,
                    putsOnly || other.putsOnly);
        }
    }

    private static Map<String, Long> sum(Map<String, Long> one, Map<String, Long> other) {
        Map<String, Long> sum = new HashMap<>(one);
        other.forEach((key, count) -> sum.merge(key, count, Long::sum));
        return sum;
    }

    /**
     * Decisions of one limit in the last minute.
     *
     * @param shadowRejected those that mode {@code Shadow} let pass
     * @param topKeys the minimum number of rejections of a few of the most rejected subjects, in either mode
     */
    public record LimitCounts(long allowed, long rejected, long shadowRejected, Map<String, Long> topKeys) {
        public LimitCounts {
            topKeys = topKeys == null ? Map.of() : Map.copyOf(topKeys);
        }

        /** Returns the sum of both counts. */
        public LimitCounts plus(LimitCounts other) {
            return new LimitCounts(
                    allowed + other.allowed,
                    rejected + other.rejected,
                    shadowRejected + other.shadowRejected,
                    sum(topKeys, other.topKeys));
        }
    }

    /** Returns the report as one line of JSON. */
    public String write() {
        try {
            return JSON.writeValueAsString(this);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot serialize the instance report", e);
        }
    }

    /** Parses a report. Returns empty if the text is not a report. */
    public static Optional<InstanceReport> read(String json) {
        try {
            InstanceReport report = JSON.readValue(json, InstanceReport.class);
            return report == null || report.instance() == null || report.revision() == null
                    ? Optional.empty()
                    : Optional.of(report);
        } catch (JacksonException e) {
            return Optional.empty();
        }
    }
}
