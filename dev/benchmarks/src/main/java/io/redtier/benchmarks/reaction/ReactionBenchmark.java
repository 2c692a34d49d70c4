package io.redtier.benchmarks.reaction;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.redtier.benchmarks.figures.Figures;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./redtier bench reaction}: how soon the operator reacts, and what processor time that takes. */
@Command(name = "reaction-benchmark")
public final class ReactionBenchmark implements Callable<Integer> {
    @Option(names = "--kubeconfig", required = true)
    private Path kubeconfig;

    /** The embedded cluster's process, in which the operator is a pod. */
    @Option(names = "--pid", required = true)
    private long pid;

    @Mixin
    private Figures figures;

    public static void main(String[] arguments) {
        Figures.main(new ReactionBenchmark(), arguments);
    }

    @Override
    public Integer call() throws Exception {
        Reactions reactions = new Reactions(figures, OperatorWork.of(pid));
        Config config = Config.fromKubeconfig(kubeconfig.toFile());
        try (KubernetesClient client =
                new KubernetesClientBuilder().withConfig(config).build()) {
            new AdmissionReaction(client).measure(reactions);
            new FailoverReaction(client).measure(reactions);
            new ChangeReaction(client).measure(reactions);
        }
        figures.write();
        return 0;
    }
}
