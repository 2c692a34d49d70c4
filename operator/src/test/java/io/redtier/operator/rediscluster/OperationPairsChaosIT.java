package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.LIMIT;
import static io.redtier.testredis.Waits.eventually;
import static io.redtier.testredis.Waits.throughout;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.crds.backup.BackupPhase;
import io.redtier.crds.backup.RedisBackup;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.maintenance.MaintenanceWindow;
import io.redtier.operator.rediscluster.tls.GivenCertificates;
import io.redtier.testredis.Slow;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Starts two operations together on a RedisCluster with sentinels while a client writes. No confirmed write is lost, both operations
 * finish once the maintenance window is open, and a failover works afterwards. The order of the pairs follows the system property
 * {@code pairs.seed}; {@code pairs.count} limits their number.
 */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
@Slow(minutes = 24)
class OperationPairsChaosIT {

    private static final Logger LOG = Logger.getLogger(OperationPairsChaosIT.class);
    private static final String NAMESPACE = "operation-pairs";
    private static final Duration TWO_OPERATIONS = LIMIT.multipliedBy(2);

    private enum Operation {
        CA_CHANGE,
        TLS_SWITCH,
        PASSWORD_ROTATION,
        BACKUP,
        SCALING,
        ROLLING_UPDATE,
        CLOSED_WINDOW,
        PRIMARY_KILLED
    }

    EmbeddedCluster kubernetes;

    private ClusterUnderTest shop;
    private boolean tls = true;
    private boolean userCertificate;
    private int replicas = 2;
    private int revision;
    private int round;

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    @Test
    void pairsOfOperationsLoseNothingAndKeepFailoverWorking() {
        long seed = Long.getLong("pairs.seed", 1);
        try (ClusterUnderTest created = new ClusterUnderTest(kubernetes, NAMESPACE, spec())) {
            shop = created;
            apply(
                    "v1",
                    "PersistentVolumeClaim",
                    "backups",
                    "{accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}");
            shop.awaitHealthy();
            for (List<Operation> pair : pairs(seed)) {
                round++;
                LOG.infof("Seed %s, pair %s: %s", seed, round, pair);
                assertThatCode(() -> run(pair))
                        .as("seed %s, pair %s: %s", seed, round, pair)
                        .doesNotThrowAnyException();
            }
        }
    }

    private static List<List<Operation>> pairs(long seed) {
        List<List<Operation>> pairs = new ArrayList<>();
        for (Operation first : Operation.values()) {
            Stream.of(Operation.values())
                    .filter(second -> second.compareTo(first) > 0)
                    .forEach(second -> pairs.add(List.of(first, second)));
        }
        Collections.shuffle(pairs, new Random(seed));
        return pairs.stream()
                .limit(Integer.getInteger("pairs.count", pairs.size()))
                .toList();
    }

    private void run(List<Operation> pair) {
        setWindow(true);
        if (pair.contains(Operation.CA_CHANGE) && !tls) {
            start(Operation.TLS_SWITCH).run();
            shop.awaitApplied();
        }
        try (WritingApp writer = WritingApp.startFollowingBinding(shop, true)) {
            writer.awaitProgress();
            boolean closed = pair.contains(Operation.CLOSED_WINDOW);
            setWindow(!closed);
            Set<String> pods = podUids();
            boolean tlsBefore = tls;
            List<Runnable> completions = pair.stream().map(this::start).toList();
            if (closed) {
                // Longer than the time for files.
                throughout(Duration.ofSeconds(20), writer::acknowledged, () -> {
                    assertThat(servesTls()).as("TLS").isEqualTo(tlsBefore);
                    if (!pair.contains(Operation.SCALING)) {
                        assertThat(podUids()).isEqualTo(pods);
                    }
                });
                setWindow(true);
            }
            completions.forEach(Runnable::run);
            shop.awaitApplied();
            start(Operation.PRIMARY_KILLED).run();
            shop.awaitApplied();
            writer.awaitProgress();
            writer.assertNothingLost();
        }
    }

