package io.redtier.kubectl.command;

import io.redtier.kubectl.explain.ClusterText;
import io.redtier.kubectl.explain.KeyOwner;
import io.redtier.kubectl.explain.PublishedPolicies;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.kube.PluginFailure;
import io.redtier.kubectl.text.SafeText;
import io.redtier.kubectl.text.Style;
import io.redtier.kubectl.text.Tree;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Explains a key in Redis. */
@Command(
        name = "key",
        description = "Shows which cache, lock, queue or limit a Redis key belongs"
                + " to. Exits with 4 if no policy matches the key.")
final class ExplainKeyCommand extends NamespacesCommand {

    @Parameters(paramLabel = "KEY", description = "Full name of the Redis key, such as 'catalog:products:{42}'.")
    private String key;

    @Mixin
    private OutputFormat output;

    @Override
    int run(Kubectl kubectl, Terminal terminal) {
        List<KeyOwner> owners = KeyOwner.of(key, PublishedPolicies.read(kubectl));
        if (owners.isEmpty()) {
            throw new PluginFailure(
                    ExitCode.NOT_FOUND,
                    allNamespaces()
                            ? "no policy matches the key '" + key + "'"
                            : "no policy in namespace " + kubectl.namespace() + " matches the key '" + key
                                    + "'; add -A to search all namespaces");
        }
        output.print(terminal, owners, owner -> tree(owner, terminal.style()));
        return ExitCode.OK;
    }

    private static Tree tree(KeyOwner owner, Style style) {
        List<String> lines = new ArrayList<>();
        if (owner.subject() != null) {
            lines.add("of " + owner.subject());
        }
        if (owner.policy() != null) {
            lines.add("by policy " + owner.policy());
            lines.add("on " + ClusterText.of(owner.redisCluster()));
        }
        lines.add("for " + owner.workload());
        return new Tree(
                style.strong(SafeText.of(owner.what())),
                Tree.leaves(lines.stream().map(SafeText::of).toList()));
    }
}
