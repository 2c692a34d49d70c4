package io.redtier.kubectl.command;

import io.redtier.kubectl.kube.Kubectl;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** What all commands that ask an API server share. */
abstract class ClusterCommand implements Callable<Integer> {

    @Mixin
    private TargetOptions target;

    @Spec
    private CommandSpec spec;

    @Override
    public final Integer call() {
        // The parent of "backup -n shop list" would take the namespace, and the subcommand would use another one.
        if (!spec.parent().commandLine().getParseResult().matchedArgs().isEmpty()) {
            throw new ParameterException(spec.commandLine(), "put names and options after '" + spec.name() + "'");
        }
        return run(new Kubectl(target.target(allNamespaces())), RedtierCommand.terminal(spec));
    }

    /** {@return the exit code} */
    abstract int run(Kubectl kubectl, Terminal terminal);

    /** Returns the namespace of the command line, or null. */
    String givenNamespace() {
        return target.target(false).namespace();
    }

    /** Whether the option for it is given, where there is one. */
    boolean allNamespaces() {
        return false;
    }
}
