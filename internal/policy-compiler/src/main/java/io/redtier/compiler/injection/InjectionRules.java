package io.redtier.compiler.injection;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;

/** Decides whether a pod can get what its label asks for. Pure. */
public final class InjectionRules {
    public static final String LABEL = "redtier.io/inject";
    public static final String MOUNT = "mount";
    /** The pod must not start without the sidecar. */
    public static final String REQUIRED = "required";

    /** For the pod of {@code helm test}, which has no workload and only checks that the webhook is called. */
    public static final String CHECK = "check";

    public static final String NO_WORKLOAD =
            "policies apply to pods of Deployments, StatefulSets, DaemonSets and other controllers only; nothing is"
                    + " injected";

    private static final String SIDECAR = "true";

    private InjectionRules() {}

    public static boolean asksForSidecar(String mode) {
        return SIDECAR.equals(mode) || REQUIRED.equals(mode);
    }

    /** Why a pod with the label, and without the sidecar, can't have it; empty if it can. */
    public static Optional<String> refusal(Pod pod) {
        String mode = pod.getMetadata().getLabels().get(LABEL);
        if (!asksForSidecar(mode)) {
            return Optional.of(unknown(mode));
        }
        return Boolean.TRUE.equals(pod.getSpec().getHostNetwork())
                ? Optional.of(
                        "a pod with hostNetwork shares its ports with its Kubernetes node, so nothing is injected;"
                                + " remove hostNetwork from the pod template, or use the library")
                : Optional.ofNullable(PortRedirection.of(pod).problem());
    }

    public static String unknown(String mode) {
        return "label " + LABEL + " is \"" + mode + "\"; use \"true\", \"required\" or \"mount\"";
    }
}
