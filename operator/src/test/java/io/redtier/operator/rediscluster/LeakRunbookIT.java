package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.LIMIT;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import io.redtier.operator.PasswordEntry;
import io.redtier.operator.acl.ClientUser;
import io.redtier.operator.chart.Shell;
import io.redtier.testredis.Programs;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisAccessControlException;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** Runs the commands of docs/leaked-credentials.md as printed, while connections with the leaked passwords are open. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class LeakRunbookIT {

    private static final String NAMESPACE = "leaked";
    private static final String BINDING = "deployment-catalog-redtier-binding";
    private static final Path PLUGIN =
            Path.of("../plugin/target/kubectl-redtier.jar").toAbsolutePath();
    private static final String SPEC = """
            mode: Sentinel
            version: "7.0"
            replicas: 1
            memory: {maxMemory: 64Mi}
            auth:
              users:
              - {name: reports, passwordSecretRef: {name: reports}, commands: ["+@connection"], keys: ["reports:*"]}
            """;
    private static final String OBJECTS = """
            kubectl create secret generic reports -n leaked --from-literal=password=leaked
            kubectl label secret reports -n leaked redtier.io/use=allowed
            kubectl apply -n leaked -f - <<YAML
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: catalog}
            spec:
              replicas: 0
              selector: {matchLabels: {app: catalog}}
              template: {metadata: {labels: {app: catalog}}, spec: {containers: [{name: app, image: "redis:7.0"}]}}
            ---
            apiVersion: redtier.io/v1
            kind: CachePolicy
            metadata: {name: catalog}
            spec:
              clusterRef: {name: shop}
              targetRefs: [{kind: Deployment, name: catalog}]
              keyPrefix: "catalog:"
              caches: {products: {ttl: 1h}}
            YAML
            """;

    EmbeddedCluster kubernetes;

    private final List<Jedis> opened = new ArrayList<>();
    private ClusterUnderTest shop;
    private Shell shell;

    private record Session(String ip, int port, String user, String password, Jedis connection) {}

    @AfterEach
    void close() {
        opened.forEach(Jedis::close);
        Optional.ofNullable(shop).ifPresent(ClusterUnderTest::close);
    }

    @Test
    @Slow(minutes = 10)
    void everyLeakedPasswordLosesItsAccessOnRedisNodesAndSentinels(@TempDir Path directory) throws IOException {
        Programs.assumeInstalled(
                Shell.tools().isPresent() && Files.exists(PLUGIN),
                "no kubectl or plugin; ./redtier test provides both");
        shell = new Shell(kubernetes, directory);
        shop = new ClusterUnderTest(kubernetes, NAMESPACE, SPEC);
        shell.run(OBJECTS);
        shop.awaitHealthy();

        replacePassword("reports", "reports");
        replacePassword("default", "shop-auth");

        String signingKey = entry(BINDING, "document-signing-key");
        run("Replace a signing key", BINDING);

        String workload = entry(BINDING, "username");
        List<Session> leaked = new ArrayList<>(open(workload, entry(BINDING, "password")));
        leaked.addAll(open(ClientUser.NAME, entry("shop-binding", "password")));
        leaked.addAll(open("redtier-operator", entry("shop-users", "operator")));
        String primary = shop.status().getCurrentPrimary();
        run("Rotate the generated passwords", "");
        shop.awaitEvents("PasswordsRotated");
        assertOpen(leaked);
        eventually("the overlap ends")
                .atMost(LIMIT.multipliedBy(3))
                .pollInterval(Duration.ofSeconds(2))
                .until(() -> entry("shop-users", "rotation").contains("connections-closed"));
        shop.awaitEvents("ConnectionsClosed");
        assertRejected(leaked);
        assertClosed(leaked);

        List<Session> renewed = open(workload, entry(BINDING, "password"));
        shell.run("""
                kubectl patch rdc shop -n leaked --type merge -p '{"spec": {"auth": {"rotation": {"overlap": "1h"}}}}'
                """);
        shop.awaitApplied();
        assertThat(run("Lock out an administrator", "").lines().filter("reports"::equals))
                .hasSize(5);
        assertRejected(leaked);
        assertOpen(renewed);
        shop.write(10, 1);
        assertThat(shop.status().getCurrentPrimary()).isEqualTo(primary);
        assertThat(entry(BINDING, "document-signing-key")).isNotEqualTo(signingKey);
    }

    private void replacePassword(String user, String secret) throws IOException {
        List<Session> leaked = open(user, entry(secret, "password"));
        run("Replace one password", secret);
        eventually("the password is replaced").untilAsserted(() -> assertRejected(leaked));
        assertOpen(leaked);
        eventually("no pod reports an error")
                .atMost(LIMIT.multipliedBy(2))
                .untilAsserted(() -> run("Close a user's connections", user));
        assertClosed(leaked);
        assertOpen(open(user, entry(secret, "password")));
    }

    /** Runs the first code block of a section. */
    private String run(String section, String placeholder) throws IOException {
        String commands = Files.readString(Path.of("../docs/leaked-credentials.md"))
                .split("\n## " + section + "\n", 2)[1]
                .split("```(sh)?\n", 3)[1];
        String plugin = """
                kubectl() {
                  if [ "$1" = redtier ]; then
                    '%s/bin/java' -XX:TieredStopAtLevel=1 -cp '%s' io.redtier.kubectl.Main "${@:2}" </dev/null
                  else
                    command kubectl "$@"
                  fi
                }
                """.formatted(System.getProperty("java.home"), PLUGIN);
        return shell.run(plugin + commands.replace("-n shop", "-n " + NAMESPACE).replaceAll("<\\w+>", placeholder));
    }

    private String entry(String name, String key) {
        return eventually(key + " of the Secret " + name)
                .until(
                        () -> PasswordEntry.read(
                                shop.client()
                                        .secrets()
                                        .inNamespace(NAMESPACE)
                                        .withName(name)
                                        .get(),
                                key),
                        Optional::isPresent)
                .orElseThrow();
    }

    private List<Session> open(String user, String password) {
        List<Session> sessions = new ArrayList<>();
        Map.of(Labels.REDIS, 6379, Labels.SENTINEL, 26379)
                .forEach((component, port) -> shop.pods(component).forEach(pod -> {
                    String ip = pod.getStatus().getPodIP();
                    Jedis connection = new Jedis(ip, port, 20_000);
                    opened.add(connection);
                    eventually(user + " can authenticate")
                            .ignoreException(JedisAccessControlException.class)
                            .until(() -> connection.auth(user, password).equals("OK"));
                    sessions.add(new Session(ip, port, user, password, connection));
                }));
        assertThat(sessions).hasSize(5);
        return sessions;
    }

    private static void assertRejected(List<Session> sessions) {
        assertThat(sessions).allSatisfy(session -> {
            try (Jedis again = new Jedis(session.ip(), session.port(), 20_000)) {
                assertThatThrownBy(() -> again.auth(session.user(), session.password()))
                        .hasMessageStartingWith("WRONGPASS");
            }
        });
    }

    private static void assertOpen(List<Session> sessions) {
        assertThat(sessions).allMatch(session -> session.connection().ping().equals("PONG"));
    }

    private static void assertClosed(List<Session> sessions) {
        assertThat(sessions).allSatisfy(session -> assertThatThrownBy(session.connection()::ping)
                .isInstanceOf(JedisConnectionException.class));
    }
}
