package io.redtier.kubectl.command;

import io.redtier.compiler.requests.QueueRequest;
import io.redtier.crds.policy.DeadLetterStatus;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.kube.PluginFailure;
import io.redtier.kubectl.text.Table;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists one page of a queue's dead letters. */
@Command(name = "dead", description = "Lists up to 50 dead letters with their errors, the newest first.")
final class DeadLettersCommand extends ClusterCommand {
    private static final int PAGE = 50;
    private static final int MAX_SKIP = 10_000_000;

    @Mixin
    private QueueTarget target;

    @Option(names = "--skip", paramLabel = "NUMBER", description = "Leave out this many of the newest dead letters.")
    private int skip;

    @Mixin
    private Patience patience;

    @Mixin
    private OutputFormat output;

    @Override
    int run(Kubectl kubectl, Terminal terminal) {
        if (skip < 0 || skip > MAX_SKIP) {
            throw new PluginFailure(ExitCode.USAGE, "--skip is " + skip + "; use 0 to " + MAX_SKIP);
        }
        List<DeadLetterStatus> letters = Objects.requireNonNullElse(
                target.ask(kubectl, terminal, patience, QueueRequest.Action.LIST, Integer.toString(skip))
                        .getDeadLetters(),
                List.of());
        output.print(terminal, letters, () -> lines(letters));
        if (letters.stream().anyMatch(letter -> letter.getId() == null)) {
            terminal.say("IDs and errors are omitted, because the policy sets reportTopKeys: false");
        }
        if (letters.size() == PAGE) {
            terminal.say("for older dead letters, add --skip " + (skip + PAGE));
        }
        return ExitCode.OK;
    }

    private static List<String> lines(List<DeadLetterStatus> letters) {
        if (letters.isEmpty()) {
            return List.of("no dead letters");
        }
        Table table = new Table();
        QueueStatusCommand.row(table, "ID", "DIED", "ATTEMPTS", "ERROR");
        letters.forEach(letter -> QueueStatusCommand.row(
                table, letter.getId(), letter.getTime(), letter.getAttempts(), letter.getError()));
        return table.lines();
    }
}
