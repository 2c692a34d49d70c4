package io.redtier.kubectl;

import io.redtier.kubectl.command.RedtierCommand;
import io.redtier.kubectl.command.Terminal;

/** Runs the common commands in one JVM, which records their classes for a faster start. */
public final class Rehearsal {

    private Rehearsal() {}

    /** @param arguments a file with valid manifests */
    public static void main(String[] arguments) {
        Terminal terminal = Terminal.ofThisProcess();
        int exitCode = Math.max(
                RedtierCommand.run(terminal, "status"), RedtierCommand.run(terminal, "check", "-f", arguments[0]));
        terminal.out().flush();
        System.exit(exitCode);
    }
}
