package io.redtier.kubectl.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.compiler.requests.FailoverRequest;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kind;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.kube.PluginFailure;
import io.redtier.kubectl.request.RequestSlot;
import io.redtier.kubectl.status.ClusterSummary;
import io.redtier.kubectl.status.ClusterSummary.Node;
import io.redtier.kubectl.status.ClusterSummary.Shard;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Has a replica take the place of a primary. */
@Command(
        name = "failover",
        description = "Promotes a replica to primary (switchover). Writes pause briefly; no write is lost.")
final class FailoverCommand extends ClusterCommand {

    @Parameters(paramLabel = "REDISCLUSTER", description = "Name of the RedisCluster.")
    private String name;

    @Option(names = "--shard", paramLabel = "NUMBER", description = "Number of the shard. Required in Cluster mode.")
    private Integer shard;

    @Mixin
    private Consent consent;

    @Mixin
    private Patience patience;

    @Override
    int run(Kubectl kubectl, Terminal terminal) {
        JsonNode found = kubectl.get(Kind.RedisCluster, name);
        OperatorCheck operator = new OperatorCheck(kubectl, terminal);
        operator.outdated(found).ifPresent(why -> {
            throw new PluginFailure(ExitCode.NOT_WELL, "cannot fail over: " + why);
        });
        ClusterSummary cluster = ClusterSummary.of(operator.hasWaited() ? kubectl.get(Kind.RedisCluster, name) : found);
        if ("Paused".equals(cluster.phase())) {
            throw new PluginFailure(
                    ExitCode.NOT_WELL, "cannot fail over while spec.paused is true; set it to false first");
        }
        Shard wanted = shard(cluster);
        Node primary = wanted.nodes().stream()
                .filter(FailoverCommand::isPrimary)
                .findFirst()
                .orElseThrow(() -> new PluginFailure(
                        ExitCode.NOT_WELL,
                        "there is no primary to fail over from; see: kubectl redtier status " + name));
        if (wanted.nodes().stream().noneMatch(node -> node.lagBytes() != null && !isPrimary(node))) {
            throw new PluginFailure(
                    ExitCode.NOT_WELL,
                    "no replica is in sync with " + primary.pod() + ", so no replica can be promoted");
        }
        consent.require(terminal, "Promote a replica to replace the primary " + primary.pod() + "?");
        RequestExchange exchange = new RequestExchange(kubectl, terminal, patience, RequestSlot.FAILOVER, found);
        String successor = exchange.ask(
                current -> new FailoverRequest(primary.pod(), Instant.now().getEpochSecond()),
                (request, current) -> successor(current, request.pod()),
                () -> primary.pod()
                        + " is still the primary; see what the operator is waiting for: kubectl redtier status "
                        + name);
        terminal.out().println(successor + " is now the primary");
        return ExitCode.OK;
    }

    private Shard shard(ClusterSummary cluster) {
        return cluster.shards().stream()
                .filter(one -> Objects.equals(one.number(), shard))
                .findFirst()
                .orElseThrow(() -> new PluginFailure(
                        ExitCode.USAGE,
                        cluster.shards().isEmpty()
                                ? "RedisCluster " + name + " has no Redis nodes yet"
                                : cluster.shards().get(0).number() == null
                                        ? "RedisCluster " + name + " has no shards; omit --shard"
                                        : "RedisCluster " + name + " has shards; set --shard to a number from 0 to "
                                                + (cluster.shards().stream()
                                                                .filter(one -> one.number() != null)
                                                                .count()
                                                        - 1)));
    }

    /** The primary of the same shard, once it is another one. Shards are numbered by their slots, which stay. */
    private Optional<String> successor(JsonNode cluster, String former) {
        return ClusterSummary.of(cluster).shards().stream()
                .filter(one -> Objects.equals(one.number(), shard))
                .flatMap(one -> one.nodes().stream())
                .filter(node -> isPrimary(node) && !node.pod().equals(former))
                .map(Node::pod)
                .findFirst();
    }

    private static boolean isPrimary(Node node) {
        return "Primary".equals(node.role());
    }
}
