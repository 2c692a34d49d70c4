package io.redtier.compiler.injection;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.redtier.runtime.document.Workload;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Result of the sidecar injection for a running pod. Immutable.
 *
 * @param workload that the pod belongs to
 * @param labels of the pod, by which Services find it
 * @param sidecar whether it has one
 * @param port name of the port that the sidecar has taken over; null if it has no sidecar or that port no name
 * @param appPort number of the port on which the app itself listens; null without a sidecar
 * @param queues whose jobs its sidecar delivers
 * @param mistakes of its annotations, which its sidecar does without; each with what to write instead
 * @param refusal why it can't have a sidecar, and what to write instead; null if it has one or could have
 */
public record InjectedPod(
        Workload workload,
        Map<String, String> labels,
        boolean sidecar,
        String port,
        Integer appPort,
        List<String> queues,
        List<String> mistakes,
        String refusal) {

    /** The label of pods that ask for something to be injected. */
    public static final String LABEL = InjectionRules.LABEL;

    /** The value of the label of pods that ask for no sidecar. */
    public static final String MOUNT = InjectionRules.MOUNT;

    /** The kind of a CronJob. */
    public static final String CRON_JOB = "CronJob";

    /** The annotation in which the webhook records the CronJob whose policies the pod of a Job gets. */
    public static final String CRON_JOB_ANNOTATION = "redtier.io/cron-job";

    /** The label by which pods of a ReplicaSet tell whose it is: its kind, by the label. */
    private static final Map<String, String> BY_HASH =
            Map.of("pod-template-hash", "Deployment", "rollouts-pod-template-hash", "Rollout");
    /** Of these no policy can be: a ReplicaSet on its own, and the pods that a kubelet starts by itself. */
    private static final Set<String> NEVER = Set.of("ReplicaSet", "Node");

    private static final Set<String> ENDED = Set.of("Succeeded", "Failed");

    /** Reads it off a pod that has the label; empty if the pod ends or belongs to nothing that policies can name. */
    public static Optional<InjectedPod> of(Pod pod) {
        return pod.getMetadata().getDeletionTimestamp() != null || hasEnded(pod)
                ? Optional.empty()
                : workloadOf(pod).map(workload -> of(pod, workload));
    }

    /** The workload that a pod belongs to, also one that ends; empty if policies can't name it. */
    public static Optional<Workload> workloadOf(Pod pod) {
        return workloadOf(pod, pod.getMetadata().getNamespace());
    }

    /** The same for a pod that has yet to be created in {@code namespace}: what it says itself tells its workload. */
    public static Optional<Workload> workloadOf(Pod pod, String namespace) {
        List<OwnerReference> owners = pod.getMetadata().getOwnerReferences();
        return owners == null
                ? Optional.empty()
                : owners.stream()
                        .filter(owner -> Boolean.TRUE.equals(owner.getController()))
                        .findFirst()
                        .flatMap(owner -> workloadOf(owner, pod.getMetadata().getLabels(), namespace))
                        .map(owner -> cronJobOrOwner(pod, owner));
    }

    private static Workload cronJobOrOwner(Pod pod, Workload owner) {
        Map<String, String> annotations = pod.getMetadata().getAnnotations();
        return owner.kind().equals("Job") && annotations != null && annotations.containsKey(CRON_JOB_ANNOTATION)
                ? new Workload(owner.namespace(), CRON_JOB, annotations.get(CRON_JOB_ANNOTATION))
                : owner;
    }

    private static Optional<Workload> workloadOf(OwnerReference owner, Map<String, String> labels, String namespace) {
        // The owner of a ReplicaSet names it by itself and the hash that its pods have as a label.
        return BY_HASH.entrySet().stream()
                .filter(entry -> owner.getKind().equals("ReplicaSet")
                        && labels != null
                        && labels.containsKey(entry.getKey())
                        && owner.getName().endsWith("-" + labels.get(entry.getKey())))
                .map(entry -> new Workload(
                        namespace, entry.getValue(), withoutSuffix(owner.getName(), labels.get(entry.getKey()))))
                .findFirst()
                .or(() -> NEVER.contains(owner.getKind())
                        ? Optional.empty()
                        : Optional.of(new Workload(namespace, owner.getKind(), owner.getName())));
    }

    private static String withoutSuffix(String name, String hash) {
        return name.substring(0, name.length() - hash.length() - 1);
    }

    /** Returns whether a pod has the sidecar's container. */
    public static boolean hasSidecar(Pod pod) {
        return sidecar(pod.getSpec()).isPresent();
    }

    /** Whether all its containers have ended for good. */
    public static boolean hasEnded(Pod pod) {
        return pod.getStatus() != null
                && ENDED.contains(String.valueOf(pod.getStatus().getPhase()));
    }

    private static InjectedPod of(Pod pod, Workload workload) {
        Map<String, String> labels = Map.copyOf(pod.getMetadata().getLabels());
        return sidecar(pod.getSpec())
                .map(sidecar -> new InjectedPod(
                        workload,
                        labels,
                        true,
                        port(sidecar),
                        appPort(sidecar),
                        LocalApiAnnotations.of(pod).queues(),
                        SidecarAnnotations.of(pod).mistakes(),
                        null))
                .orElseGet(() -> new InjectedPod(
                        workload,
                        labels,
                        false,
                        null,
                        null,
                        List.of(),
                        List.of(),
                        InjectionRules.refusal(pod).orElse(null)));
    }

    /** The sidecar of a pod, also one that somebody wrote by hand. */
    public static Optional<Container> sidecar(PodSpec spec) {
        return Stream.of(spec.getInitContainers(), spec.getContainers())
                .filter(Objects::nonNull)
                .flatMap(List::stream)
                .filter(container -> SidecarNames.CONTAINER.equals(container.getName()))
                .findFirst();
    }

    private static String port(Container sidecar) {
        return sidecar.getPorts().stream()
                .filter(port -> !Objects.equals(port.getContainerPort(), SidecarNames.MANAGEMENT_PORT))
                .map(ContainerPort::getName)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private static Integer appPort(Container sidecar) {
        return sidecar.getEnv().stream()
                .filter(variable -> SidecarNames.APP_PORT_VARIABLE.equals(variable.getName()))
                .map(EnvVar::getValue)
                .filter(value -> value != null && value.matches("\\d{1,5}"))
                .map(Integer::valueOf)
                .findFirst()
                .orElse(null);
    }
}
