package io.redtier.kubectl.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.kubectl.cli.CliArguments;
import io.redtier.kubectl.cli.CliSession;
import io.redtier.kubectl.cli.CliSession.Input;
import io.redtier.kubectl.cli.CliTarget;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kind;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.kube.PluginFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs the server's own client. */
@Command(
        name = CliCommand.NAME,
        customSynopsis = "kubectl redtier cli REDISCLUSTER [OPTIONS] [-- COMMAND...]",
        description = "Runs redis-cli as the administrator, on the primary unless you choose a pod. Requires the"
                + " permission to create pods/exec.")
final class CliCommand extends ClusterCommand {
    static final String NAME = "cli";

    @Parameters(index = "0", paramLabel = "REDISCLUSTER", description = "Name of the RedisCluster.")
    private String name;

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "COMMAND",
            description = "Options of redis-cli, and a Redis command. Default: an interactive session.")
    private List<String> command = new ArrayList<>();

    @Option(names = "--pod", paramLabel = "POD", description = "Connect to this Redis pod or sentinel pod.")
    private String pod;

    @Option(names = "--shard", paramLabel = "NUMBER", description = "Connect to the primary of this shard.")
    private Integer shard;

    @Option(names = "--sentinel", description = "Connect to a sentinel.")
    private boolean sentinel;

    @Option(
            names = "--connect-timeout",
            paramLabel = "TIME",
            defaultValue = "30s",
            converter = TargetOptions.Time.class,
            description =
                    "How long to wait until Redis responds. COMMAND has no time limit. Default: ${DEFAULT-VALUE}.")
    private Duration connectTimeout;

    @Override
    int run(Kubectl kubectl, Terminal terminal) {
        if (Stream.of(pod != null, shard != null, sentinel)
                        .filter(given -> given)
                        .count()
                > 1) {
            throw new PluginFailure(
                    ExitCode.USAGE, "--pod, --shard and --sentinel exclude each other; use one of them");
        }
        JsonNode cluster = kubectl.get(Kind.RedisCluster, name);
        CliTarget target = target(kubectl, cluster);
        List<String> arguments = new ArrayList<>(command);
        if (CliTarget.isSharded(cluster)) {
            arguments.add(0, "-c");
            if (pod == null && shard == null && terminal.interactive()) {
                terminal.say(
                        "note: commands without a key reach only " + target.pod() + "; choose a shard with --shard");
            }
        }
        return new CliSession(target, arguments, input(terminal), connectTimeout).run(kubectl);
    }

    private CliTarget target(Kubectl kubectl, JsonNode cluster) {
        if (pod == null && !sentinel) {
            return CliTarget.primary(cluster, shard);
        }
        List<JsonNode> pods =
                kubectl.list("pods", "--selector=redtier.io/component in (redis,sentinel),redtier.io/cluster=" + name);
        return sentinel ? CliTarget.sentinel(cluster, pods) : CliTarget.named(cluster, pods, pod);
    }

    /** Options such as -x read the input. A plain command leaves it to the caller, which may be a shell loop. */
    private Input input(Terminal terminal) {
        if (terminal.isOnAllStreams()) {
            return Input.TERMINAL;
        }
        return CliArguments.mayReadInput(command) ? Input.STREAM : Input.NONE;
    }
}
