package io.redtier.kubectl.command;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Explains policies, and what they do. */
@Command(
        name = "explain",
        description = "Explains a policy, a Redis key, or how sidecars handle a request.",
        subcommands = {ExplainPolicyCommand.class, ExplainKeyCommand.class, ExplainRequestCommand.class})
final class ExplainCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "explain needs a subcommand: policy, key or request");
    }
}
