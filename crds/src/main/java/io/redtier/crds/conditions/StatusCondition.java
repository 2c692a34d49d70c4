package io.redtier.crds.conditions;

import java.util.Objects;

/** A condition from one observation, before it is merged into a status. {@link Reason#with} creates it. Immutable. */
public record StatusCondition(String type, Truth truth, String reason, String message) {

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
    }

    public boolean is(ConditionType other) {
        return type.equals(other.name());
    }

    public boolean is(Reason other) {
        return is(other.type()) && reason.equals(other.name());
    }

    public StatusCondition withMessage(String other) {
        return new StatusCondition(type, truth, reason, other);
    }
}
