package io.redtier.compiler.rules;

import io.redtier.crds.conditions.PolicyConditions.Accepted;
import io.redtier.crds.conditions.Reason;
import java.util.List;
import java.util.stream.Stream;

/**
 * Whether a policy is accepted. Immutable.
 *
 * @param reason {@link Accepted#ACCEPTED} or why not
 * @param message names the field, its value and the remedy
 * @param warnings what an accepted policy's owner should know nevertheless; empty for a rejected one
 * @param recommendations improvements for an accepted policy, which cause no Event and fail no check
 */
public record Acceptance(Reason reason, String message, List<String> warnings, List<String> recommendations) {

    public Acceptance {
        warnings = List.copyOf(warnings);
        recommendations = List.copyOf(recommendations);
    }

    /** Accepted, perhaps with warnings. */
    public static Acceptance accepted(List<String> warnings) {
        return new Acceptance(Accepted.ACCEPTED, "the policy is valid", warnings, List.of());
    }

    /** Returns a copy with the given recommendations. */
    Acceptance recommending(List<String> recommended) {
        return new Acceptance(reason, message, warnings, recommended);
    }

    /** The same with more warnings, if it is accepted. */
    public Acceptance warning(List<String> more) {
        return isAccepted()
                ? new Acceptance(
                        reason,
                        message,
                        Stream.concat(warnings.stream(), more.stream()).toList(),
                        recommendations)
                : this;
    }

    /** Not accepted. */
    public static Acceptance rejected(Reason reason, String message) {
        return new Acceptance(reason, message, List.of(), List.of());
    }

    public boolean isAccepted() {
        return reason == Accepted.ACCEPTED;
    }
}
