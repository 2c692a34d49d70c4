package io.redtier.kubectl.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.crds.ConditionDetail;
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

    public static final String PERSON = "you";

    private static final String OPERATOR = "the operator";
    private static final String PODS = "pods";
    private static final String REDIS = "Redis";
    private static final String MAINTENANCE = "MaintenancePending";

    /** Conditions that tell of trouble when they are true; all others when they are not. */
    private static final Set<String> TROUBLE_IF_TRUE = Set.of(
            "Degraded",
            "BudgetExceeded",
            "DoubtfulValues",
            "SlowScript",
            "ClientsCountAsOne",
            "CredentialsExposed",
            "IssuerKeysUnavailable",
            "PathsNeverMatch",
            MAINTENANCE);

    /** What others say better, or the user has chosen. */
    private static final Set<String> SILENT_TYPES =
            Set.of("Progressing", "TopologyHealthy", "BindingRestricted", "InServiceMesh");

    private static final Set<String> SILENT_REASONS = Set.of(
            "Disabled",
            "RollingOut",
            MAINTENANCE,
            "DryRun",
            "ReadOnly",
            "Checking",
            "Copying",
            "NoLoadYet",
            "Updating",
            "WaitingForWindow",
            "WaitingForHealth",
            "WaitingForOthers");

    /** The others tell of weaknesses. */
    private static final Set<String> ESSENTIAL = Set.of("Ready", "Degraded", "ConfigurationApplied", "UsersApplied");

    private static final Set<String> SOURCE_TYPES =
            Set.of("SourceCompatible", "Following", "Promoted", "CopyIntact", "CopyFits");

    public Waiting {
        approvals = List.copyOf(approvals);
    }

    /** Everything that a RedisCluster waits for, what a person has to do first. */
    static List<Waiting> of(RedisClusterStatus status) {
        List<Waiting> all = new ArrayList<>();
        Set<String> told = new HashSet<>();
        for (Condition condition : Optional.ofNullable(status.getConditions()).orElse(List.of())) {
            String message = message(status, condition);
            if (isTrouble(condition) && told.add(message)) {
                List<Approval> approvals = Approval.in(message);
                all.add(new Waiting(
                        approvals.isEmpty() ? on(condition) : onWithApproval(on(condition)),
                        condition.getReason(),
                        Approval.without(message),
                        approvals));
            }
        }
        return all.stream()
                .sorted(Comparator.comparing((Waiting one) -> !one.on.equals(PERSON))
                        .thenComparing(one -> one.on.isEmpty()))
                .toList();
    }

    private static boolean isTrouble(Condition condition) {
        String type = condition.getType();
        return !SILENT_TYPES.contains(type)
                && !SILENT_REASONS.contains(condition.getReason())
                && !condition.getStatus().equals(TROUBLE_IF_TRUE.contains(type) ? "False" : "True");
    }

    /** The conditions of a message that is long have only a part of it. */
    private static String message(RedisClusterStatus status, Condition condition) {
        return Optional.ofNullable(status.getDetails()).orElse(List.of()).stream()
                .filter(detail -> condition.getType().equals(detail.getType()))
                .map(ConditionDetail::getMessage)
                .findFirst()
                .orElse(Optional.ofNullable(condition.getMessage()).orElse(""));
    }

    /** Pods that return or a failover may end the wait, and then the approval is not needed. */
    private static String onWithApproval(String usual) {
        return usual.equals(PODS) || usual.equals(REDIS) ? usual + ", or your approval" : PERSON;
    }

    private static String onSource(String reason) {
        return switch (reason) {
            case "WaitingForPods", "RelayStarting", "NodesDisconnected" -> PODS;
            case "Comparing", "CheckingForWrites", "CommandFailed", "PromotionNotRecorded", "Promoting" -> OPERATOR;
            case "CopyIncomplete", "CopyBehind", "CopyNotFollowing", "TransferFailed" -> "the copy";
            case "SourceFailover", "SourceNotPrimary" -> "the source";
            default -> PERSON;
        };
    }

    private static String on(Condition condition) {
        if (condition.getType().equals(MAINTENANCE) && condition.getReason().equals("Waiting")) {
            return "the maintenance window";
        }
        if (SOURCE_TYPES.contains(condition.getType())) {
            return onSource(condition.getReason());
        }
        if (condition.getType().equals("SourceFenced")) {
            return Set.of("SourceWritten", "FenceLifted").contains(condition.getReason()) ? PERSON : "";
        }
        if (!ESSENTIAL.contains(condition.getType())) {
            return "";
        }
        return switch (condition.getReason()) {
            case "Forming",
                    "PodsMissing",
                    "WaitingForNodes",
                    "RedundancyLost",
                    "ResizingVolumes",
                    "ReplacingClaims",
                    "ReplacingVolumes",
                    "TooFewReplicas" -> PODS;
            case "NoPrimary",
                    "WritesRejected",
                    "SlotsUnserved",
                    "WaitingForFailover",
                    "FailoverInProgress",
                    "ScriptRunning" -> REDIS;
            case "StepFailed", "ApplyFailed", "ServiceMissing", "NoEndpoint", "NotObserved" -> OPERATOR;
            default -> PERSON;
        };
    }
}
