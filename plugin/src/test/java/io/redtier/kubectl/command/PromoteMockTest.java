package io.redtier.kubectl.command;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.Promotion;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.kubectl.command.Program.Result;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The command promote. The test plays the operator. */
class PromoteMockTest extends CommandFixture {

    private static final String COPY = """
        apiVersion: redtier.io/v1alpha1
        kind: RedisCluster
        metadata: {name: copy, namespace: default}
        spec: {mode: Standalone, version: "7.2", memory: {maxMemory: 64Mi}, source: {externalRedis: old}}
        status:
          source: {phase: Following, copiedAt: "2027-01-01T00:00:00Z", lastInSyncAt: "2027-01-02T03:04:05Z"}
        """;

    private static final String CONDITION = """
          conditions:
            - {type: Promoted, status: "STATUS", reason: REASON, message: MESSAGE, observedGeneration: GENERATION,
               lastTransitionTime: "2027-01-01T00:00:00Z"}
        """;

    @Test
    void requestsThePromotionAfterConfirmationAndReportsItsOutcome() {
        client().resource(read(COPY, RedisCluster.class)).create();
        assertThat(kubectl.run("promote", "shop", "--yes").err()).contains("follows no source");
        assertThat(kubectl.run("promote", "copy", "--force", "--cancel").exitCode())
                .isEqualTo(2);
        assertThat(kubectl.run("promote", "copy", "--yes").err()).contains("the first copy is not complete");
        report(COPY, RedisCluster.class);

        assertThat(kubectl.answering("n").run("promote", "copy", "--force").err())
                .contains("is still reachable", "after 2027-01-02T03:04:05Z may be lost", "nothing was changed");
        assertThat(copy().getSpec().getSource().getPromote()).isNull();

        String diverged = CONDITION
                .replace("Promoted", "CopyIntact")
                .replace("STATUS", "False")
                .replace("REASON", "CopyDiverged")
                .replace("MESSAGE", "the copy lacks writes. Recreate it")
                .replace("GENERATION", "1");
        report(COPY + diverged, RedisCluster.class);
        assertThat(kubectl.answering("n").run("promote", "copy", "--force").err())
                .contains("may be lost. Also, the copy lacks writes. Promote copy anyway?");
        assertThat(kubectl.run("status", "copy").out()).contains("waits for you (CopyDiverged)");

        CompletableFuture<Void> denied = answer(Promotion.StopWrites, COPY, "False", "FenceDenied", "grant CONFIG");
        Result failed = kubectl.answering("y").run("promote", "copy");
        denied.join();
        assertThat(failed.err())
                .contains("Stop all writes on ExternalRedis old permanently", "error: grant CONFIG", "copy --cancel");
        assertThat(failed.exitCode()).isEqualTo(3);

        assertThat(kubectl.run("promote", "copy", "--cancel", "--timeout=1ms").exitCode())
                .isEqualTo(5);
        assertThat(copy().getSpec().getSource().getPromote()).isNull();

        // The condition of the earlier request must not end this one.
        String promoted = COPY.replace("phase: Following", "phase: Promoted, promotedAt: today");
        CompletableFuture<Void> done = answer(Promotion.WritesStopped, promoted, "True", "CutOverComplete", "complete");
        assertThat(kubectl.run("promote", "copy", "--writes-stopped", "--yes"))
                .extracting(Result::exitCode, Result::out)
                .containsExactly(0, "copy: complete\n");
        done.join();
        assertThat(kubectl.run("promote", "copy", "--cancel").err()).contains("cannot be undone");
    }

    private static CompletableFuture<Void> answer(
            Promotion request, String cluster, String status, String reason, String message) {
        return CompletableFuture.runAsync(
                () -> {
                    eventually().until(() -> copy().getSpec().getSource().getPromote(), seen -> seen == request);
                    String generation = copy().getMetadata().getGeneration().toString();
                    report(
                            cluster
                                    + CONDITION
                                            .replace("STATUS", status)
                                            .replace("REASON", reason)
                                            .replace("MESSAGE", message)
                                            .replace("GENERATION", generation),
                            RedisCluster.class);
                },
                task -> new Thread(task).start());
    }

    private static RedisCluster copy() {
        return client().resource(read(COPY, RedisCluster.class)).get();
    }
}
