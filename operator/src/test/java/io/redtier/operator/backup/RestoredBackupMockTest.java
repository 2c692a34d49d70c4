package io.redtier.operator.backup;

import static io.redtier.testredis.Waits.LIMIT;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.ControllerConfigurationOverrider;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.IndexedResourceCache;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.redtier.crds.backup.BackupPhase;
import io.redtier.crds.backup.RedisBackup;
import io.redtier.crds.backup.RedisBackupStatus;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.connection.NodeConnector;
import io.redtier.operator.leaderelection.Fence;
import io.redtier.operator.policy.Settings;
import io.redtier.operator.status.EventRecorder;
import io.redtier.operator.threads.NamespaceShares;
import io.redtier.testredis.NeedsLinux;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A RedisBackup is created again without its status, as Velero restores it. */
@NeedsLinux
class RestoredBackupMockTest {

    /** A backup with this annotation is replaced while the operator reconciles it. */
    private static final String REPLACE = "example.com/replace";

    private static EmbeddedCluster kubernetes;
    private static KubernetesClient client;
    private static Operator operator;

    @BeforeAll
    static void start() {
        kubernetes = EmbeddedCluster.builder()
                .plainClient()
                .crds(Path.of("..", "crds"))
                .nodes(false)
                .controllers(false)
                .start();
        client = kubernetes.client();
        client.resource("{\"apiVersion\": \"v1\", \"kind\": \"Namespace\", \"metadata\": {\"name\": \"shop\"}}")
                .create();
        Settings settings = Settings.with(Map.of());
        Clock clock = Clock.systemUTC();
        operator = new Operator(overrider -> overrider
                .withKubernetesClient(client)
                .checkingCRDAndValidateLocalModel(false)
                .withCloseClientOnStop(false));
        RedisBackupReconciler reconciler = new RedisBackupReconciler(
                client,
                settings.injection(),
                new ProgressQuery(client, new NodeConnector(settings.operator(), Fence.open())),
                new EventRecorder(client, clock, settings.operator()),
                clock,
                new NamespaceShares(32));
        operator.register(
                replacing(reconciler),
                ControllerConfigurationOverrider.override(
                                operator.getConfigurationService().getConfigurationFor(reconciler))
                        // The test writes results as a change of the status, which the controller must notice.
                        .withGenerationAware(false)
                        .build());
        operator.start();
    }

    @AfterAll
    static void stop() {
        operator.stop();
        kubernetes.close();
    }

    @Test
    void getsItsResultBackAndDoesNotOwnTheFiles() {
        RedisBackup original = succeed("nightly");
        client.resource(original).delete();

        RedisBackup restored = create("nightly", original.getMetadata().getAnnotations(), Map.of());

        assertThat(restored.getStatus()).isEqualTo(original.getStatus());
        assertThat(BackupPlan.ownsFiles(original)).isTrue();
        assertThat(BackupPlan.ownsFiles(restored)).isFalse();
    }

    @Test
    void failsIfVeleroRestoredItWithoutAResult() {
        RedisBackupStatus status = create("old", Map.of(), Map.of("velero.io/restore-name", "shop"))
                .getStatus();

        assertThat(status.getPhase()).isEqualTo(BackupPhase.Failed);
        assertThat(status.getConditions().get(0).getReason()).isEqualTo("ResultUnknown");
    }

    @Test
    void aManifestCopiedUnderAnotherNameIsANewBackup() {
        RedisBackup copied = create("second", succeed("first").getMetadata().getAnnotations(), Map.of());

        assertThat(copied.getStatus().getPhase()).isEqualTo(BackupPhase.Pending);
    }

    @Test
    void aSuccessorOfTheSameNameDoesNotInheritTheResult() {
        RedisBackup replaced = manifest("replaced", Map.of(REPLACE, "true"), Map.of("velero.io/restore-name", "shop"));
        CompletableFuture<RedisBackup> firstWithStatus = new CompletableFuture<>();
        Watcher<RedisBackup> watcher = new Watcher<>() {
            @Override
            public void eventReceived(Action action, RedisBackup backup) {
                if (backup.getStatus() != null) {
                    firstWithStatus.complete(backup);
                }
            }

            @Override
            public void onClose(WatcherException cause) {
                firstWithStatus.completeExceptionally(cause);
            }
        };
        Watch watch = client.resource(replaced).watch(watcher);
        try (watch) {
            client.resource(replaced).create();

            assertThat(firstWithStatus).succeedsWithin(LIMIT);
        }
        RedisBackup successor = firstWithStatus.join();
        assertThat(successor.getMetadata().getAnnotations()).doesNotContainKey(REPLACE);
        assertThat(successor.getStatus().getPhase()).isEqualTo(BackupPhase.Pending);
    }

