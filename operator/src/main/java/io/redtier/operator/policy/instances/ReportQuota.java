package io.redtier.operator.policy.instances;

import io.redtier.compiler.rules.ClusterId;
import io.redtier.runtime.document.Workload;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * How much of what instances report is kept for each namespace. Who is read already goes on, as long as it does not
 * grow beyond what others leave. Thread-safe.
 */
final class ReportQuota {

    /** What was found too large, and is not kept. */
    private static final long UNREAD = -1;

    private final long most;
    private final Map<String, Map<Source, Long>> bytes = new HashMap<>();

    private record Source(Workload workload, ClusterId cluster) {}

    /** @param most bytes for one namespace */
    ReportQuota(long most) {
        this.most = most;
    }

    /** How many bytes a workload's reports on a RedisCluster may have now. */
    synchronized long room(Workload workload, ClusterId cluster) {
        Source source = new Source(workload, cluster);
        long others = ofNamespace(workload).entrySet().stream()
                .filter(entry -> !entry.getKey().equals(source))
                .mapToLong(entry -> Math.max(0, entry.getValue()))
                .sum();
        return Math.max(0, most - others);
    }

    /** Notes what was read. */
    synchronized void read(Workload workload, ClusterId cluster, Map<String, String> reports) {
        long size = reports.entrySet().stream()
                .mapToLong(entry -> entry.getKey().length() + entry.getValue().length())
                .sum();
        note(workload, cluster, size);
    }

    /** Notes that there was more than room for it. */
    synchronized void unread(Workload workload, ClusterId cluster) {
        note(workload, cluster, UNREAD);
    }

    private void note(Workload workload, ClusterId cluster, long size) {
        bytes.computeIfAbsent(workload.namespace(), any -> new HashMap<>()).put(new Source(workload, cluster), size);
    }

    /** Forgets what a workload has reported on other RedisClusters than these. */
    synchronized void keepOnly(Workload workload, Set<ClusterId> clusters) {
        bytes.computeIfPresent(workload.namespace(), (namespace, all) -> {
            all.keySet().removeIf(source -> source.workload().equals(workload) && !clusters.contains(source.cluster()));
            return all.isEmpty() ? null : all;
        });
    }

    /** What the owner of a workload's policies should know. */
    synchronized List<String> warnings(Workload workload) {
        return ofNamespace(workload).entrySet().stream()
                .filter(entry -> entry.getKey().workload().equals(workload) && entry.getValue() == UNREAD)
                .map(entry -> "the workload's instance reports on "
                        + entry.getKey().cluster().described()
                        + " are ignored because they exceed 8 MiB or the remainder of the " + most
                        + "-byte quota of namespace " + workload.namespace()
                        + "; run fewer instances, or raise the operator's REDTIER_POLICY_NAMESPACE_REPORTS")
                .sorted()
                .toList();
    }

    private Map<Source, Long> ofNamespace(Workload workload) {
        return bytes.getOrDefault(workload.namespace(), Map.of());
    }
}
