package io.redtier.operator.policy.rules;

import java.util.List;
import java.util.stream.Stream;

/**
 * Whether a policy is accepted. Immutable.
 *
 * @param reason {@link Reason#ACCEPTED} or why not
 * @param message names the field, its value and the remedy
 * @param warnings what an accepted policy's owner should know nevertheless; empty for a rejected one
 */
public record Acceptance(Reason reason, String message, List<String> warnings) {

    public Acceptance {
        warnings = List.copyOf(warnings);
    }

    /** Accepted, perhaps with warnings. */
    public static Acceptance accepted(List<String> warnings) {
        return new Acceptance(Reason.ACCEPTED, "the policy is valid", warnings);
    }

    /** The same with more warnings, if it is accepted. */
    public Acceptance warning(List<String> more) {
        return isAccepted()
                ? new Acceptance(
                        reason,
                        message,
                        Stream.concat(warnings.stream(), more.stream()).toList())
                : this;
    }

    /** Not accepted. */
    public static Acceptance rejected(Reason reason, String message) {
        return new Acceptance(reason, message, List.of());
    }

    public boolean isAccepted() {
        return reason == Reason.ACCEPTED;
    }

    /** Why a policy is accepted or not: the reasons of the condition {@code Accepted}. */
    public enum Reason {
        ACCEPTED("Accepted"),
        /** A value that the schema can't check is wrong. */
        INVALID("Invalid"),
        /** Its namespace has more policies than the operator takes of one. */
        QUOTA_EXCEEDED("QuotaExceeded"),
        /** The workload does not exist (yet). */
        TARGET_NOT_FOUND("TargetNotFound"),
        /** The RedisCluster does not exist (yet). */
        CLUSTER_NOT_FOUND("ClusterNotFound"),
        /** The RedisCluster does not admit policies of this namespace. */
        NOT_ALLOWED("NotAllowed"),
        /** The RedisCluster may evict keys that must not be lost. */
        UNSAFE_EVICTION("UnsafeEviction"),
        /** Another policy has the key prefix or the entry's name. */
        CONFLICTED("Conflicted"),
        /** The RedisCluster still follows its source. */
        WAITING_FOR_PROMOTION("WaitingForPromotion"),
        /** Locks or jobs would move to a copy while the workload still uses its source. */
        SOURCE_STILL_IN_USE("SourceStillInUse");

        private final String text;

        Reason(String text) {
            this.text = text;
        }

        /** As it stands in the condition. */
        public String text() {
            return text;
        }
    }
}
