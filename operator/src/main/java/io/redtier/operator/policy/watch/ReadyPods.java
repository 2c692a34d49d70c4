package io.redtier.operator.policy.watch;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.redtier.runtime.document.Workload;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the pods of a workload that serve and do not report. They are listed only when there are more than report: as
 * long as all do, nothing is asked of the API server. Thread-safe.
 */
public record ReadyPods(PolicyWatch watch, KubernetesClient client) {

    private static final int LONGEST_HOST_NAME = 63;

    /**
     * How many pods of a workload are ready, and how to find them.
     *
     * @param pods their number; {@link Integer#MAX_VALUE} where nobody counts them
     */
    record Count(int pods, LabelSelector selector) {}

    /** Their names, sorted. */
    public List<String> silent(Workload workload, List<String> reporting) {
        Optional<Count> count = watch.readyPods(workload).or(() -> selected(workload));
        if (reporting.isEmpty()
                || count.isEmpty()
                || count.get().pods() <= Set.copyOf(reporting).size()) {
            return List.of();
        }
        List<String> ready = client
                .pods()
                .inNamespace(workload.namespace())
                .withLabelSelector(count.get().selector())
                .list()
                .getItems()
                .stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null && Readiness.isPodReady(pod))
                .map(ReadyPods::hostName)
                .sorted()
                .toList();
        return silent(ready, reporting);
    }

    /** Lists all pods of a workload, ready or not. */
    public List<Pod> all(Workload workload) {
        return watch.podSelector(workload)
                .or(() -> selected(workload).map(Count::selector))
                .map(selector -> client.pods()
                        .inNamespace(workload.namespace())
                        .withLabelSelector(selector)
                        .list()
                        .getItems())
                .orElse(List.of());
    }

    /** Lists the scheduled pods of a workload by host name, which is the default name of their instances. */
    public Map<String, Pod> byHostName(Workload workload) {
        return all(workload).stream()
                .filter(pod -> pod.getSpec().getNodeName() != null)
                .collect(Collectors.toMap(ReadyPods::hostName, pod -> pod, (first, second) -> first));
    }

    /** Where the workload itself is not watched, its policies say how to find its pods. */
    private Optional<Count> selected(Workload workload) {
        return watch.policiesOf(workload).stream()
                .flatMap(
                        policy -> Stream.ofNullable(policy.targets().selectors().get(workload)))
                .findFirst()
                .map(selector -> new Count(Integer.MAX_VALUE, selector));
    }

    /**
     * An instance may have been given another name than its pod's, also one that all share; then it can't be told which
     * pod is silent.
     */
    static List<String> silent(List<String> ready, List<String> reporting) {
        List<String> unknown =
                ready.stream().filter(name -> !reporting.contains(name)).toList();
        int known = Collections.disjoint(ready, reporting)
                ? reporting.size()
                : Set.copyOf(reporting).size();
        int missing = Math.max(0, ready.size() - known);
        return unknown.size() <= missing ? unknown : Collections.nCopies(missing, "a pod");
    }

    /** By which an instance knows itself: as a kubelet names the pod's host. */
    private static String hostName(Pod pod) {
        PodSpec spec = pod.getSpec();
        String name = Boolean.TRUE.equals(spec.getHostNetwork())
                ? spec.getNodeName()
                : spec.getHostname() == null ? pod.getMetadata().getName() : spec.getHostname();
        return name.length() <= LONGEST_HOST_NAME ? name : name.substring(0, LONGEST_HOST_NAME);
    }
}
