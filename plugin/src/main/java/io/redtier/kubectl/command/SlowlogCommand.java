package io.redtier.kubectl.command;

import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kind;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.kube.PluginFailure;
import io.redtier.kubectl.slowlog.SlowCommand;
import io.redtier.kubectl.text.Table;
import io.redtier.kubectl.text.Table.Cell;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows slow commands. */
@Command(
        name = "slowlog",
        description = "Shows the slow log of all Redis nodes, newest first."
                + " Requires the permission to create pods/exec.")
final class SlowlogCommand extends ClusterCommand {

    private static final int AT_ONCE = 8;
    private static final double MICROS_PER_MILLI = 1000;

    @Parameters(paramLabel = "REDISCLUSTER", description = "Name of the RedisCluster.")
    private String name;

    @Option(
            names = "--last",
            paramLabel = "NUMBER",
            defaultValue = "20",
            description = "Number of entries to show. Default: ${DEFAULT-VALUE}.")
    private int last;

    @Mixin
    private OutputFormat output;

    @Override
    int run(Kubectl kubectl, Terminal terminal) {
        if (last < 1) {
            throw new PluginFailure(ExitCode.USAGE, "--last " + last + " is out of range; use 1 or more");
        }
        kubectl.get(Kind.RedisCluster, name);
        List<String> pods =
                kubectl.list("pods", "--selector=redtier.io/component=redis,redtier.io/cluster=" + name).stream()
                        .map(Kubectl::name)
                        .toList();
        ConcurrentLinkedQueue<String> failures = new ConcurrentLinkedQueue<>();
        List<SlowCommand> commands = ask(kubectl, pods, failures).stream()
                .sorted(Comparator.comparing(SlowCommand::time).reversed())
                .limit(last)
                .toList();
        failures.forEach(failure -> terminal.say("error: " + failure));
        if (commands.isEmpty() && failures.isEmpty()) {
            terminal.say("no command took longer than slowlog-log-slower-than");
        }
        output.print(terminal, commands, () -> lines(commands));
        return failures.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }

    /** The nodes one by one would take long; one that fails keeps the others from nothing. */
    private List<SlowCommand> ask(Kubectl kubectl, List<String> pods, ConcurrentLinkedQueue<String> failures) {
        ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
        try {
            List<CompletableFuture<List<SlowCommand>>> answers = pods.stream()
                    .map(pod -> CompletableFuture.supplyAsync(() -> ask(kubectl, pod), threads)
                            .exceptionally(failure -> {
                                failures.add((failure instanceof CompletionException ? failure.getCause() : failure)
                                        .getMessage());
                                return List.of();
                            }))
                    .toList();
            return answers.stream().flatMap(answer -> answer.join().stream()).toList();
        } finally {
            threads.shutdownNow();
        }
    }

    /** By the scripts of the pod, which know its password and whether it speaks TLS. */
    private List<SlowCommand> ask(Kubectl kubectl, String pod) {
        String answer = kubectl.run(List.of(
                "exec",
                pod,
                "--container=redis",
                "--",
                "sh",
                "-c",
                ". /etc/redtier/config/common.sh; admin --json SLOWLOG GET " + last));
        try {
            return SlowCommand.parse(pod, answer);
        } catch (IllegalArgumentException e) {
            throw new PluginFailure(
                    ExitCode.FAILED,
                    pod + ": " + (e.getMessage().isEmpty() ? "Redis does not respond" : e.getMessage()));
        }
    }

    private static List<String> lines(List<SlowCommand> commands) {
        Table table = new Table();
        commands.forEach(command -> table.row(
                Cell.of(command.time()),
                Cell.of(String.format(Locale.ROOT, "%.1f ms", command.micros() / MICROS_PER_MILLI)),
                Cell.of(command.pod()),
                Cell.of(command.client()),
                Cell.of(String.join(" ", command.command()))));
        return table.lines();
    }
}
