package io.redtier.runtime.policy;

import io.redtier.runtime.contract.GatewayCalls;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.Features;
import io.redtier.runtime.document.PolicyDocument;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Creates the reports of this instance for the operator. Thread-safe. */
public final class InstanceReports {
    /** Keeps a report small when a large Redis Cluster is unreachable. */
    private static final int MAX_NODES_PER_CLUSTER = 5;

    /** Exceeds the size of a report, because all caches are undeclared until the first document arrives. */
    private static final int MAX_REMEMBERED_CACHES = 1_000;

    private final String instanceName;
    private final RecentCounts counts;
    private final Set<String> undeclaredCaches = ConcurrentHashMap.newKeySet();
    private final UntrustedProxies detectedProxies = new UntrustedProxies(System::nanoTime);
    private volatile Supplier<List<String>> untrustedProxies = List::of;
    private volatile Supplier<Map<String, String>> notCached = Map::of;
    private volatile Supplier<Map<String, String>> keyErrors = Map::of;
    private volatile Supplier<GatewayCalls> gatewayCalls = () -> null;

    /** @param counts what the instance did in the last minute */
    InstanceReports(String instanceName, RecentCounts counts) {
        this.instanceName = instanceName;
        this.counts = counts;
    }

    void untrustedProxies(Supplier<List<String>> source) {
        untrustedProxies = source;
    }

    /** Returns the detector whose proxies are reported in addition to those that the application names. */
    public UntrustedProxies detectedProxies() {
        return detectedProxies;
    }

    /** Returns the counter of the keys that are read in a cache. */
    public HotKeys hotKeys(String cache) {
        return counts.hotKeys(cache);
    }

    /** Counts a request header that has kept a response out of a cache. */
    public void withheldBy(String cache, String header) {
        counts.withheldBy(cache).read(header);
    }

    /** Records the use of a cache that no policy declares. Reports name the cache until a policy declares it. */
    public void undeclaredCache(String name) {
        if (undeclaredCaches.size() < MAX_REMEMBERED_CACHES && KeySchema.isCacheName(name)) {
            undeclaredCaches.add(name);
        }
    }

    /** Sets the source of {@link InstanceReport#notCached}; it must not block. */
    public void notCached(Supplier<Map<String, String>> source) {
        notCached = source;
    }

    /** Sets the source of {@link InstanceReport#keyErrors}; it must not block. */
    public void keyErrors(Supplier<Map<String, String>> source) {
        keyErrors = source;
    }

    /** Sets the source of {@link InstanceReport#gateway}; it must not block. */
    public void gatewayCalls(Supplier<GatewayCalls> source) {
        gatewayCalls = source;
    }

    /** @param unfinished key prefixes of work that can end only in the Redis that gets the report */
    InstanceReport create(ActivePolicy policy, Optional<String> lastError, Set<String> unfinished) {
        PolicyDocument document = policy.document();
        return new InstanceReport(
                instanceName,
                document == null ? 0 : document.generation(),
                document == null ? "" : document.revision(),
                lastError.orElse(null),
                counts.caches(),
                counts.limits(),
                unfinished,
                Stream.of(untrustedProxies.get(), detectedProxies.addresses())
                        .filter(Objects::nonNull)
                        .flatMap(List::stream)
                        .distinct()
                        .toList(),
                notCached.get(),
                gatewayCalls.get(),
                Features.SUPPORTED,
                keyErrors.get(),
                policy.connections().values().stream()
                        .flatMap(redis -> redis.unusableNodes().stream().limit(MAX_NODES_PER_CLUSTER))
                        .toList(),
                undeclaredCaches.stream()
                        .filter(name -> document != null && !document.caches().containsKey(name))
                        .sorted()
                        .limit(InstanceReport.MAX_UNDECLARED_CACHES)
                        .toList());
    }
}
