package io.redtier.operator.webhook;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.redtier.compiler.injection.InjectedPod;
import io.redtier.compiler.injection.InjectionRules;
import io.redtier.compiler.injection.MeshProxy;
import io.redtier.compiler.injection.PortRedirection;
import io.redtier.compiler.injection.SidecarAnnotations;
import io.redtier.compiler.injection.SidecarNames;
import io.redtier.compiler.injection.SidecarResources;
import io.redtier.compiler.rules.PublishedNames;
import io.redtier.operator.PodParts;
import io.redtier.operator.admission.NamespaceLimits;
import io.redtier.operator.image.SidecarImage;
import io.redtier.operator.image.TracingEnvironment;
import io.redtier.runtime.document.Workload;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Injects what a pod asks for: with the label {@code redtier.io/inject: "true"} or {@code required} the sidecar, with
 * {@code mount} only the policy document, in all its containers. Pure.
 *
 * @param pod      as it is to be
 * @param warnings why not all that was asked for is in it, for whoever creates the pod
 * @param refusal why it gets nothing, and what to write instead; null if it gets something or has it
 */
public record Injection(Pod pod, List<String> warnings, String refusal) {
    private static final String POLICY = "redtier-policy";
    private static final String BINDING = "redtier-binding";

    /**
     * @param asked     the pod as it was sent
     * @param namespace where it is created
     * @param limits    of the namespace, which the sidecar must fit
     * @param quietToken a text that no other pod has, which lets this one's hooks ask its sidecar
     */
    public static Injection of(
            Pod asked, String namespace, NamespaceLimits limits, InjectionSettings settings, String quietToken) {
        Map<String, String> labels = asked.getMetadata().getLabels();
        String mode = labels == null ? "" : labels.getOrDefault(InjectionRules.LABEL, "");
        if (mode.equals(InjectionRules.CHECK)
                && InjectedPod.workloadOf(asked, namespace).isEmpty()) {
            return new Injection(marked(asked), List.of(), null);
        }
        if (!InjectionRules.asksForSidecar(mode) && !mode.equals(InjectionRules.MOUNT)) {
            return refused(asked, InjectionRules.unknown(mode));
        }
        Optional<Workload> workload = InjectedPod.workloadOf(asked, namespace);
        if (workload.isEmpty()) {
            return refused(asked, InjectionRules.NO_WORKLOAD);
        }
        Pod pod = withVolumes(asked, workload.get());
        if (mode.equals(InjectionRules.MOUNT)) {
            pod.getSpec().getContainers().forEach(Injection::mount);
            return new Injection(pod, List.of(), null);
        }
        if (InjectedPod.sidecar(asked.getSpec()).isPresent()) {
            return new Injection(asked, List.of(), null);
        }
        Optional<String> refusal = InjectionRules.refusal(asked);
        if (refusal.isPresent()) {
            return refused(asked, refusal.get());
        }
        PortRedirection redirection = PortRedirection.of(pod);
        SidecarAnnotations annotations = SidecarAnnotations.of(pod);
        Container sidecar = SidecarContainer.of(redirection, annotations, settings, quietToken);
        sidecar.getEnv()
                .addAll(TracingEnvironment.of(settings.tracing(), workload.get().name() + "-sidecar"));
        mount(sidecar);
        LocalApiInjection.apply(pod, sidecar, quietToken);
        if (redirection.port() != null) {
            redirection.takeOver();
            SidecarContainer.letServeOn(redirection.container(), pod.getSpec().getTerminationGracePeriodSeconds());
        }
        MeshProxy.bypass(pod, SidecarNames.MANAGEMENT_PORT);
        List<Container> before = new ArrayList<>(pod.getSpec().getInitContainers());
        before.add(MeshProxy.positionAfterMesh(before), sidecar);
        pod.getSpec().setInitContainers(before);
        SidecarContainer.authorizeHooks(pod, quietToken);
        SidecarResources resources = SidecarResources.of(pod);
        SidecarContainer.setResources(pod, sidecar, resources.given(), limits, settings);
        letPull(pod, settings);
        return new Injection(
                pod,
                Stream.concat(annotations.mistakes().stream(), resources.mistakes().stream())
                        .map(why -> "Redtier: " + why)
                        .toList(),
                null);
    }

    private static Pod marked(Pod asked) {
        Pod pod = new PodBuilder(asked).build();
        for (Container container : pod.getSpec().getContainers()) {
            Set<EnvVar> environment = new LinkedHashSet<>(container.getEnv());
            environment.add(new EnvVar("REDTIER_WEBHOOK", "reached", null));
            container.setEnv(List.copyOf(environment));
        }
        return pod;
    }

    private static void letPull(Pod pod, InjectionSettings settings) {
        Set<LocalObjectReference> secrets = new LinkedHashSet<>(pod.getSpec().getImagePullSecrets());
        secrets.addAll(SidecarImage.pullSecrets(settings));
        pod.getSpec().setImagePullSecrets(List.copyOf(secrets));
    }

    /** Whether the pod is not to start without the sidecar. */
    boolean isRequired() {
        Map<String, String> labels = pod.getMetadata().getLabels();
        return labels != null && InjectionRules.REQUIRED.equals(labels.get(InjectionRules.LABEL));
    }

    private static Injection refused(Pod pod, String why) {
        return new Injection(pod, List.of("Redtier: " + why), why);
    }

    /** A copy with the volumes that it lacks. */
    private static Pod withVolumes(Pod asked, Workload workload) {
        Pod pod = new PodBuilder(asked).build();
        List<Volume> volumes = new ArrayList<>(pod.getSpec().getVolumes());
        volumes.removeIf(
                volume -> volume.getName().equals(POLICY) || volume.getName().equals(BINDING));
        volumes.add(new VolumeBuilder()
                .withName(POLICY)
                .withNewConfigMap()
                .withName(PublishedNames.configMap(workload))
                .withOptional(true)
                .endConfigMap()
                .build());
        volumes.add(new VolumeBuilder()
                .withName(BINDING)
                .withNewSecret()
                .withSecretName(PublishedNames.bindingSecret(workload))
                .withOptional(true)
                .endSecret()
                .build());
        pod.getSpec().setVolumes(volumes);
        return pod;
    }

    private static void mount(Container container) {
        List<VolumeMount> mounts = new ArrayList<>(container.getVolumeMounts());
        mounts.removeIf(
                mount -> mount.getName().equals(POLICY) || mount.getName().equals(BINDING));
        mounts.add(PodParts.mount(POLICY, "/etc/redtier/policy", true));
        mounts.add(PodParts.mount(BINDING, "/etc/redtier/binding", true));
        container.setVolumeMounts(mounts);
    }
}
