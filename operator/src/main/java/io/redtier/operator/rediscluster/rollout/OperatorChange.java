package io.redtier.operator.rediscluster.rollout;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.redtier.crds.conditions.Reason;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Tells a change of a pod template that the operator causes from one that a user requests. A StatefulSet records a hash
 * of the user's inputs to its last working template. Another template from the same inputs is the operator's change.
 * Pure.
 */
public final class OperatorChange {

    /** Hash of the user's inputs to the last template with which all pods were ready. */
    static final String INPUTS = "redtier.io/template-inputs";

    /** Present while a change by the operator waits, is being rolled out, or has been rolled back. */
    static final String OUTSTANDING = "redtier.io/operator-change";

    private static final String UNKNOWN = "unknown";

    /** With these reasons, the StatefulSets have been written for the generation of the condition. */
    private static final List<Reason> WRITTEN = List.of(
            ConfigurationApplied.APPLIED,
            ConfigurationApplied.TLS_PENDING,
            ConfigurationApplied.MAINTENANCE_PENDING,
            ConfigurationApplied.MAX_MEMORY_LOWERED,
            ConfigurationApplied.NODES_UNREACHABLE,
            ConfigurationApplied.PODS_FAILING,
            ConfigurationApplied.PODS_MISSING,
            ConfigurationApplied.VOLUMES_OF_ANOTHER_CLASS);

    private OperatorChange() {}

    /** Returns whether {@code wanted} differs from the last working template although no user has asked for that. */
    public static boolean causes(StatefulSet wanted, StatefulSet actual, RedisCluster cluster, String inputs) {
        String hash = TemplateRollback.hashOfTemplate(wanted);
        boolean retryApproved = hash.equals(TemplateRollback.refused(actual))
                && TemplateRollback.refusal(actual, ClusterSpec.approved(cluster))
                        .isEmpty();
        // Reverting an edit restores the proven inputs, but pods may already run with that edit.
        boolean startedByUser = TemplateRollback.isOnTrial(actual) && !isOutstanding(actual);
        return TemplateRollback.hasWorked(actual)
                && !startedByUser
                && !hash.equals(TemplateRollback.proven(actual))
                && !retryApproved
                && inputs.equals(provenInputs(actual, cluster, inputs));
    }

    /**
     * Returns the annotations for {@code chosen}, the result of {@link TemplateRollback#decide}.
     *
     * @param byOperator whether the operator causes the change to {@code wanted}
     */
    public static Map<String, String> annotations(
            StatefulSet chosen, StatefulSet wanted, StatefulSet actual, String inputs, boolean byOperator) {
        if (!TemplateRollback.hasWorked(chosen)) {
            return Map.of();
        }
        if (TemplateRollback.hashOfTemplate(wanted).equals(TemplateRollback.proven(chosen))) {
            return Map.of(INPUTS, inputs);
        }
        return byOperator
                ? Map.of(INPUTS, inputs, OUTSTANDING, "true")
                : Map.of(INPUTS, TemplateRollback.annotations(actual).getOrDefault(INPUTS, UNKNOWN));
    }

    public static boolean isOutstanding(StatefulSet set) {
        return TemplateRollback.annotations(set).containsKey(OUTSTANDING);
    }

    /** Versions before 1.2.0 record no inputs. They are the current inputs if the spec was applied completely. */
    private static String provenInputs(StatefulSet set, RedisCluster cluster, String current) {
        boolean unedited = !TemplateRollback.isOnTrial(set)
                && TemplateRollback.waiting(set).isEmpty()
                && TemplateRollback.refused(set) == null
                && ClusterSpec.conditions(cluster).stream()
                        .filter(condition -> Objects.equals(
                                condition.getObservedGeneration(),
                                cluster.getMetadata().getGeneration()))
                        .anyMatch(condition -> WRITTEN.stream().anyMatch(reason -> reason.matches(condition)));
        return TemplateRollback.annotations(set).getOrDefault(INPUTS, unedited ? current : UNKNOWN);
    }
}
