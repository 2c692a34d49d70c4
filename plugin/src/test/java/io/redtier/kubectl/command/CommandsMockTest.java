package io.redtier.kubectl.command;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.kubectl.command.Program.Result;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands for RedisClusters. The test plays the operator. */
class CommandsMockTest extends CommandFixture {

    @Test
    void statusIsATreeOrJsonAndItsExitCodeTellsHowItIs() throws IOException {
        Result tree = kubectl.run("status");
        assertThat(tree.err()).isEmpty();
        assertThat(tree.out()).startsWith("default/shop  Sentinel  Ready\n├─ shop-0  Primary  ready\n");
        assertThat(tree.exitCode()).isZero();

        assertThat(new ObjectMapper()
                        .readTree(kubectl.run("status", "shop", "-o", "json").out())
                        .at("/0/shards/0/nodes/1/role")
                        .asText())
                .isEqualTo("Replica");
        assertThat(kubectl.run("status", "-A", "-o", "yaml").out()).contains("phase: \"Ready\"");

        report(SHOP.replace("\"True\"", "\"False\"").replace("Serving", "NoPrimary"), RedisCluster.class);
        assertThat(kubectl.run("status").exitCode()).isEqualTo(3);
    }

    @Test
    void aWrongNameOrNamespaceIsToldApartFromNothing() {
        assertThat(kubectl.run("status", "shpo"))
                .isEqualTo(new Result(
                        4, "", "error: there is no RedisCluster 'shpo' in namespace default; did you mean 'shop'?\n"));
        assertThat(kubectl.run("status", "-n", "defualt"))
                .isEqualTo(new Result(4, "", "error: there is no namespace 'defualt'\n"));
        assertThat(kubectl.run("failover", "shop", "-n", "defualt", "--yes").err())
                .isEqualTo("error: there is no namespace 'defualt'\n");
        assertThat(kubectl.run("status", "-n", "kube-system"))
                .isEqualTo(new Result(
                        0, "", "there is no RedisCluster in namespace kube-system; add -A to search all namespaces\n"));
    }

    @Test
    void aFailoverIsAskedForAndAwaited() throws InterruptedException {
        Thread operator = new Thread(() -> {
            eventually().until(() -> annotation("redtier.io/failover") != null);
            report(
                    SHOP.replace("Primary", "Other")
                            .replace("Replica", "Primary")
                            .replace("Other", "Replica"),
                    RedisCluster.class);
        });
        operator.start();

        Result result = kubectl.answering("y").run("failover", "shop", "--timeout=3m");

        operator.join();
        assertThat(result)
                .isEqualTo(new Result(
                        0, "shop-1 is now the primary\n", "Promote a replica to replace the primary shop-0? [y/N] "));
        assertThat(annotation("redtier.io/failover")).matches("shop-0/[0-9]{10}");
    }

    @Test
    void nothingHappensWithoutConsent() {
        assertThat(kubectl.run("failover", "shop").err()).contains("Add --yes to confirm");
        assertThat(kubectl.answering("").run("restart", "shop").exitCode()).isEqualTo(2);
        assertThat(annotation("redtier.io/failover")).isNull();
        assertThat(cluster().getSpec().getPodTemplate()).isNull();
    }

    @Test
    void aFailoverThatNobodyMakesEndsInTime() {
        Result result = kubectl.run("failover", "shop", "--yes", "--timeout", "1s");

        assertThat(result.err())
                .startsWith("error: shop-0 is still the primary")
                .hasLineCount(1);
        assertThat(result.exitCode()).isEqualTo(5);
    }

    @Test
    void aRestartIsAChangeOfThePodTemplate() {
        assertThat(kubectl.run("restart", "shop", "-y"))
                .extracting(Result::exitCode, Result::err)
                .containsExactly(0, "");
        assertThat(cluster().getSpec().getPodTemplate().getMetadata().getAnnotations())
                .containsKey("kubectl.kubernetes.io/restartedAt");
    }

    @Test
    void onlyWhatWaitsCanBeApproved() {
        report(SHOP + """
                - type: Degraded
                  status: "True"
                  reason: DataAtRisk
                  lastTransitionTime: "2026-01-01T00:00:00Z"
                  message: "shop-1 has keys. To erase it: kubectl annotate rdc shop -n default --overwrite redtier.io/approve=0a1b2c3d4e"
              pendingApprovals:
              - {id: 0a1b2c3d4e, reason: DataAtRisk, allows: erase it}
            """, RedisCluster.class);

        assertThat(kubectl.run("approve", "shop").out()).isEqualTo("0a1b2c3d4e  erase it\n");
        assertThat(kubectl.run("approve", "shop", "ffff", "--yes").exitCode()).isEqualTo(4);
        assertThat(annotation("redtier.io/approve")).isNull();
        assertThat(kubectl.run("approve", "shop", "0a1b2c3d4e", "--yes", "--timeout=1s"))
                .isEqualTo(
                        new Result(
                                5,
                                "",
                                "error: the annotation is set, but the operator has not accepted the approval yet; see: kubectl redtier status shop -n default\n"));
        assertThat(annotation("redtier.io/approve")).isEqualTo("0a1b2c3d4e");
    }

    @ParameterizedTest
    @CsvSource({"acceptedApproval: evict-1, 0", "pendingApprovals: [], 4", "pendingApprovals: [{id: evict-2}], 4"})
    void anApprovalSucceedsOnlyIfTheOperatorAcceptsIt(String next, int exitCode) {
        report(SHOP + "  pendingApprovals: [{id: evict-1, reason: TooLarge, allows: evict}]\n", RedisCluster.class);

        CompletableFuture<Result> result = kubectl.start("approve", "shop", "evict-1", "--yes");
        eventually().until(() -> result.isDone() || annotation("redtier.io/approve") != null);
        report(SHOP + "  " + next + "\n", RedisCluster.class);

        assertThat(result.join().exitCode()).isEqualTo(exitCode);
        assertThat(annotation("redtier.io/approve")).isEqualTo("evict-1");
    }

    @Test
    void repeatingAnAcceptedApprovalSucceeds() {
        report(SHOP + "  acceptedApproval: evict-1\n", RedisCluster.class);

        assertThat(kubectl.run("approve", "shop", "evict-1", "--yes"))
                .isEqualTo(new Result(
                        0, "already approved; check progress with: kubectl redtier status shop -n default\n", ""));
        assertThat(annotation("redtier.io/approve")).isNull();
    }

    @Test
    void showsAnApprovalThatNoConditionMentions() {
        report(SHOP + """
              pendingApprovals:
              - {id: evict-1, reason: TooLarge, allows: restore anyway, discards: some keys}
            """, RedisCluster.class);

        assertThat(kubectl.run("approve", "shop").out()).isEqualTo("evict-1  restore anyway (discards some keys)\n");
        assertThat(kubectl.run("status", "shop").out())
                .contains("waits for you (TooLarge)", "kubectl redtier approve shop evict-1");
    }

    @Test
    void tabCompletesCommandsAndNames() {
        assertThat(kubectl.runAlone("__complete", "--", "fail").out()).isEqualTo("failover\n:4\n");
        assertThat(kubectl.runAlone(
                                "__complete",
                                "--",
                                "status",
                                "--kubeconfig",
                                server.kubeconfig().toString(),
                                "sh")
                        .out())
                .isEqualTo("shop\n:4\n");
    }

    private static String annotation(String name) {
        return cluster().getMetadata().getAnnotations().get(name);
    }

    private static RedisCluster cluster() {
        return client().resource(read(SHOP, RedisCluster.class)).get();
    }
}
