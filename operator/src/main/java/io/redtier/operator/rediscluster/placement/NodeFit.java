package io.redtier.operator.rediscluster.placement;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.VolumeNodeAffinity;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Decides whether a Kubernetes node can run a pod and mount a volume. Free resources are not considered. Pure. */
final class NodeFit {

    private NodeFit() {}

    static boolean canRun(Node node, PodSpec pod) {
        return !Boolean.TRUE.equals(node.getSpec().getUnschedulable())
                && node.getSpec().getTaints().stream().allMatch(taint -> isTolerated(taint, pod))
                && node.getMetadata()
                        .getLabels()
                        .entrySet()
                        .containsAll(pod.getNodeSelector().entrySet())
                && Optional.ofNullable(pod.getAffinity())
                        .map(Affinity::getNodeAffinity)
                        .map(NodeAffinity::getRequiredDuringSchedulingIgnoredDuringExecution)
                        .map(selector -> matches(node, selector))
                        .orElse(true);
    }

    /** Returns whether a Kubernetes node other than the current one can mount the volume with its data. */
    static boolean canMount(Node node, PersistentVolume volume) {
        return volume.getSpec().getHostPath() == null
                && Optional.ofNullable(volume.getSpec().getNodeAffinity())
                        .map(VolumeNodeAffinity::getRequired)
                        .map(selector -> matches(node, selector))
                        .orElse(true);
    }

    /** The taints that Kubernetes sets for an unhealthy node exclude that node, even if the pod tolerates them. */
    private static boolean isTolerated(Taint taint, PodSpec pod) {
        return taint.getEffect().equals("PreferNoSchedule")
                || (!taint.getKey().startsWith("node.kubernetes.io/")
                        && pod.getTolerations().stream().anyMatch(toleration -> tolerates(toleration, taint)));
    }

    private static boolean tolerates(Toleration toleration, Taint taint) {
        return isEmptyOr(toleration.getEffect(), taint.getEffect())
                && isEmptyOr(toleration.getKey(), taint.getKey())
                && ("Exists".equals(toleration.getOperator())
                        || Objects.toString(toleration.getValue(), "").equals(Objects.toString(taint.getValue(), "")));
    }

    private static boolean isEmptyOr(String value, String other) {
        return value == null || value.isEmpty() || value.equals(other);
    }

    private static boolean matches(Node node, NodeSelector selector) {
        return selector.getNodeSelectorTerms().stream().anyMatch(term -> matches(node, term));
    }

    private static boolean matches(Node node, NodeSelectorTerm term) {
        Map<String, String> fields = Map.of("metadata.name", node.getMetadata().getName());
        return !(term.getMatchExpressions().isEmpty() && term.getMatchFields().isEmpty())
                && term.getMatchExpressions().stream()
                        .allMatch(rule -> holds(rule, node.getMetadata().getLabels()))
                && term.getMatchFields().stream().allMatch(rule -> holds(rule, fields));
    }

    /** Numeric comparisons count as not met, which only keeps a pod where it is. */
    private static boolean holds(NodeSelectorRequirement rule, Map<String, String> values) {
        String value = values.get(rule.getKey());
        return switch (rule.getOperator()) {
            case "In" -> value != null && rule.getValues().contains(value);
            case "NotIn" -> value == null || !rule.getValues().contains(value);
            case "Exists" -> value != null;
            case "DoesNotExist" -> value == null;
            default -> false;
        };
    }
}