    @Test
    void aSuccessorWaitsUntilItsPredecessorsJobIsGone() {
        RedisBackup backup = create("again", Map.of(), Map.of());
        var job = client.resource("""
                apiVersion: batch/v1
                kind: Job
                metadata:
                  name: again
                  namespace: shop
                  labels: {%s: again}
                  annotations: {redtier.io/status: '{"phase": "Running", "path": "old", "startedAt": "2026-12-01T00:00:00Z"}'}
                  ownerReferences: [{apiVersion: %s, kind: RedisBackup, name: again, uid: deleted}]
                  finalizers: [example.com/slow-garbage-collection]
                spec:
                  template: {spec: {restartPolicy: Never, containers: [{name: backup, image: backup}]}}
                """.formatted(BackupJob.LABEL, backup.getApiVersion()));

        job.create();
        RedisBackupStatus waiting = nextStatus(backup, backup.getStatus());
        assertThat(waiting.getPath()).isNull();
        assertThat(waiting.getConditions().get(0).getMessage()).contains("belongs to a deleted RedisBackup");

        job.patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\": {\"finalizers\": null}}");
        assertThat(nextStatus(backup, waiting).getConditions().get(0).getReason())
                .isEqualTo("ClusterNotFound");
    }

    private static RedisBackupStatus nextStatus(RedisBackup backup, RedisBackupStatus before) {
        return eventually("the status changes")
                .until(() -> client.resource(backup).get().getStatus(), status -> !status.equals(before));
    }

    /** Applies {@link #REPLACE} with a proxy, because Quarkus would register a subclass as a controller in other tests. */
    @SuppressWarnings("unchecked")
    private static Reconciler<RedisBackup> replacing(RedisBackupReconciler real) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (method.getName().equals("reconcile")
                    && arguments[0] instanceof RedisBackup backup
                    && backup.getMetadata().getAnnotations().containsKey(REPLACE)) {
                client.resource(backup).delete();
                client.resource(manifest(backup.getMetadata().getName(), Map.of(), Map.of()))
                        .create();
                return real.reconcile(backup, withStaleCache((Context<RedisBackup>) arguments[1], backup));
            }
            return method.invoke(real, arguments);
        };
        return (Reconciler<RedisBackup>)
                Proxy.newProxyInstance(Reconciler.class.getClassLoader(), new Class<?>[] {Reconciler.class}, handler);
    }

    /** Returns a context whose informer has not yet seen that the backup is gone. */
    @SuppressWarnings("unchecked")
    private static Context<RedisBackup> withStaleCache(Context<RedisBackup> context, RedisBackup backup) {
        Object cache = answering(IndexedResourceCache.class, context.getPrimaryCache(), "get", Optional.of(backup));
        return (Context<RedisBackup>) answering(Context.class, context, "getPrimaryCache", cache);
    }

    private static Object answering(Class<?> type, Object real, String name, Object answer) {
        return Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> method.getName().equals(name) ? answer : method.invoke(real, arguments));
    }

    /** Returns a backup that has succeeded, once the operator has recorded its result. */
    private static RedisBackup succeed(String name) {
        RedisBackup backup = create(name, Map.of(), Map.of());
        RedisBackupStatus status = new RedisBackupStatus();
        status.setPhase(BackupPhase.Succeeded);
        status.setKeys(7L);
        status.setPath("shop/shop/" + name + "-" + backup.getMetadata().getUid().substring(0, 8));
        backup.setStatus(status);
        client.resource(backup).updateStatus();

        return eventually("the result is recorded")
                .until(
                        () -> client.resource(backup).get(),
                        found -> !found.getMetadata().getAnnotations().isEmpty());
    }

    private static RedisBackup manifest(String name, Map<String, String> annotations, Map<String, String> labels) {
        RedisBackup backup = Backups.byHand(name, "2026-12-01T00:00:00Z");
        backup.setStatus(null);
        backup.setMetadata(new ObjectMetaBuilder()
                .withNamespace("shop")
                .withName(name)
                .withAnnotations(annotations)
                .withLabels(labels)
                .build());
        return backup;
    }

    /** Returns the backup once it has a status. */
    private static RedisBackup create(String name, Map<String, String> annotations, Map<String, String> labels) {
        RedisBackup backup = manifest(name, annotations, labels);
        client.resource(backup).create();
        return eventually(name + " has a status")
                .until(() -> client.resource(backup).get(), found -> Objects.nonNull(found.getStatus()));
    }
}
