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
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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

    @Override
    int run(Kubectl kubectl, Terminal terminal) {
        JsonNode cluster = kubectl.get(Kind.RedisCluster, name);
        List<Approval> approvals = ClusterSummary.of(cluster).waiting().stream()
                .flatMap(waiting -> waiting.approvals().stream())
                .distinct()
                .toList();
        if (id == null) {
            list(terminal, approvals);
            return ExitCode.OK;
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
        terminal.out()
                .println(
                        "approved; check progress with: kubectl redtier status " + name + " -n " + kubectl.namespace());
        return ExitCode.OK;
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
