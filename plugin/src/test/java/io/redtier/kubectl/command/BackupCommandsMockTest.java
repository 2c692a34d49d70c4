package io.redtier.kubectl.command;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.backup.RedisBackup;
import io.redtier.kubectl.command.Program.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The test plays the operator. */
class BackupCommandsMockTest extends CommandFixture {
    private static final String SUCCEEDED = "phase: Succeeded, keys: 7, size: 1.5 KiB, path: default/shop/one,"
            + " destination: {s3: {bucket: vault, prefix: redis}}";

    @AfterEach
    void deleteBackups() {
        client().resources(RedisBackup.class).inNamespace("default").delete();
    }

    @Test
    void waitsForTheVerification() {
        CompletableFuture<Result> command = kubectl.start("backup", "shop", "--pvc=backups", "--timeout=2m");
        RedisBackup backup = awaitBackup();
        String name = backup.getMetadata().getName();
        assertThat(name).matches("shop-\\d{8}-\\d{6}");
        assertThat(backup.getSpec().getDestination().getPvc().getClaimName()).isEqualTo("backups");

        reportStatus(backup, SUCCEEDED);

        assertThat(command.join())
                .extracting(Result::exitCode, Result::out)
                .containsExactly(0, name + " is verified: 7 keys, 1.5 KiB, in s3://vault/redis/default/shop/one\n");
        assertFails(kubectl.run("backup", "shop", "--pvc=backups", "--name", name), 2, "already exists");
    }

    @Test
    void reportsAFailureAndAMissingClaim() {
        for (List<String> end :
                List.of(List.of("Failed", "BackupFailed"), List.of("Pending", "PersistentVolumeClaimMissing"))) {
            CompletableFuture<Result> command =
                    kubectl.start("backup", "shop", "--pvc=a", "--name=one", "--timeout=2m");
            reportStatus(awaitBackup(), """
                    phase: %s, conditions: [{type: Verified, status: "False", reason: %s, message: the cause,
                      lastTransitionTime: "2026-01-01T00:00:00Z"}]""".formatted(end.get(0), end.get(1)));

            assertFails(command.join(), 3, "the cause");
            assertFails(kubectl.run("backup", "manifest", "one"), 3, "is not verified");
            deleteBackups();
        }
    }

    @Test
    void showsTheProgressAndLeavesTheBackupAfterATimeout() {
        Result result = kubectl.run("backup", "shop", "--pvc=backups", "--timeout=1ms");

        assertFails(result, 5, "Pending: waiting for the operator");
        reportStatus(awaitBackup(), "phase: Running, progress: 2 of 6 snapshots stored");
        assertThat(kubectl.run("backup", "list", "-o", "json").out()).contains("2 of 6 snapshots stored");
    }

    @Test
    void rejectsBadInput() {
        assertFails(kubectl.run("backup", "shop"), 2, "add --pvc");
        assertFails(kubectl.run("backup", "shop", "--name=A b"), 2, "--name 'A b' is invalid");
        assertFails(kubectl.run("backup", "-n", "other", "list"), 2, "after 'list'");
        assertFails(kubectl.run("backup", "list", "shops"), 4, "did you mean 'shop'");
        assertFails(
                kubectl.runAlone("backup", "--kubeconfig=" + server.kubeconfig(), "--request-timeout=2m", "--", "list"),
                4,
                "no RedisCluster 'list'");
    }

    @Test
    void listsTheNewestFirstAndIncludesDeletedSources() {
        reportStatus(
                create("a", "gone", ""),
                SUCCEEDED + ", startedAt: '" + Instant.now().minus(Duration.ofHours(26)) + "'");
        create("b", "shop", "");

        assertThat(kubectl.run("backup", "list").out())
                .matches(
                        "NAME .*\nb +shop +Pending .*\na +gone +Succeeded +26h +1.5 KiB +7 +s3://vault/redis/default/shop/one\n");
        assertThat(kubectl.run("backup", "list", "gone", "-A").out()).matches("NAMESPACE .*\ndefault +a .*\n");
    }

    @Test
    void printsAValidManifestFromTheRecordedSettings() {
        reportStatus(create("one", "gone", """
                redtier.io/source-spec: '{"mode": "Standalone", "version": "8.0", "memory": {"maxMemory": "1Gi"},
                  "tls": {}, "config": {"activedefrag": "no"}}'"""), SUCCEEDED);

        Result result = kubectl.run("backup", "manifest", "one");

        assertThat(result.err()).isEmpty();
        assertThat(result.out())
                .contains("name: \"gone-restored\"", "backup: \"one\"", "tls: {}", "activedefrag: \"no\"");
        client().resource(result.out()).create();
    }

    @Test
    void aBackupOfAnEarlierVersionNeedsItsSource() {
        reportStatus(create("one", "shop", ""), SUCCEEDED);
        reportStatus(create("two", "gone", ""), SUCCEEDED);

        Result result = kubectl.run("backup", "manifest", "one", "--name=shop");

        assertThat(result.out()).contains("mode: \"Sentinel\"").doesNotContain("status", "uid");
        assertThat(result.err()).contains("current settings of shop", "RedisCluster shop exists");
        assertFails(kubectl.run("backup", "manifest", "two"), 4, "restoreFrom: {backup: two}");
    }

    private static void assertFails(Result result, int exitCode, String message) {
        assertThat(result.err()).contains(message);
        assertThat(result).extracting(Result::exitCode, Result::out).containsExactly(exitCode, "");
    }

    private static RedisBackup create(String name, String cluster, String annotations) {
        return client().resource(read("""
                apiVersion: redtier.io/v1alpha1
                kind: RedisBackup
                metadata: {name: %s, namespace: default, annotations: {%s}}
                spec: {clusterRef: {name: %s}}
                """.formatted(name, annotations, cluster), RedisBackup.class))
                .create();
    }

    private static RedisBackup awaitBackup() {
        return eventually()
                .until(
                        () -> client().resources(RedisBackup.class)
                                .inNamespace("default")
                                .list()
                                .getItems(),
                        items -> !items.isEmpty())
                .get(0);
    }

    private static void reportStatus(RedisBackup backup, String fields) {
        backup.setStatus(read("status: {" + fields + "}", RedisBackup.class).getStatus());
        client().resource(backup).updateStatus();
    }
}
