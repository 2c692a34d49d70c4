package io.redtier.operator.status;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.redtier.crds.conditions.StatusCondition;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The one way in which conditions get into a status. Pure and thread-safe. */
public final class Conditions {

    private Conditions() {}

    /**
     * The conditions to write: exactly {@code current}, in its order, each with the transition
     * time that it had when its status is what it was.
     *
     * @param previous what the status says now; may be null
     * @param current what has just been found
     * @param generation the generation of the object that was looked at
     * @param now the time of the look; kept to the second, as Kubernetes does
     */
    public static List<Condition> merge(
            List<Condition> previous, List<StatusCondition> current, Long generation, Instant now) {
        return current.stream()
                .map(condition -> new ConditionBuilder()
                        .withType(condition.type())
                        .withStatus(condition.truth().text())
                        .withReason(condition.reason())
                        .withMessage(Brief.of(condition.message()))
                        .withObservedGeneration(generation)
                        .withLastTransitionTime(transitionTime(previous, condition, now))
                        .build())
                .toList();
    }

    private static String transitionTime(List<Condition> previous, StatusCondition condition, Instant now) {
        return find(previous, condition.type())
                .filter(before -> condition.truth().text().equals(before.getStatus()))
                .map(Condition::getLastTransitionTime)
                .orElseGet(() -> now.truncatedTo(ChronoUnit.SECONDS).toString());
    }

    /** Returns the conditions that are new, or whose reason has changed. {@code previous} may be null. */
    public static List<Condition> withNewReason(List<Condition> previous, List<Condition> current) {
        return current.stream()
                .filter(condition -> !find(previous, condition.getType())
                        .map(Condition::getReason)
                        .equals(Optional.of(condition.getReason())))
                .toList();
    }

    /** Returns the condition of this type; {@code conditions} may be null. */
    public static Optional<Condition> find(List<Condition> conditions, String type) {
        return Stream.ofNullable(conditions)
                .flatMap(List::stream)
                .filter(c -> type.equals(c.getType()))
                .findFirst();
    }
}
