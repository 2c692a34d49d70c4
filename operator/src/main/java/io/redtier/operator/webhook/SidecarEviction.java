package io.redtier.operator.webhook;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.redtier.compiler.injection.InjectedPod;
import io.redtier.compiler.injection.InjectionRules;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Chooses the pods to evict because they were started without their sidecar. Pure. */
public final class SidecarEviction {

    /** Of a pod template: {@code "true"} or {@code "false"}, whatever the chart says. */
    static final String ANNOTATION = "redtier.io/evict-without-sidecar";

    /** Whose controllers make a new pod in the place of one that goes. */
    private static final Set<String> REPLACING = Set.of("ReplicaSet", "StatefulSet");

    /** With fewer ready pods nobody would serve until the new one does. */
    private static final int FEWEST = 2;

    private SidecarEviction() {}

    /**
     * Whether a pod lacks a sidecar that its successor can have, and its owner lets it be replaced for that.
     *
     * @param byDefault what holds for pods that say nothing
     */
    public static boolean isWanted(Pod pod, boolean byDefault) {
        return InjectedPod.of(pod)
                        .filter(injected -> !injected.sidecar() && injected.refusal() == null)
                        .isPresent()
                && pod.getMetadata().getOwnerReferences().stream()
                        .filter(owner -> Boolean.TRUE.equals(owner.getController()))
                        .map(OwnerReference::getKind)
                        .anyMatch(REPLACING::contains)
                && isAllowed(pod, byDefault);
    }

    private static boolean isAllowed(Pod pod, boolean byDefault) {
        String said = pod.getMetadata().getAnnotations() == null
                ? null
                : pod.getMetadata().getAnnotations().get(ANNOTATION);
        return said == null
                ? byDefault
                        || InjectionRules.REQUIRED.equals(
                                pod.getMetadata().getLabels().get(InjectionRules.LABEL))
                : said.equals("true");
    }

    /**
     * The pod to evict now; empty as long as another one ends or is not ready, for then one is being replaced already.
     *
     * @param pods all of the workload that ask for the sidecar
     */
    public static Optional<Pod> next(Collection<Pod> pods, boolean byDefault) {
        List<Pod> living =
                pods.stream().filter(pod -> !InjectedPod.hasEnded(pod)).toList();
        return living.size() >= FEWEST && living.stream().allMatch(SidecarEviction::serves)
                ? living.stream()
                        .filter(pod -> isWanted(pod, byDefault))
                        // The last one of a StatefulSet first, as its own updates have it.
                        .max(Comparator.comparing((Pod pod) -> name(pod).length())
                                .thenComparing(SidecarEviction::name))
                : Optional.empty();
    }

    private static boolean serves(Pod pod) {
        return pod.getMetadata().getDeletionTimestamp() == null && Readiness.isPodReady(pod);
    }

    private static String name(Pod pod) {
        return pod.getMetadata().getName();
    }
}