    /** Starts an operation, and returns what waits for its end. */
    private Runnable start(Operation operation) {
        return switch (operation) {
            case CA_CHANGE -> changeCa();
            case TLS_SWITCH -> {
                tls = !tls;
                shop.apply(spec());
                yield () -> awaitThat("the binding follows", () -> servesTls() == tls);
            }
            case PASSWORD_ROTATION -> {
                String before = shop.binding().get("password");
                shop.annotate("redtier.io/rotate-passwords", "round-" + round);
                yield () -> awaitThat(
                        "the password is new",
                        () -> !before.equals(shop.binding().get("password")));
            }
            case BACKUP -> backUp("round-" + round);
            case SCALING -> {
                replicas = replicas == 2 ? 3 : 2;
                shop.apply(spec());
                yield () -> awaitThat(
                        "the replicas are there", () -> shop.pods(Labels.REDIS).size() == replicas + 1);
            }
            case ROLLING_UPDATE -> {
                revision++;
                shop.apply(spec());
                yield () -> awaitThat("all pods are replaced", () -> shop.pods(Labels.REDIS).stream()
                        .allMatch(pod -> String.valueOf(revision)
                                .equals(pod.getMetadata().getAnnotations().get("example.com/revision"))));
            }
            case CLOSED_WINDOW -> shop::awaitApplied;
            case PRIMARY_KILLED -> {
                String killed = shop.status().getCurrentPrimary();
                shop.kill(killed);
                CompletableFuture<Void> replaced = CompletableFuture.runAsync(
                        () -> awaitThat(
                                "a replica replaces " + killed,
                                () -> !killed.equals(shop.status().getLastPrimary())),
                        Thread.ofPlatform().daemon()::start);
                yield replaced::join;
            }
        };
    }

    /** Alternates between the operator's CA and a Secret. */
    private Runnable changeCa() {
        String old = PresentedCertificates.signingCa(shop);
        userCertificate = !userCertificate;
        if (userCertificate) {
            shop.client()
                    .resource(GivenCertificates.of("*." + NAMESPACE + ".svc").secret(NAMESPACE, "company"))
                    .serverSideApply();
        }
        shop.apply(spec());
        return () -> awaitThat(
                "all pods use the new CA",
                () -> !tls
                        || (!old.equals(PresentedCertificates.signingCa(shop))
                                && PresentedCertificates.areAllIssuedBy(shop, PresentedCertificates.signingCa(shop))));
    }

    private Runnable backUp(String name) {
        apply(
                "redtier.io/v1alpha1",
                "RedisBackup",
                name,
                "{clusterRef: {name: shop}, destination: {pvc: {claimName: backups}}}");
        return () -> eventually("the backup succeeds").atMost(TWO_OPERATIONS).untilAsserted(() -> assertThat(
                        shop.client()
                                .resources(RedisBackup.class)
                                .inNamespace(NAMESPACE)
                                .withName(name)
                                .get()
                                .getStatus())
                .hasFieldOrPropertyWithValue("phase", BackupPhase.Succeeded));
    }

    /** The schedule never opens the window while this test runs; the annotation does. */
    private void setWindow(boolean open) {
        shop.annotate(
                MaintenanceWindow.ANNOTATION,
                open ? String.valueOf(Instant.now().getEpochSecond()) : "0");
    }

    private String spec() {
        return """
                mode: Sentinel
                version: "7.0"
                memory: {maxMemory: 64Mi, policy: noeviction}
                sentinel: {downAfter: 5s, failoverTimeout: 5s}
                replicas: %s
                podTemplate: {metadata: {annotations: {example.com/revision: "%s"}}}
                """.formatted(replicas, revision)
                + MaintenanceIT.closed()
                + (!tls ? "" : userCertificate ? "tls: {secretRef: {name: company}}\n" : "tls: {enabled: true}\n");
    }

    private boolean servesTls() {
        return "true".equals(shop.binding().get("tls"));
    }

    private Set<String> podUids() {
        return Stream.of(Labels.REDIS, Labels.SENTINEL)
                .flatMap(component -> shop.pods(component).stream())
                .map(pod -> pod.getMetadata().getUid())
                .collect(Collectors.toSet());
    }

    private void apply(String apiVersion, String kind, String name, String spec) {
        shop.client()
                .resource(
                        "apiVersion: %s\nkind: %s\nmetadata: {name: %s, namespace: %s, labels: {redtier.io/use: allowed}}\nspec: %s\n"
                                .formatted(apiVersion, kind, name, NAMESPACE, spec))
                .serverSideApply();
    }

    private static void awaitThat(String what, Callable<Boolean> condition) {
        eventually(what)
                .atMost(TWO_OPERATIONS)
                .pollInterval(Duration.ofMillis(500))
                .until(condition);
    }
}
