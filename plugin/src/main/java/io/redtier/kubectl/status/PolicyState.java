package io.redtier.kubectl.status;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.crds.conditions.ConditionCatalog;
import io.redtier.crds.conditions.PolicyConditions.Accepted;
import io.redtier.crds.conditions.PolicyConditions.Enforced;
import io.redtier.crds.policy.PolicyStatus;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Whether a policy is in effect, also as JSON. Immutable.
 *
 * @param reason why the policy is not enforced; null if it is, or if no condition gives a reason
 * @param message the problem and its remedy; null if the policy is enforced
 * @param warnings the types of the other conditions that report a problem
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record PolicyState(
        String kind, String namespace, String name, Phase phase, String reason, String message, List<String> warnings)
        implements StatusEntry {

    /** How far the current version of a policy has come. */
    public enum Phase {
        /** The operator has not decided yet, or waits for the promotion of a copy. */
        Pending,
        Rejected,
        Accepted,
        Enforced
    }

    /** @param policy of either kind, as the API server has it */
    static PolicyState of(JsonNode policy) {
        List<Condition> conditions = Objects.requireNonNullElse(
                StatusReader.read(policy, PolicyStatus.class).getConditions(), List.of());
        Phase phase = phase(conditions);
        Optional<Condition> cause =
                switch (phase) {
                    case Pending, Rejected -> Accepted.TYPE.findIn(conditions);
                    case Accepted -> Enforced.TYPE.findIn(conditions);
                    case Enforced -> Optional.empty();
                };
        return new PolicyState(
                policy.path("kind").asText(),
                policy.at("/metadata/namespace").asText(),
                policy.at("/metadata/name").asText(),
                phase,
                cause.map(Condition::getReason).orElse(null),
                cause.map(Condition::getMessage)
                        .orElse(phase == Phase.Pending ? "the operator has not reconciled this policy yet" : null),
                conditions.stream()
                        .filter(PolicyState::isWarning)
                        .map(Condition::getType)
                        .toList());
    }

    private static Phase phase(List<Condition> conditions) {
        if (Accepted.TYPE.isTrueIn(conditions)) {
            return Enforced.TYPE.isTrueIn(conditions) ? Phase.Enforced : Phase.Accepted;
        }
        return Accepted.TYPE
                .findIn(conditions)
                .filter(accepted -> !Accepted.WAITING_FOR_PROMOTION.matches(accepted))
                .map(_ -> Phase.Rejected)
                .orElse(Phase.Pending);
    }

    private static boolean isWarning(Condition condition) {
        return ConditionCatalog.POLICY
                .type(condition.getType())
                .filter(type -> type != Accepted.TYPE && type != Enforced.TYPE && !type.isInformational())
                .filter(type -> type.bad().text().equals(condition.getStatus()))
                .isPresent();
    }

    /** Every rollout of a workload interrupts the enforcement, so only a rejection counts. */
    @JsonIgnore
    @Override
    public boolean isWell() {
        return phase != Phase.Rejected;
    }
}
