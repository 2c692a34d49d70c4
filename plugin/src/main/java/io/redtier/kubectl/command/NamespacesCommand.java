package io.redtier.kubectl.command;

import picocli.CommandLine.Option;

/** A command that can look at all namespaces. */
abstract class NamespacesCommand extends ClusterCommand {

    @Option(
            names = {"-A", "--all-namespaces"},
            description = "Search all namespaces.")
    private boolean all;

    @Override
    final boolean allNamespaces() {
        return all;
    }
}
