package io.redtier.kubectl.report;

import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides which conditions and Events of policies keep their messages. Other messages can quote subjects, tags, values
 * of an earlier spec, or text from an app, and a report cannot recognize those. Pure.
 */
final class PolicyMessages {

    private static final Set<String> SAFE_REASONS = Set.of("""
            Accepted QuotaExceeded TargetNotFound ClusterNotFound NotAllowed UnsafeEviction Conflicted WaitingForPromotion
            PersistenceRequired CommandMissing WaitingForRevocation ScaledToZero RecoveryPurgeFailed
            SourceStillInUse Enforced NotAccepted ClusterNotReady InstancesTooOld ServiceNotReady NotReported PodsReady
            NoReadyPods PodRejected ObjectRejected NoCallsYet NotInjected TargetPortIsNumber NotIntercepted SpecSuspend
            Resuming Suspended KeyPartNotSecret CredentialsExposed NotMarkedByApp ResponsesNotCached NamespaceOverBudget
            BudgetExceeded PolicyPublished PolicyEnforced PolicyConflict PodEvicted WorkloadPolicyRemoved
            BacklogLeftBehind QueuesNotDeclared UnknownQueue
            FormerRedisInUse FormerRedisLeft RedisKeyLeft DeadLettersRetried DeadLettersDiscarded DeadLettersDeleted""".split("\\s+"));

    /** The start of a message that names only a reason, a field or a number of instances. */
    private static final Pattern SAFE_START =
            Pattern.compile("(\\(\\w+\\) )?spec[\\w.\\[\\]-]*: |\\d+ of \\d+ instances ");

    /** The operator logs each Event as {@code <reason>: <message>}, also those of other namespaces. */
    private static final Pattern LOGGED = Pattern.compile("\\b(QuotaReset|CachesEmptied|CachesNotEmptied|PolicyRejected"
            + "|PublishRefused|IssuerKeysUnavailable|ValuesNotCached|ClientsCountAsOne|DoubtfulValues): .*");

    private PolicyMessages() {}

    /** Returns as much of a message as is known to be safe. */
    static String safePart(String reason, String message) {
        if (SAFE_REASONS.contains(reason)) {
            return message;
        }
        Matcher start = SAFE_START.matcher(message);
        return (start.lookingAt() ? start.group() : "") + Redaction.REMOVED;
    }

    /** Returns a log without the messages of Events that quote user data. */
    static String inLog(String log) {
        return LOGGED.matcher(log).replaceAll("$1: " + Redaction.REMOVED);
    }
}
