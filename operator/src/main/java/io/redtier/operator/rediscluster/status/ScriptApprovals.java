package io.redtier.operator.rediscluster.status;

import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.rediscluster.ApprovalSentence;
import io.redtier.crds.rediscluster.PendingApproval;
import io.redtier.operator.rediscluster.model.ApprovalOffers;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.plan.ApprovalKind;
import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the approvals that the start script of a Redis pod asks for in its last log line. Pure. */
final class ScriptApprovals {

    /** Only IDs of this form reach the scripts, so a log line cannot describe a step of the operator. */
    private static final Pattern ID = Pattern.compile("[0-9a-f]{16}");

    private ScriptApprovals() {}

    /** Returns the requests. A request stays while the container runs the script again, and reports no failure. */
    static Stream<PendingApproval> of(ClusterState found, List<PendingApproval> previous) {
        return found.rollout().rollingUpdate().data().pods().stream().flatMap(pod -> pod.failure()
                .map(failure -> parse(pod.name(), failure.message()))
                .orElseGet(() -> previous.stream()
                        .filter(entry -> pod.name().equals(entry.getPod()) && !hasStarted(pod.name(), found))));
    }

    private static boolean hasStarted(String pod, ClusterState found) {
        return found.nodes().stream().anyMatch(node -> node.pod().equals(pod) && node.isUp());
    }

    private static Stream<PendingApproval> parse(String pod, String message) {
        return ApprovalSentence.findIn(message).stream()
                .filter(sentence -> ID.matcher(sentence.id()).matches())
                .map(sentence -> {
                    PendingApproval entry =
                            ApprovalOffers.entry(ConfigurationApplied.PODS_FAILING.name(), request(pod, sentence));
                    entry.setPod(pod);
                    return entry;
                });
    }

    private static ApprovalRequest request(String pod, ApprovalSentence sentence) {
        return sentence.allows().startsWith("repair ")
                ? new ApprovalRequest(
                        ApprovalKind.RepairFiles,
                        sentence.id(),
                        sentence.allows(),
                        "the writes that cannot be read from the append-only file of " + pod)
                : new ApprovalRequest(
                        ApprovalKind.StartWithIncompleteFiles,
                        sentence.id(),
                        sentence.allows(),
                        "the writes that the files of " + pod + " lack");
    }
}
