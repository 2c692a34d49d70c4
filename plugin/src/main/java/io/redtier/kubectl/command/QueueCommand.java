package io.redtier.kubectl.command;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Groups the commands for queues. */
@Command(
        name = "queue",
        description = "Shows and operates the queues of a CachePolicy.",
        subcommands = {
            QueueStatusCommand.class,
            DeadLettersCommand.class,
            PayloadCommand.class,
            DeadLetterChangeCommand.Retry.class,
            DeadLetterChangeCommand.Discard.class,
            QueuePauseCommand.Pause.class,
            QueuePauseCommand.Resume.class
        })
final class QueueCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "name one of: " + String.join(", ", spec.subcommands().keySet()));
    }
}
