package io.redtier.operator.rediscluster.status;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.ApprovalSentence;
import io.redtier.crds.rediscluster.PendingApproval;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.devcluster.apiserver.ApiServer;
import io.redtier.devcluster.apiserver.ApiServerConfig;
import io.redtier.operator.chart.Shell;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.plan.ApprovalKind;
import io.redtier.operator.rediscluster.rollout.PodStartFailure;
import io.redtier.operator.rediscluster.rollout.RollingSet.RollingPod;
import io.redtier.operator.rediscluster.rollout.StartFailures;
import io.redtier.testredis.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Connects the operator's status to the packaged kubectl plugin, through an API server with the real CRD. */
public final class PluginApprovals implements AutoCloseable {

    private static final Path PLUGIN = Path.of("../plugin/target/kubectl-redtier.jar");

    private final ApiServer server;
    private final Path output;

    /** The exit code and the output of the plugin, and whether the step is taken. */
    record Result(int exitCode, String output, boolean proceeds) {}

    public PluginApprovals(Path directory) throws IOException {
        Programs.assumeInstalled(Shell.tools().isPresent(), "no kubectl; ./redtier test provides it");
        Path own = Files.createTempDirectory(directory, "api");
        output = own.resolve("plugin.log");
        server = ApiServer.start(ApiServerConfig.in(own));
        server.client()
                .resource(Files.readString(Path.of("../crds/redisclusters.redtier.io-v1.yml")))
                .create();
        server.client().resource("""
                apiVersion: redtier.io/v1alpha1
                kind: RedisCluster
                metadata: {name: shop, namespace: default}
                spec: {mode: Sentinel, version: "7.2", replicas: 1, memory: {maxMemory: 64Mi}}
                """).create();
    }

    /** Approves what a start script has logged before its container exited. The caller restarts the container. */
    public static void approveScript(Path directory, ApprovalKind kind, RedisCluster cluster, String pod, String log)
            throws IOException {
        Optional<PodStartFailure> failure = StartFailures.afterExit(log);
        ClusterState state = ApprovalCase.state(
                ApprovalCase.healthy(),
                Optional.empty(),
                ApprovalCase.rollout(new RollingPod(pod, "1", true, false, false, ApprovalCase.START, failure, false)));
        RedisCluster copy = Serialization.clone(cluster);
        try (PluginApprovals plugin = new PluginApprovals(directory)) {
            plugin.approve(kind, new ApprovalCase(copy, () -> new ApprovalCase.Outcome(state, List.of(), false)));
        }
        cluster.getMetadata().setAnnotations(copy.getMetadata().getAnnotations());
    }

    /** Approves the first request of this kind with the plugin, and returns whether its step is then taken. */
    public boolean approve(ApprovalKind kind, ApprovalCase situation) throws IOException {
        assertThat(reconcile(situation).proceeds()).as("without an approval").isFalse();
        RedisClusterStatus status = stored().get().getStatus();
        assertThat(status.getPendingApprovals())
                .extracting(PendingApproval::getKind)
                .contains(kind.name());
        PendingApproval request = status.getPendingApprovals().stream()
                .filter(entry -> entry.getKind().equals(kind.name()))
                .findFirst()
                .orElseThrow();
        assertThat(status.getConditions())
                .as("the sentence in the message")
                .flatMap(condition -> ApprovalSentence.findIn(condition.getMessage()))
                .contains(new ApprovalSentence(request.getId(), request.getAllows()));

        Result result = run(request.getId(), situation);

        assertThat(result.output()).startsWith("approved;");
        assertThat(result.exitCode()).isZero();
        return result.proceeds();
    }

    /** Runs {@code kubectl redtier approve}, and reconciles once it has set the annotation. */
    Result run(String id, ApprovalCase situation) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        PLUGIN.toString(),
                        "io.redtier.kubectl.Main",
                        "approve",
                        "shop",
                        id,
                        "--yes",
                        "--request-timeout=2m",
                        "--kubeconfig=" + server.kubeconfig())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment()
                .put("KUBECTL", Shell.tools().orElseThrow().resolve("kubectl").toString());
        builder.environment().remove("JAVA_TOOL_OPTIONS");
        annotate("");
        Process plugin = builder.start();
        try {
            eventually("the plugin sets the annotation")
                    .until(() -> !plugin.isAlive()
                            || !ClusterSpec.approved(stored().get()).isEmpty());
            situation
                    .cluster()
                    .getMetadata()
                    .setAnnotations(stored().get().getMetadata().getAnnotations());
            boolean proceeds = reconcile(situation).proceeds();
            eventually("the plugin exits").until(() -> !plugin.isAlive());
            return new Result(plugin.exitValue(), Files.readString(output), proceeds);
        } finally {
            plugin.destroyForcibly();
        }
    }

    ApprovalCase.Outcome reconcile(ApprovalCase situation) {
        ApprovalCase.Outcome outcome = situation.reconcile().get();
        RedisCluster current = stored().get();
        current.setStatus(
                ApprovalCase.report(situation.cluster(), outcome.state(), outcome.conditions(), ApprovalCase.START));
        current.getStatus().setOperatorLease("none");
        server.client().resource(current).updateStatus();
        return outcome;
    }

    private void annotate(String id) {
        RedisCluster current = stored().get();
        current.getMetadata().setAnnotations(Map.of(ClusterSpec.APPROVE, id));
        server.client().resource(current).update();
    }

    private Resource<RedisCluster> stored() {
        return server.client()
                .resources(RedisCluster.class)
                .inNamespace("default")
                .withName("shop");
    }

    @Override
    public void close() {
        server.close();
    }
}
