package io.redtier.manifests.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ContainerNode;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.redtier.compiler.injection.InjectedPod;
import io.redtier.compiler.injection.InjectionRules;
import io.redtier.compiler.injection.LocalApiAnnotations;
import io.redtier.compiler.injection.PortRedirection;
import io.redtier.compiler.injection.SidecarAnnotations;
import io.redtier.compiler.injection.SidecarBypassCheck;
import io.redtier.compiler.injection.SidecarResources;
import io.redtier.crds.conditions.PolicyConditions.NotIntercepted;
import io.redtier.manifests.read.Finding;
import io.redtier.manifests.read.Finding.Severity;
import io.redtier.manifests.read.Manifest;
import io.redtier.runtime.document.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs the operator's rules for injection and interception on the pod templates and Services of the files. */
final class SidecarCheck {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Manifest manifest;
    private final PodTemplate template;
    private final List<Finding> findings = new ArrayList<>();

    private SidecarCheck(Manifest manifest) {
        this.manifest = manifest;
        this.template = PodTemplate.of(manifest);
    }

    static List<Finding> of(OtherObjects others) {
        return others.all().stream()
                .flatMap(manifest -> {
                    SidecarCheck check = new SidecarCheck(manifest);
                    check.pod().flatMap(check::inject).ifPresent(pod -> others.services(manifest.namespace())
                            .forEach(service -> check.intercept(pod, service)));
                    return check.findings.stream();
                })
                .toList();
    }

    /** Returns the queues whose jobs the sidecar of a workload would deliver. */
    static List<String> jobQueues(OtherObjects others, Workload workload) {
        return others.withSidecar(workload)
                .flatMap(manifest -> new SidecarCheck(manifest).pod().stream())
                .flatMap(pod -> LocalApiAnnotations.of(pod).queues().stream())
                .toList();
    }

    /** Returns a pod as the workload's controller would create it, if the pod has the label. */
    private Optional<Pod> pod() {
        if (template.label().isMissingNode() || template.label().isNull()) {
            return Optional.empty();
        }
        if (!template.label().isTextual()) {
            notInjected(Severity.error, "label " + InjectionRules.LABEL + " is not a string; quote its value");
            return Optional.empty();
        }
        if (template.json().at("/spec/containers").isEmpty()) {
            findings.add(
                    manifest.findingAt(
                            template.field(),
                            Severity.unchecked,
                            "Assumed",
                            "the pod template has no containers, so its sidecar is not checked; render a Kustomize patch first"));
            return Optional.empty();
        }
        return read(manifest, template.field(), template.json(), PodTemplateSpec.class)
                .map(spec -> {
                    PodBuilder pod =
                            new PodBuilder().withMetadata(spec.getMetadata()).withSpec(spec.getSpec());
                    if (!template.field().isEmpty()) {
                        pod.editMetadata()
                                .addNewOwnerReference()
                                .withKind(manifest.kind())
                                .withName(manifest.name())
                                .withController(true)
                                .endOwnerReference()
                                .endMetadata();
                    }
                    return pod.editMetadata()
                            .withNamespace(manifest.namespace())
                            .endMetadata()
                            .build();
                });
    }

    /** Returns what the operator would see after the injection, or nothing if the pod gets no sidecar. */
    private Optional<InjectedPod> inject(Pod pod) {
        String mode = template.label().asText();
        Severity severity = mode.equals(InjectionRules.REQUIRED) ? Severity.error : Severity.warning;
        Optional<InjectedPod> asked = InjectedPod.of(pod);
        if (asked.isEmpty()) {
            // The owner of an exported pod is known only to the cluster.
            if (!mode.equals(InjectionRules.CHECK)
                    && manifest.json().at("/metadata/ownerReferences").isEmpty()) {
                notInjected(severity, InjectionRules.NO_WORKLOAD);
            }
            return Optional.empty();
        }
        if (mode.equals(InjectionRules.MOUNT)) {
            return Optional.empty();
        }
        InjectedPod before = asked.get();
        if (before.refusal() != null) {
            notInjected(severity, before.refusal());
            return Optional.empty();
        }
        Stream.concat(SidecarAnnotations.of(pod).mistakes().stream(), SidecarResources.of(pod).mistakes().stream())
                .forEach(mistake -> findings.add(manifest.findingAt(
                        template.field() + "metadata.annotations", Severity.warning, "InvalidAnnotation", mistake)));
        return before.sidecar()
                ? asked
                : Optional.ofNullable(PortRedirection.of(pod).port())
                        .map(port -> new InjectedPod(
                                before.workload(),
                                before.labels(),
                                true,
                                port.getName(),
                                port.getContainerPort(),
                                List.of(),
                                List.of(),
                                null));
    }

    private void intercept(InjectedPod pod, Manifest source) {
        read(source, "spec.", source.json().path("spec"), ServiceSpec.class).ifPresent(spec -> {
            Service service = new ServiceBuilder()
                    .withNewMetadata()
                    .withNamespace(source.namespace())
                    .withName(source.name())
                    .endMetadata()
                    .withSpec(spec)
                    .build();
            for (SidecarBypassCheck bypass : SidecarBypassCheck.of(pod.workload(), List.of(pod), List.of(service))) {
                findings.add(source.findingAt(
                        "spec.ports",
                        Severity.warning,
                        bypass.reason().with(bypass.message()).reason(),
                        bypass.message()));
            }
        });
    }

    private void notInjected(Severity severity, String message) {
        findings.add(manifest.findingAt(
                template.field() + "metadata.labels." + InjectionRules.LABEL,
                severity,
                NotIntercepted.NOT_INJECTED.with(message).reason(),
                message));
    }

    /** Converts the value at a field, which has a final dot, or warns of the first value that has the wrong type. */
    private <T> Optional<T> read(Manifest source, String field, JsonNode json, Class<T> type) {
        JsonNode copy = json.deepCopy();
        removeNulls(copy);
        try {
            return Optional.ofNullable(JSON.convertValue(copy, type));
        } catch (IllegalArgumentException e) {
            findings.add(source.finding(
                    Severity.warning,
                    "FieldValueInvalid",
                    TypeError.of(field, e).message() + ", or render the manifest first. The sidecar is not checked"));
            return Optional.empty();
        }
    }

    private static void removeNulls(JsonNode json) {
        if (json instanceof ContainerNode<?> container) {
            container.removeNulls();
        }
        json.forEach(SidecarCheck::removeNulls);
    }
}
