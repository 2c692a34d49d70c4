package io.redtier.kubectl.command;

import io.redtier.crds.policy.GatewayStatus;
import io.redtier.kubectl.explain.ClusterText;
import io.redtier.kubectl.explain.PolicySummary;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.text.SafeText;
import io.redtier.kubectl.text.Style;
import io.redtier.kubectl.text.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Explains a policy. */
@Command(
        name = "policy",
        description = "Shows the workloads and routes that a policy targets, whether it is in effect, and its"
                + " activity in the last minute. Exits with 3 if the policy is not in effect.")
final class ExplainPolicyCommand extends ClusterCommand {

    @Parameters(
            paramLabel = "POLICY",
            converter = PolicyArgument.AnyKind.class,
            description = "Name of a CachePolicy or RateLimitPolicy. cpol/NAME or rlim/NAME selects one kind.")
    private PolicyArgument argument;

    @Mixin
    private OutputFormat output;

    @Override
    int run(Kubectl kubectl, Terminal terminal) {
        List<PolicySummary> found =
                argument.find(kubectl).stream().map(PolicySummary::of).toList();
        output.print(terminal, found, policy -> tree(policy, terminal.style()));
        OperatorCheck operator = new OperatorCheck(kubectl, terminal);
        return operator.warn(
                operator.outdated(),
                found.stream().allMatch(PolicySummary::isInForce) ? ExitCode.OK : ExitCode.NOT_WELL);
    }

    private static Tree tree(GatewayStatus gateway) {
        return new Tree(
                SafeText.of("at the gateway, which calls " + gateway.getHost() + ":" + gateway.getHttpPort()
                        + " (gRPC: " + gateway.getGrpcPort() + ")"),
                Stream.ofNullable(gateway.getRoutes())
                        .flatMap(List::stream)
                        .map(route -> Tree.leaf(SafeText.of(route.getKind() + "/" + route.getName()
                                + (route.getSectionName() == null ? "" : "/" + route.getSectionName()) + ": "
                                + listed(route.getPaths(), "all paths")
                                + " on " + listed(route.getHosts(), "all hosts"))))
                        .toList());
    }

    private static String listed(List<String> values, String all) {
        return values == null ? all : String.join(", ", values);
    }

    private static Tree tree(PolicySummary policy, Style style) {
        List<Tree> branches = new ArrayList<>();
        policy.workloads().forEach(workload -> branches.add(Tree.leaf("for " + SafeText.of(workload))));
        if (policy.gateway() != null) {
            branches.add(tree(policy.gateway()));
        }
        branches.add(Tree.leaf("on " + SafeText.of(ClusterText.of(policy.redisCluster()))));
        if (policy.instances() != null) {
            branches.add(Tree.leaf("applied by " + SafeText.of(policy.instances()) + " instances"));
        }
        policy.entries()
                .forEach(entry -> branches.add(
                        Tree.leaf(style.strong(SafeText.of(entry.name())) + ": " + SafeText.of(entry.activity()))));
        policy.conditions()
                .forEach(condition -> branches.add(Tree.leaf((condition.good()
                                ? style.good(condition.type())
                                : style.bad(condition.type() + " (" + condition.reason() + ")"))
                        + ": " + SafeText.of(String.valueOf(condition.message())))));
        return new Tree(
                style.strong(SafeText.of(policy.namespace() + "/" + policy.name())) + "  " + policy.kind(), branches);
    }
}
