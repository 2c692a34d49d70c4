package io.redtier.operator.externalredis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import io.redtier.crds.conditions.ExternalRedisConditions.ExternalReady;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.connection.NodeConnector;
import io.redtier.operator.leaderelection.Fence;
import io.redtier.operator.policy.Settings;
import io.redtier.operator.status.EventRecorder;
import io.redtier.operator.threads.NamespaceShares;
import io.redtier.operator.usage.LatestUsage;
import io.redtier.testredis.NeedsLinux;
import io.redtier.testredis.Waits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import org.junit.jupiter.api.Test;

/** One namespace has more unresponsive ExternalRedis objects than the operator has threads. */
@NeedsLinux
class SilentServersMockTest {

    private static final int THREADS = 8;

    @Test
    void otherNamespacesAreReconciledAndNoObjectIsLost() throws IOException {
        try (EmbeddedCluster kubernetes = EmbeddedCluster.builder()
                .plainClient()
                .crds(Path.of("..", "crds"))
                .nodes(false)
                .controllers(false)
                .start()) {
            KubernetesClient client = kubernetes.client();
            Operator operator = operator(client);
            try {
                try (ServerSocket silent = new ServerSocket(0, 100, InetAddress.getByName("127.0.0.1"))) {
                    create(client, "slow", 3 * THREADS, silent.getLocalPort(), "");
                    operator.start();
                    create(client, "other", 1, silent.getLocalPort(), "auth: {secretRef: {name: missing}}");

                    eventually().until(() -> withStatus(client, "other"), seen -> seen == 1);
                    assertThat(withStatus(client, "slow")).isZero();
                }
                eventually().until(() -> withStatus(client, "slow"), seen -> seen == 3 * THREADS);
            } finally {
                ExecutorService scheduler = operator.getConfigurationService()
                        .getExecutorServiceManager()
                        .scheduledExecutorService();
                operator.stop();
                scheduler.shutdownNow();
            }
        }
    }

    private static Operator operator(KubernetesClient client) {
        Operator operator = new Operator(overrider -> overrider
                .withKubernetesClient(client)
                .withConcurrentReconciliationThreads(THREADS)
                .checkingCRDAndValidateLocalModel(false)
                .withCloseClientOnStop(false));
        Clock clock = Clock.systemUTC();
        operator.register(new ExternalRedisReconciler(
                new Observation(new Servers(new NodeConnector(Waits.LIMIT, Duration.ofHours(1), Fence.open()))),
                client,
                new EventRecorder(client, clock, Settings.with(Map.of()).operator()),
                new LatestUsage(),
                clock,
                new NamespaceShares(THREADS)));
        return operator;
    }

    private static void create(KubernetesClient client, String namespace, int count, int port, String more) {
        client.resource("apiVersion: v1\nkind: Namespace\nmetadata: {name: " + namespace + "}")
                .create();
        for (int i = 0; i < count; i++) {
            client.resource("""
                    apiVersion: redtier.io/v1
                    kind: ExternalRedis
                    metadata: {namespace: %s, name: redis-%s}
                    spec: {mode: Standalone, endpoints: [{host: 127.0.0.1, port: %s}], %s}
                    """.formatted(namespace, i, port, more)).create();
        }
    }

    private static long withStatus(KubernetesClient client, String namespace) {
        return client.resources(ExternalRedis.class).inNamespace(namespace).list().getItems().stream()
                .filter(external -> external.getStatus() != null
                        && ExternalReady.TYPE
                                .findIn(external.getStatus().getConditions())
                                .isPresent())
                .count();
    }
}
