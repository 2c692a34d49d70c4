package io.redtier.kubectl.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kind;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.kube.PluginFailure;
import io.redtier.kubectl.status.ClusterSummary;
import io.redtier.kubectl.status.StatusEntries;
import io.redtier.kubectl.status.StatusEntry;
import io.redtier.kubectl.status.StatusTree;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows RedisClusters and policies. */
@Command(
        name = "status",
        description = "Shows RedisClusters and policies: Redis nodes, replication lag, slots, the operator's next"
                + " steps, and what blocks them. Exits with 3 if a RedisCluster does not accept writes or needs your"
                + " action, if a policy is rejected, or if the status is outdated.")
final class StatusCommand extends NamespacesCommand {

    @Parameters(
            arity = "0..1",
            paramLabel = "REDISCLUSTER",
            description = "Show only this RedisCluster and the policies that use it. Default: all in the namespace.")
    private String name;

    @Mixin
    private OutputFormat output;

    @Override
    int run(Kubectl kubectl, Terminal terminal) {
        if (allNamespaces() && name != null) {
            throw new PluginFailure(
                    ExitCode.USAGE, "cannot look up '" + name + "' across all namespaces; use -n instead of -A");
        }
        OperatorCheck operator = new OperatorCheck(kubectl, terminal);
        List<ClusterSummary> first = read(kubectl, operator);
        List<ClusterSummary> clusters = operator.hasWaited() ? read(kubectl, operator) : first;
        if (clusters.isEmpty()) {
            terminal.say(
                    allNamespaces()
                            ? "there is no RedisCluster"
                            : "there is no RedisCluster in namespace " + kubectl.namespace()
                                    + "; add -A to search all namespaces");
        }
        List<JsonNode> policies = policies(kubectl, terminal);
        List<StatusEntry> entries = name == null
                ? StatusEntries.of(clusters, policies)
                : List.of(StatusEntries.withPolicies(clusters.getFirst(), policies));
        output.print(terminal, entries, entry -> StatusTree.of(entry, terminal.style()));
        int exitCode = entries.stream().allMatch(StatusEntry::isWell) ? ExitCode.OK : ExitCode.NOT_WELL;
        // The summary of a RedisCluster already says whether the status is outdated.
        return clusters.isEmpty() && !policies.isEmpty() ? operator.warn(operator.outdated(), exitCode) : exitCode;
    }

    /** Returns the policies that the user may list, and prints a note for each other kind. */
    private static List<JsonNode> policies(Kubectl kubectl, Terminal terminal) {
        List<JsonNode> policies = new ArrayList<>();
        for (Kind kind : List.of(Kind.CachePolicy, Kind.RateLimitPolicy)) {
            kubectl.listIfAllowed(kind.resource())
                    .ifPresentOrElse(
                            policies::addAll,
                            () -> terminal.say(
                                    "note: no " + kind + " is checked, because you may not list " + kind.resource()));
        }
        return policies;
    }

    private List<ClusterSummary> read(Kubectl kubectl, OperatorCheck operator) {
        List<JsonNode> found = name == null
                ? kubectl.list(Kind.RedisCluster.resource())
                : List.of(kubectl.get(Kind.RedisCluster, name));
        return found.stream().map(operator::summarize).toList();
    }
}
