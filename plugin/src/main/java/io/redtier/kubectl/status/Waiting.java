package io.redtier.kubectl.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.crds.ConditionDetail;
import io.redtier.crds.conditions.ConditionCatalog;
import io.redtier.crds.conditions.Reason;
import io.redtier.crds.conditions.Reason.Actor;
import io.redtier.crds.rediscluster.ApprovalSentence;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Something that is not as it should be, and who has to act. Immutable.
 *
 * @param on who: {@link #PERSON}, or what is waited for by itself; empty for a weakness that keeps nothing from going on
 * @param reason that of the condition
 * @param message the whole text
 * @param approvals what a person may allow
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Waiting(String on, String reason, String message, List<Approval> approvals) {

    public static final String PERSON = Actor.USER.text();

    public Waiting {
        approvals = List.copyOf(approvals);
    }

    /** Everything that a RedisCluster waits for, what a person has to do first. */
    static List<Waiting> of(RedisClusterStatus status) {
        List<Waiting> all = new ArrayList<>();
        Set<String> told = new HashSet<>();
        for (Condition condition : Optional.ofNullable(status.getConditions()).orElse(List.of())) {
            String message = message(status, condition);
            if (isTrouble(condition) && told.add(message)) {
                List<Approval> approvals = Approval.of(status, condition.getReason(), message);
                all.add(new Waiting(
                        on(condition, !approvals.isEmpty()),
                        condition.getReason(),
                        ApprovalSentence.removeFrom(message),
                        approvals));
            }
        }
        // A condition reports only its most urgent problem.
        for (Approval approval : Approval.listedIn(status)) {
            if (all.stream().noneMatch(one -> one.approvals.contains(approval))) {
                all.add(new Waiting(PERSON, approval.reason(), "a step needs your approval", List.of(approval)));
            }
        }
        return all.stream()
                .sorted(Comparator.comparing((Waiting one) -> !one.on.equals(PERSON))
                        .thenComparing(one -> one.on.isEmpty()))
                .toList();
    }

    /** The conditions of a message that is long have only a part of it. */
    private static String message(RedisClusterStatus status, Condition condition) {
        return Optional.ofNullable(status.getDetails()).orElse(List.of()).stream()
                .filter(detail -> condition.getType().equals(detail.getType()))
                .map(ConditionDetail::getMessage)
                .findFirst()
                .orElse(Optional.ofNullable(condition.getMessage()).orElse(""));
    }

    /** A condition of a newer operator is assumed to be good if it is True. */
    private static boolean isTrouble(Condition condition) {
        return ConditionCatalog.REDIS_CLUSTER
                .type(condition.getType())
                .map(type -> !type.isInformational()
                        && !condition.getStatus().equals(type.good().text())
                        && type.reason(condition.getReason())
                                .map(Reason::isListed)
                                .orElse(true))
                .orElse(!condition.getStatus().equals("True"));
    }

    private static String on(Condition condition, boolean hasApproval) {
        Actor actor = ConditionCatalog.REDIS_CLUSTER
                .type(condition.getType())
                .map(type -> type.reason(condition.getReason())
                        .flatMap(Reason::waitsFor)
                        .orElse(type.waitsFor()))
                .orElse(Actor.NOBODY);
        if (!hasApproval) {
            return actor.text();
        }
        // Pods that return or a failover may end the wait, and then the approval is not needed.
        return actor == Actor.PODS || actor == Actor.REDIS ? actor.text() + ", or your approval" : PERSON;
    }
}
