package io.redtier.compiler.rules;

import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.PolicyConditions.Accepted;
import io.redtier.crds.conditions.Reason;
import java.util.List;
import java.util.stream.Stream;

/**
 * Whether a policy is accepted. Immutable.
 *
 * @param problems everything that prevents the acceptance, the most basic problem first
 * @param warnings what an accepted policy's owner should know nevertheless; empty for a rejected one
 * @param recommendations improvements for an accepted policy, which cause no Event and fail no check
 */
public record Acceptance(List<Problem> problems, List<String> warnings, List<String> recommendations) {

    /**
     * One reason to reject a policy.
     *
     * @param message names the field, its value and the remedy
     */
    public record Problem(Reason reason, String message) {}

    public Acceptance {
        problems = problems.stream().distinct().toList();
        warnings = List.copyOf(warnings);
        recommendations = List.copyOf(recommendations);
    }

    /** Accepted, perhaps with warnings. */
    public static Acceptance accepted(List<String> warnings) {
        return new Acceptance(List.of(), warnings, List.of());
    }

    /** Returns a copy with the given recommendations. */
    Acceptance recommending(List<String> recommended) {
        return new Acceptance(problems, warnings, recommended);
    }

    /** The same with more warnings, if it is accepted. */
    public Acceptance warning(List<String> more) {
        return isAccepted()
                ? new Acceptance(
                        problems,
                        Stream.concat(warnings.stream(), more.stream()).toList(),
                        recommendations)
                : this;
    }

    /** Returns a rejection with one problem. */
    public static Acceptance rejected(Reason reason, String message) {
        return rejected(List.of(new Problem(reason, message)));
    }

    /** Returns a rejection with at least one problem. */
    public static Acceptance rejected(List<Problem> problems) {
        return new Acceptance(problems, List.of(), List.of());
    }

    /** Returns a rejection that also has these problems; this acceptance if there are none. */
    Acceptance with(List<Problem> more) {
        return more.isEmpty()
                ? this
                : rejected(Stream.concat(problems.stream(), more.stream()).toList());
    }

    public boolean isAccepted() {
        return problems.isEmpty();
    }

    /** Returns {@link Accepted#ACCEPTED}, or the reason of the first problem. */
    public Reason reason() {
        return isAccepted() ? Accepted.ACCEPTED : problems.getFirst().reason();
    }

    /** Returns the message of the condition, which names all problems. */
    public String message() {
        return isAccepted()
                ? "the policy is valid"
                : problems.stream().map(Problem::message).collect(Listing.clauses());
    }
}
