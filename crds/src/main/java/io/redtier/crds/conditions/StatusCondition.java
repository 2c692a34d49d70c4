package io.redtier.crds.conditions;

import io.redtier.crds.rediscluster.PendingApproval;
import java.util.List;
import java.util.Objects;

/**
 * A condition from one observation, before it is merged into a status. {@link Reason#with} creates it.
 *
 * @param approvals the approvals that a feature adds to the status with this condition; they must not be changed
 */
public record StatusCondition(
        String type, Truth truth, String reason, String message, List<PendingApproval> approvals) {

    /** The status of a Kubernetes condition. */
    public enum Truth {
        TRUE,
        FALSE,
        UNKNOWN;

        /** Returns the Kubernetes spelling. */
        public String text() {
            return this == TRUE ? "True" : this == FALSE ? "False" : "Unknown";
        }
    }

    public StatusCondition {
        Objects.requireNonNull(message, "message");
        approvals = List.copyOf(approvals);
    }

    /** Creates a condition that offers no approval. */
    public StatusCondition(String type, Truth truth, String reason, String message) {
        this(type, truth, reason, message, List.of());
    }

    public boolean is(ConditionType other) {
        return type.equals(other.name());
    }

    public boolean is(Reason other) {
        return is(other.type()) && reason.equals(other.name());
    }

    public StatusCondition withMessage(String other) {
        return new StatusCondition(type, truth, reason, other, approvals);
    }

    public StatusCondition withApproval(PendingApproval approval) {
        return new StatusCondition(type, truth, reason, message, List.of(approval));
    }
}
