package io.redtier.operator.policy.instances;

import io.redtier.operator.policy.watch.ReadyPods.Host;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which ready pods without a report the condition {@code Enforced} waits for. A report outlives a killed pod by 30 s,
 * and a StatefulSet reuses the pod's name, so each report belongs to the pod that had its name first. Pure.
 *
 * @param awaited the pods that the condition waits for, sorted
 * @param ignored the pods that seem not to use Redtier, sorted
 * @param owners the UID of each report's pod, by the ID of the instance; several if pods share a host name
 * @param reported the UIDs of the existing pods that have ever reported
 * @param since when {@code awaited} last changed, so that a rollout that adds the library is awaited while it makes progress
 */
record SilentPods(
        List<Host> awaited, List<Host> ignored, Map<String, List<String>> owners, Set<String> reported, Instant since) {

    static final SilentPods NONE = new SilentPods(List.of(), List.of(), Map.of(), Set.of(), Instant.MIN);

    /** The wait for a first report. A kubelet takes up to 90 s to mount a new policy document. */
    private static final Duration FIRST_REPORT = Duration.ofMinutes(2);

    /** What Kubernetes appends to the name of a workload to name its pods. */
    private static final String POD_SUFFIX = "(-[bcdfghj-np-tvwxz24-9]+)?-[bcdfghj-np-tvwxz24-9]{5}";

    /** A pod that cannot be identified. It may have reported before, so it is awaited without a limit. */
    private static final Host UNNAMED = new Host("a pod", "", true, false, false);

    /**
     * Returns the state after an observation.
     *
     * @param workload the name of the workload
     * @param pods all its pods, listed after the reports were read
     * @param instances the names of the instances that report, by their IDs
     */
    SilentPods after(String workload, List<Host> pods, Map<String, String> instances, Instant now) {
        Map<String, List<String>> byName = pods.stream()
                .collect(Collectors.groupingBy(Host::name, Collectors.mapping(Host::uid, Collectors.toList())));
        Pattern podName = Pattern.compile(Pattern.quote(workload) + POD_SUFFIX);
        Map<String, List<String>> nextOwners = new HashMap<>();
        List<String> customNames = new ArrayList<>();
        instances.forEach((id, name) -> {
            List<String> uids = owners.getOrDefault(id, byName.get(name));
            if (uids != null) {
                nextOwners.put(id, uids);
            } else if (!podName.matcher(name).matches()) {
                customNames.add(name);
            }
        });
        Set<String> reporting =
                nextOwners.values().stream().flatMap(List::stream).collect(Collectors.toSet());
        Set<String> known = pods.stream()
                .map(Host::uid)
                .filter(uid -> reporting.contains(uid) || reported.contains(uid))
                .collect(Collectors.toSet());

        // No report replaces a missing sidecar, not even one from the library in the same pod.
        List<Host> lacking =
                pods.stream().filter(pod -> pod.ready() && pod.lacksSidecar()).toList();
        List<Host> silent = Stream.concat(
                        lacking.stream(), silent(without(pods, lacking), reporting, customNames).stream())
                .sorted(Comparator.comparing(Host::name))
                .toList();
        List<Host> pending = without(silent, ignored);
        boolean overdue = pending.equals(awaited) && !now.isBefore(since.plus(FIRST_REPORT));
        List<Host> remaining = pending.stream()
                .filter(pod -> !overdue
                        || known.contains(pod.uid())
                        || pod.sidecar()
                        || pod.lacksSidecar()
                        || pod.equals(UNNAMED))
                .toList();
        return new SilentPods(
                remaining, without(silent, remaining), nextOwners, known, pending.equals(awaited) ? since : now);
    }

    /** Returns the state while no instance reports, in which the condition waits for any report. */
    SilentPods withoutReports() {
        return new SilentPods(List.of(), ignored, Map.of(), reported, since);
    }

    /** An instance with a custom name, which all instances may share, counts for any one pod. */
    private static List<Host> silent(List<Host> pods, Set<String> reporting, List<String> customNames) {
        List<Host> unmatched = pods.stream()
                .filter(pod -> pod.ready() && !reporting.contains(pod.uid()))
                .toList();
        int covered = reporting.isEmpty()
                ? customNames.size()
                : Set.copyOf(customNames).size();
        return covered == 0 ? unmatched : Collections.nCopies(Math.max(0, unmatched.size() - covered), UNNAMED);
    }

    private static List<Host> without(List<Host> pods, List<Host> others) {
        Set<Host> excluded = Set.copyOf(others);
        return pods.stream().filter(pod -> !excluded.contains(pod)).toList();
    }
}
