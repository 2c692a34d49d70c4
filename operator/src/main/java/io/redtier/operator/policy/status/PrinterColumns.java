package io.redtier.operator.policy.status;

import io.redtier.compiler.routes.RateLimitService;
import io.redtier.compiler.routes.RouteRef;
import io.redtier.compiler.rules.Policy;
import io.redtier.crds.policy.CacheStatus;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.runtime.document.Workload;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Summarizes lists for {@code kubectl get}, whose columns show only the first match of their JSONPath. Pure. */
final class PrinterColumns {

    private PrinterColumns() {}

    /** Sets the summaries in a status that already has its caches. */
    static void addTo(PolicyStatus status, Policy policy) {
        String targets = Stream.concat(
                        policy.targets().workloads().stream()
                                .filter(workload -> !RateLimitService.is(workload))
                                .map(Workload::name),
                        policy.attachment().routes().stream().map(RouteRef::name))
                .distinct()
                .collect(Collectors.joining(","));
        status.setTargets(targets.isEmpty() ? null : targets);

        double reads = 0;
        double weighted = 0;
        for (CacheStatus cache : Objects.requireNonNullElse(status.getCaches(), List.<CacheStatus>of())) {
            if (cache.getHitRatePercent() != null && cache.getReads() != null) {
                reads += cache.getReads();
                weighted += cache.getReads().doubleValue() * cache.getHitRatePercent();
            }
        }
        if (reads > 0) {
            status.setHitRatePercent((int) Math.round(weighted / reads));
        }
    }
}
