package io.redtier.kubectl.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.crds.conditions.PolicyConditions.QueuesNotDeclared;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.crds.policy.QueueStatus;
import io.redtier.crds.policy.WriteBehindStatus;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kind;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.status.StatusReader;
import io.redtier.kubectl.text.Table;
import io.redtier.kubectl.text.Table.Cell;
import io.redtier.runtime.document.values.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows the backlogs in the status of a CachePolicy. */
@Command(name = "status", description = "Shows the jobs of each queue, and pending write-behind changes.")
final class QueueStatusCommand extends ClusterCommand {

    @Parameters(
            index = "0",
            paramLabel = "CACHEPOLICY",
            converter = PolicyArgument.CacheName.class,
            description = "Name of the CachePolicy.")
    private String name;

    @Parameters(index = "1", arity = "0..1", paramLabel = "QUEUE", description = "Name of a queue. Default: all.")
    private String selected;

    @Mixin
    private OutputFormat output;

    record Result(List<QueueStatus> queues, List<WriteBehindStatus> writeBehind) {}

    @Override
    int run(Kubectl kubectl, Terminal terminal) {
        JsonNode policy =
                selected == null ? kubectl.get(Kind.CachePolicy, name) : QueueTarget.get(kubectl, name, selected);
        PolicyStatus status = StatusReader.read(policy, PolicyStatus.class);
        Result result = new Result(
                Stream.ofNullable(status.getQueues())
                        .flatMap(List::stream)
                        .filter(queue -> selected == null || selected.equals(queue.getName()))
                        .toList(),
                selected != null ? List.of() : Objects.requireNonNullElse(status.getWriteBehind(), List.of()));
        output.print(terminal, result, () -> lines(result, Instant.now()));
        if (result.queues().isEmpty() && result.writeBehind().isEmpty()) {
            terminal.say(
                    "the status shows no queue or write-behind cache; see: kubectl redtier explain policy " + name);
        }
        QueuesNotDeclared.TYPE.findIn(status.getConditions()).ifPresent(found -> terminal.say(found.getMessage()));
        Optional<String> outdated = new OperatorCheck(kubectl, terminal).outdated();
        outdated.ifPresent(terminal::say);
        return outdated.isPresent() ? ExitCode.NOT_WELL : ExitCode.OK;
    }

    private static List<String> lines(Result result, Instant now) {
        Table table = new Table();
        row(table, "NAME", "WAITING", "RUNNING", "DELAYED", "DEAD", "OLDEST", "NOTES");
        result.queues()
                .forEach(queue -> row(
                        table,
                        queue.getName(),
                        queue.getWaiting(),
                        queue.getRunning(),
                        queue.getDelayed(),
                        queue.getDead(),
                        age(queue.getOldestDueTime(), now),
                        notes(queue)));
        result.writeBehind()
                .forEach(cache -> row(
                        table,
                        cache.getName(),
                        cache.getPending(),
                        null,
                        null,
                        cache.getDead(),
                        age(cache.getOldestPendingTime(), now),
                        "write-behind" + (Boolean.TRUE.equals(cache.getStale()) ? "; Redis cannot be read" : "")));
        return table.lines();
    }

    /** Adds a row in which null is a dash. */
    static void row(Table table, Object... values) {
        table.row(Arrays.stream(values)
                .map(value -> Cell.of(value == null ? "-" : value.toString()))
                .toArray(Cell[]::new));
    }

    private static String age(String time, Instant now) {
        return time == null
                ? null
                : Durations.format(Duration.ofSeconds(
                        Math.max(0, Duration.between(Instant.parse(time), now).toSeconds())));
    }

    private static String notes(QueueStatus queue) {
        List<String> notes = new ArrayList<>();
        if (Boolean.TRUE.equals(queue.getPaused())) {
            notes.add("paused");
        }
        if (Boolean.TRUE.equals(queue.getThrottled())) {
            notes.add("held back by its rate");
        }
        if (queue.getDeletedDeadLetters() != null) {
            notes.add(queue.getDeletedDeadLetters() + " dead letters deleted");
        }
        if (Boolean.TRUE.equals(queue.getStale())) {
            notes.add("Redis cannot be read");
        }
        return String.join("; ", notes);
    }
}
