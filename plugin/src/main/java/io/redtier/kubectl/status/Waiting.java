package io.redtier.kubectl.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.crds.conditions.Reason.Actor;
import io.redtier.crds.conditions.RequiredAction;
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
        // Of the conditions that share a message, the one that needs an administrator is kept.
        List<Condition> conditions = Optional.ofNullable(status.getConditions()).orElse(List.of()).stream()
                .sorted(Comparator.comparing(one -> !RequiredAction.actor(one).equals(Optional.of(Actor.USER))))
                .toList();
        for (Condition condition : conditions) {
            String message = Optional.ofNullable(condition.getMessage()).orElse("");
            Optional<Actor> actor = RequiredAction.actor(condition);
            if (actor.isPresent() && told.add(message)) {
                List<Approval> approvals = Approval.of(status, condition.getReason(), message);
                all.add(new Waiting(
                        on(actor.get(), !approvals.isEmpty()),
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

    private static String on(Actor actor, boolean hasApproval) {
        if (!hasApproval) {
            return actor.text();
        }
        // Pods that return or a failover may end the wait, and then the approval is not needed.
        return actor == Actor.PODS || actor == Actor.REDIS ? actor.text() + ", or your approval" : PERSON;
    }
}
