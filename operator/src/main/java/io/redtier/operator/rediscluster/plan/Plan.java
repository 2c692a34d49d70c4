package io.redtier.operator.rediscluster.plan;

import io.redtier.crds.conditions.Reason;
import java.util.List;
import java.util.Optional;

/**
 * A plan: the steps to carry out now, and the problems that they do not solve. Immutable.
 *
 * @param primary the node that is the primary, or will be after the steps; empty when that is undecided
 * @param steps in the order in which they are to be carried out; empty when there is nothing to do
 * @param problems what keeps the topology from being healthy and is not repaired by the steps
 * @param epoch what the status is to record about the primary; empty if the present record is to stay
 * @param approved whether the plan uses the approval in the annotation; set by the observation, not by the planners
 */
public record Plan(
        Optional<NodeView> primary,
        List<Step> steps,
        List<Problem> problems,
        Optional<PrimaryEpoch> epoch,
        boolean approved) {

    /** Creates a plan that is not known to use an approval. */
    public Plan(Optional<NodeView> primary, List<Step> steps, List<Problem> problems, Optional<PrimaryEpoch> epoch) {
        this(primary, steps, problems, epoch, false);
    }

    /** Creates a plan that records no epoch. */
    public Plan(Optional<NodeView> primary, List<Step> steps, List<Problem> problems) {
        this(primary, steps, problems, Optional.empty());
    }

    /**
     * Something that a person may want to know of.
     *
     * @param message for people
     * @param approvals what a person may allow
     */
    public record Problem(Reason reason, String message, List<ApprovalRequest> approvals) {

        public Problem {
            approvals = List.copyOf(approvals);
        }

        /** One that nobody can do anything about, or only by hand. */
        public Problem(Reason reason, String message) {
            this(reason, message, List.of());
        }
    }

    public Plan {
        steps = List.copyOf(steps);
        problems = List.copyOf(problems);
    }
}
