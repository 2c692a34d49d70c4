package io.redtier.operator.policy.instances;

import io.redtier.operator.policy.watch.ReadyPods.Host;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which ready pods without a report the condition {@code Enforced} waits for. Pure.
 *
 * @param awaited the host names of the pods that it waits for, sorted
 * @param ignored those of the pods that seem not to use Redtier, sorted
 * @param reported those of the pods that have reported, while the pod or its report exists
 * @param since when {@code awaited} last changed, so that a rollout that adds the library is awaited while it makes progress
 */
record SilentPods(List<String> awaited, List<String> ignored, Set<String> reported, Instant since) {

    static final SilentPods NONE = new SilentPods(List.of(), List.of(), Set.of(), Instant.MIN);

    /** The wait for a first report. A kubelet takes up to 90 s to mount a new policy document. */
    static final Duration FIRST_REPORT = Duration.ofMinutes(2);

    private static final String UNNAMED = "a pod";

    /**
     * Returns the state after an observation.
     *
     * @param pods all pods of the workload
     * @param reporting the names of the instances that report; a pod can have several instances
     */
    SilentPods after(List<Host> pods, List<String> reporting, Instant now) {
        Set<String> names = pods.stream().map(Host::name).collect(Collectors.toSet());
        Set<String> known = reporting.stream()
                .filter(name -> names.contains(name) || reported.contains(name))
                .collect(Collectors.toSet());
        reported.stream().filter(names::contains).forEach(known::add);
        List<String> silent = silent(pods, reporting, known);
        Set<String> withSidecar =
                pods.stream().filter(Host::sidecar).map(Host::name).collect(Collectors.toSet());

        List<String> pending =
                silent.stream().filter(name -> !ignored.contains(name)).toList();
        boolean overdue = pending.equals(awaited) && !now.isBefore(since.plus(FIRST_REPORT));
        // A pod that cannot be identified may have reported before.
        List<String> remaining = pending.stream()
                .filter(name -> !overdue || known.contains(name) || withSidecar.contains(name) || name.equals(UNNAMED))
                .toList();
        return new SilentPods(
                remaining,
                silent.stream().filter(name -> !remaining.contains(name)).toList(),
                Set.copyOf(known),
                pending.equals(awaited) ? since : now);
    }

    /** Returns the state while no instance reports, in which the condition names no pods. */
    SilentPods withoutReports() {
        return new SilentPods(List.of(), List.of(), reported, since);
    }

    /** An instance with a custom name, which all instances may share, counts for any one pod. */
    private static List<String> silent(List<Host> pods, List<String> reporting, Set<String> known) {
        Set<String> instances = Set.copyOf(reporting);
        List<String> unmatched = pods.stream()
                .filter(pod -> pod.ready() && !instances.contains(pod.name()))
                .map(Host::name)
                .sorted()
                .toList();
        List<String> custom =
                reporting.stream().filter(name -> !known.contains(name)).toList();
        int covered = known.isEmpty() ? custom.size() : Set.copyOf(custom).size();
        return covered == 0 ? unmatched : Collections.nCopies(Math.max(0, unmatched.size() - covered), UNNAMED);
    }
}
