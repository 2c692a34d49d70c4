package io.redtier.kubectl.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kind;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.kube.PluginFailure;
import io.redtier.kubectl.status.Approval;
import io.redtier.kubectl.status.ClusterSummary;
import io.redtier.kubectl.text.Table;
import io.redtier.kubectl.text.Table.Cell;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Approves a step. */
@Command(
        name = "approve",
        description = "Approves a step that may lose data. Without an ID, lists the pending approvals.")
final class ApproveCommand extends ClusterCommand {

    @Parameters(index = "0", paramLabel = "REDISCLUSTER", description = "Name of the RedisCluster.")
    private String name;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "ID",
            description = "ID of the pending approval, as listed by this command and by status.")
    private String id;

    @Mixin
    private Consent consent;

    @Mixin
    private OutputFormat output;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = TargetOptions.Time.class,
            description = "How long to wait until the step is no longer pending. Default: do not wait.")
    private Duration timeout;

    @Override
    int run(Kubectl kubectl, Terminal terminal) {
        JsonNode cluster = kubectl.get(Kind.RedisCluster, name);
        OperatorCheck operator = new OperatorCheck(kubectl, terminal);
        Optional<String> outdated = operator.outdated(cluster);
        List<Approval> approvals = pending(cluster);
        if (id == null) {
            list(terminal, approvals);
            return operator.warn(outdated, ExitCode.OK);
        }
        if (outdated.isPresent()) {
            throw new PluginFailure(ExitCode.NOT_WELL, "cannot approve: " + outdated.get());
        }
        Approval approval = approvals.stream()
                .filter(one -> one.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new PluginFailure(
                        ExitCode.NOT_FOUND,
                        "no pending approval has the ID '" + id
                                + "', or it is no longer valid; list the pending approvals with: kubectl redtier approve "
                                + name));
        consent.require(terminal, "Approve this step: " + approval.what() + "?");
        kubectl.annotate(Kind.RedisCluster, name, Approval.ANNOTATION, id);
        if (timeout != null) {
            new Patience(timeout)
                    .await(
                            () -> Optional.of(id).filter(any -> pending(kubectl.get(Kind.RedisCluster, name)).stream()
                                    .noneMatch(one -> one.id().equals(id))),
                            "the step is approved, but still pending; see: kubectl redtier status " + name + " -n "
                                    + kubectl.namespace(),
                            () -> new OperatorCheck(kubectl, terminal).outdated(cluster));
        }
        terminal.out()
                .println(
                        "approved; check progress with: kubectl redtier status " + name + " -n " + kubectl.namespace());
        return ExitCode.OK;
    }

    private static List<Approval> pending(JsonNode cluster) {
        return ClusterSummary.of(cluster).waiting().stream()
                .flatMap(waiting -> waiting.approvals().stream())
                .distinct()
                .toList();
    }

    private void list(Terminal terminal, List<Approval> approvals) {
        if (approvals.isEmpty()) {
            terminal.say("RedisCluster " + name + " has no pending approvals");
        }
        Table table = new Table();
        approvals.forEach(one -> table.row(new Cell(one.id(), terminal.style()::strong), Cell.of(one.what())));
        output.print(terminal, approvals, table::lines);
    }
}
