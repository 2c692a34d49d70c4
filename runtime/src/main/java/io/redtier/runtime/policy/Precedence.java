package io.redtier.runtime.policy;

import io.redtier.runtime.declared.DeclaredPolicies;
import io.redtier.runtime.document.PolicyDocument;
import java.util.Optional;

/**
 * Decides which policy document is used: the one with the highest generation. If a forged document may have been
 * accepted before there was a signing key, the operator's wins with a lower generation, too. Not thread-safe.
 */
final class Precedence {
    private static final String NOT_SIGNED = "the document is not signed with this workload's key: either the"
            + " operator did not write it, or a new key is not mounted yet";

    /** The highest generation that is surely the operator's. */
    private long vouched = -1;

    /** What to do with an offered document. */
    enum Outcome {
        TAKE,
        /** It is in force already, or older. */
        KEEP,
        /** It has the generation of the one in force and other content. */
        CONFLICT
    }

    /**
     * Why a document from Redis, where others may write, is refused at once; empty if it is considered.
     *
     * @param genuine whether it is signed with the key
     * @param hasKey  whether there is one
     */
    static Optional<String> refusal(PolicyDocument present, PolicyDocument offered, boolean genuine, boolean hasKey) {
        if (genuine || offered.equals(present)) {
            return Optional.empty();
        }
        if (hasKey) {
            return Optional.of(NOT_SIGNED);
        }
        return offered.generation() <= PolicyDocument.HIGHEST_GENERATION
                ? Optional.empty()
                : Optional.of("generation " + offered.generation() + " is too high to have come from the operator");
    }

    /**
     * Decides, and remembers the operator's highest generation.
     *
     * @param present in force; null if there is none
     * @param genuine whether the offered one is the operator's for certain: mounted, or signed
     * @param hasKey  whether there is a key now
     */
    Outcome decide(PolicyDocument present, PolicyDocument offered, boolean genuine, boolean hasKey) {
        Outcome outcome = outcome(present, offered, genuine && isDoubtful(present, hasKey));
        if (genuine && outcome != Outcome.CONFLICT && offered.generation() <= PolicyDocument.HIGHEST_GENERATION) {
            vouched = Math.max(vouched, offered.generation());
        }
        return outcome;
    }

    /** Whether the document in force may be forged. */
    boolean isDoubtful(PolicyDocument present, boolean hasKey) {
        return hasKey && present != null && present.generation() > vouched;
    }

    private Outcome outcome(PolicyDocument present, PolicyDocument offered, boolean overrules) {
        if (present == null || offered.generation() > present.generation()) {
            return Outcome.TAKE;
        }
        if (offered.equals(present)) {
            return Outcome.KEEP;
        }
        // Generation 0 is that of policies from the application's properties, which yield to any mounted document.
        if (present.generation() == 0 && present.workload().namespace().equals(DeclaredPolicies.NAMESPACE)) {
            return Outcome.TAKE;
        }
        if (overrules && offered.generation() >= vouched) {
            return Outcome.TAKE;
        }
        // Compares the whole content: a document edited by hand keeps its revision.
        return offered.generation() == present.generation() ? Outcome.CONFLICT : Outcome.KEEP;
    }
}
