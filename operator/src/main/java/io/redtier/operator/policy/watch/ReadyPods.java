package io.redtier.operator.policy.watch;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.redtier.compiler.injection.InjectedPod;
import io.redtier.compiler.injection.InjectionRules;
import io.redtier.runtime.document.Workload;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the pods of a workload. Thread-safe. */
public record ReadyPods(PolicyWatch watch, KubernetesClient client) {

    private static final int LONGEST_HOST_NAME = 63;

    /**
     * A pod, under the name by which its instances report.
     *
     * @param sidecar whether it has an injected sidecar
     * @param lacksSidecar whether its label asks for a sidecar that it does not have
     */
    public record Host(String name, String uid, boolean ready, boolean sidecar, boolean lacksSidecar) {}

    /** Returns a value that changes when a pod of the workload becomes ready. Does not call the API server. */
    public String version(Workload workload) {
        return watch.podsVersion(workload, selected(workload));
    }

    /** Returns whether a workload asks for no pods or, if its kind is not watched, has none. */
    public boolean isScaledToZero(Workload workload) {
        return watch.podSelector(workload).isPresent()
                ? watch.isScaledToZero(workload)
                : selected(workload)
                        .filter(labels -> !watch.hasPods(workload, labels))
                        .isPresent();
    }

    /** Lists the pods of a workload that have a host name. */
    public List<Host> hosts(Workload workload) {
        return all(workload).stream()
                .filter(pod -> pod.getSpec().getNodeName() != null
                        || !Boolean.TRUE.equals(pod.getSpec().getHostNetwork()))
                .map(pod -> new Host(
                        hostName(pod),
                        pod.getMetadata().getUid(),
                        isReady(pod),
                        InjectedPod.hasSidecar(pod),
                        lacksSidecar(pod)))
                .toList();
    }

    private static boolean lacksSidecar(Pod pod) {
        return InjectionRules.asksForSidecar(pod.getMetadata().getLabels().get(InjectedPod.LABEL))
                && !InjectedPod.hasSidecar(pod);
    }

    static boolean isReady(Pod pod) {
        return pod.getMetadata().getDeletionTimestamp() == null && Readiness.isPodReady(pod);
    }

    /** Lists all pods of a workload, ready or not. */
    public List<Pod> all(Workload workload) {
        return watch.podSelector(workload)
                .or(() -> selected(workload))
                .map(selector -> client.pods()
                        .inNamespace(workload.namespace())
                        .withLabelSelector(selector)
                        .list()
                        .getItems())
                .orElseGet(() -> workload.kind().equals(InjectedPod.CRON_JOB) ? ofCronJob(workload) : List.of());
    }

    /** A CronJob has no selector, but the webhook marks its pods. */
    private List<Pod> ofCronJob(Workload workload) {
        return client
                .pods()
                .inNamespace(workload.namespace())
                .withLabel(InjectedPod.LABEL)
                .withLabel("job-name")
                .list()
                .getItems()
                .stream()
                .filter(pod ->
                        InjectedPod.workloadOf(pod).equals(Optional.of(workload)) || missedWebhook(pod, workload))
                .toList();
    }

    /** Such a pod has no mark, but Kubernetes names a scheduled Job after its CronJob and the minute of the run. */
    private static boolean missedWebhook(Pod pod, Workload cronJob) {
        return lacksSidecar(pod)
                && pod.getMetadata().getLabels().get("job-name").matches(Pattern.quote(cronJob.name()) + "-\\d{8}");
    }

    /** Lists the scheduled pods of a workload by host name, which is the default name of their instances. */
    public Map<String, Pod> byHostName(Workload workload) {
        return all(workload).stream()
                .filter(pod -> pod.getSpec().getNodeName() != null)
                .collect(Collectors.toMap(ReadyPods::hostName, pod -> pod, (first, second) -> first));
    }

    /** Where the workload itself is not watched, its policies say how to find its pods. */
    private Optional<LabelSelector> selected(Workload workload) {
        return watch.policiesOf(workload).stream()
                .flatMap(
                        policy -> Stream.ofNullable(policy.targets().selectors().get(workload)))
                .findFirst();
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
