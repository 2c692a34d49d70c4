package io.redtier.crds.conditions;

/** The reason and type of a Kubernetes Event. */
public record EventReason(String name, boolean isWarning, String description) {

    static EventReason normal(String name, String description) {
        return new EventReason(name, false, description);
    }

    static EventReason warning(String name, String description) {
        return new EventReason(name, true, description);
    }
}
