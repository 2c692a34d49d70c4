package io.redtier.kubectl.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kind;
import io.redtier.kubectl.kube.Kubectl;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Restarts all pods. */
@Command(
        name = "restart",
        description = "Performs a rolling restart of a RedisCluster. Each primary restarts after a switchover.")
final class RestartCommand extends ClusterCommand {

    /** That of {@code kubectl rollout restart}. */
    private static final String ANNOTATION = "kubectl.kubernetes.io/restartedAt";

    @Parameters(paramLabel = "REDISCLUSTER", description = "Name of the RedisCluster.")
    private String name;

    @Mixin
    private Consent consent;

    @Override
    int run(Kubectl kubectl, Terminal terminal) {
        JsonNode cluster = kubectl.get(Kind.RedisCluster, name);
        consent.require(terminal, "Restart all pods of " + name + ", one at a time?");
        ObjectNode change = JsonNodeFactory.instance.objectNode();
        change.putObject("spec")
                .putObject("podTemplate")
                .putObject("metadata")
                .putObject("annotations")
                .put(ANNOTATION, Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
        if (cluster.path("spec").has("maintenanceWindow")) {
            // It is asked for now, and a closed window would have it wait.
            change.putObject("metadata")
                    .putObject("annotations")
                    .put("redtier.io/maintain", String.valueOf(Instant.now().getEpochSecond()));
        }
        kubectl.run(List.of("patch", Kind.RedisCluster.resource(), name, "--type=merge", "--patch=" + change));
        terminal.out()
                .println("rolling restart of " + name + " requested; check progress with: kubectl redtier status "
                        + name + " -n " + kubectl.namespace());
        OperatorCheck operator = new OperatorCheck(kubectl, terminal);
        return operator.warn(operator.outdated(cluster), ExitCode.OK);
    }
}
