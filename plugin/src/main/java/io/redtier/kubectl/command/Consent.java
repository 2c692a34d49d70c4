package io.redtier.kubectl.command;

import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.PluginFailure;
import picocli.CommandLine.Option;

/** Asks a person before something happens that others notice. */
final class Consent {

    @Option(
            names = {"-y", "--yes"},
            description = "Skip the confirmation prompt.")
    private boolean given;

    /** Returns if somebody has agreed. */
    void require(Terminal terminal, String question) {
        if (given) {
            return;
        }
        if (!terminal.interactive()) {
            throw new PluginFailure(
                    ExitCode.USAGE,
                    "there is no terminal to ask for confirmation: " + question + " Add --yes to confirm");
        }
        if (!terminal.isConfirmed(question)) {
            throw new PluginFailure(ExitCode.USAGE, "not confirmed; nothing was changed");
        }
    }
}
