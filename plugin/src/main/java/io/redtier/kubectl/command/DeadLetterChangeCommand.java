package io.redtier.kubectl.command;

import io.redtier.compiler.requests.QueueRequest.Action;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.kube.PluginFailure;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Retries or discards dead letters. */
abstract class DeadLetterChangeCommand extends ClusterCommand {
    private static final int MAX_ID = 256;

    private final Action action;
    private final Action actionForAll;
    private final String done;

    @Mixin
    private QueueTarget target;

    @Parameters(index = "2..*", arity = "0..*", paramLabel = "ID", description = "IDs of the jobs.")
    private List<String> ids = new ArrayList<>();

    @Option(names = "--all", description = "Select all jobs that became dead letters before this command.")
    private boolean all;

    @Mixin
    private Consent consent;

    @Mixin
    private Patience patience;

    DeadLetterChangeCommand(Action action, Action actionForAll, String done) {
        this.action = action;
        this.actionForAll = actionForAll;
        this.done = done;
    }

    @Command(name = "retry", description = "Runs dead letters again, from their first attempt.")
    static final class Retry extends DeadLetterChangeCommand {
        Retry() {
            super(Action.RETRY, Action.RETRY_ALL, "retried");
        }
    }

    @Command(name = "discard", description = "Deletes dead letters, with their payloads.")
    static final class Discard extends DeadLetterChangeCommand {
        Discard() {
            super(Action.DISCARD, Action.DISCARD_ALL, "discarded");
        }
    }

    @Override
    int run(Kubectl kubectl, Terminal terminal) {
        if (all != ids.isEmpty() || ids.stream().anyMatch(id -> id.isEmpty() || id.length() > MAX_ID)) {
            throw new PluginFailure(
                    ExitCode.USAGE, "pass either the ID of a job, which has 1 to " + MAX_ID + " characters, or --all");
        }
        String namespace = Kubectl.namespace(target.get(kubectl));
        consent.require(
                terminal,
                "Do you want to " + action.text()
                        + (all
                                ? " all dead letters"
                                : " the dead letter" + (ids.size() == 1 ? " " : "s ") + String.join(", ", ids))
                        + " of the queue " + target.queue + "?");
        long count =
                all ? target.ask(kubectl, terminal, patience, actionForAll, "").getProcessed() : 0;
        List<String> unknown = new ArrayList<>();
        for (String id : ids.stream().distinct().toList()) {
            if (target.ask(kubectl, terminal, patience, action, id).getProcessed() == 0) {
                unknown.add(id);
            } else {
                count++;
            }
        }
        if (all || count > 0) {
            terminal.out().println(done + " " + count + (count == 1 ? " dead letter" : " dead letters"));
        }
        if (!unknown.isEmpty()) {
            throw new PluginFailure(
                    ExitCode.NOT_FOUND,
                    "the queue " + target.queue + " had no dead letter '" + String.join("', '", unknown)
                            + "' at the time of the request; list them with: kubectl redtier queue dead "
                            + target.policy + " " + target.queue + " -n " + namespace);
        }
        return ExitCode.OK;
    }
}
