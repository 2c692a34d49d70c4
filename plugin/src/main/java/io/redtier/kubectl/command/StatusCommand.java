package io.redtier.kubectl.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kind;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.kube.PluginFailure;
import io.redtier.kubectl.status.ClusterSummary;
import io.redtier.kubectl.status.DegradedClients;
import io.redtier.kubectl.status.StatusTree;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows RedisClusters. */
@Command(
        name = "status",
        description = "Shows RedisClusters: Redis nodes, replication lag, slots, the"
                + " operator's next steps, and what blocks them. Exits with 3 if a"
                + " RedisCluster does not accept writes, needs your action, or has an outdated status.")
final class StatusCommand extends NamespacesCommand {

    @Parameters(
            arity = "0..1",
            paramLabel = "REDISCLUSTER",
            description = "Name of the RedisCluster. Default: all RedisClusters in the namespace.")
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
        List<JsonNode> policies = clusters.isEmpty() ? List.of() : policies(kubectl);
        output.print(
                terminal,
                clusters.stream()
                        .map(cluster -> DegradedClients.addTo(cluster, policies))
                        .toList(),
                cluster -> StatusTree.of(cluster, terminal.style()));
        return clusters.stream().allMatch(ClusterSummary::isWell) ? ExitCode.OK : ExitCode.NOT_WELL;
    }

    /** Returns no policies if the user may read only RedisClusters. */
    private static List<JsonNode> policies(Kubectl kubectl) {
        try {
            return kubectl.list(Kind.CachePolicy.resource() + "," + Kind.RateLimitPolicy.resource());
        } catch (PluginFailure e) {
            return List.of();
        }
    }

    private List<ClusterSummary> read(Kubectl kubectl, OperatorCheck operator) {
        List<JsonNode> found = name == null
                ? kubectl.list(Kind.RedisCluster.resource())
                : List.of(kubectl.get(Kind.RedisCluster, name));
        return found.stream().map(operator::summarize).toList();
    }
}
