package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import io.redtier.operator.chart.Shell;
import io.redtier.runtime.tls.NodeSocketFactory;
import io.redtier.testredis.Programs;
import io.redtier.testredis.Slow;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisException;

/** Deletes generated Secrets under running pods, and runs the remedies as the status prints them. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class LostSecretsIT {

    private static final String VERSION = "version: \"7.0\"\nmemory: {maxMemory: 64Mi}\n";
    private static final String STANDALONE = VERSION + "mode: Standalone\n";
    private static final String ALL = "-l redtier.io/cluster=shop";
    private static final Pattern COMMAND = Pattern.compile("run: (\\(.*?\\))\\. ");

    EmbeddedCluster kubernetes;

    private Shell shell;

    @BeforeEach
    void findKubectl(@TempDir Path directory) {
        Programs.assumeInstalled(Shell.tools().isPresent(), "no kubectl; ./redtier test provides it");
        shell = new Shell(kubernetes, directory);
    }

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    @Test
    void thePrintedCommandsKeepTheDataAndTheCredentialsOfApps() {
        recover("lost-standalone", STANDALONE + "tls: {}\n", 2);
    }

    @Test
    @Slow
    void thePrintedCommandsWorkInSentinelMode() {
        recover("lost-sentinel", VERSION + "mode: Sentinel\nreplicas: 1\ntls: {clientCertificates: Required}\n", 2);
    }

    @Test
    @Slow
    void thePrintedCommandWorksInClusterModeWithARestrictedDefaultUser() {
        recover("lost-cluster", VERSION + "mode: Cluster\nshards: 3\nreplicas: 1\nauth: {defaultUser: Client}\n", 1);
    }

    @Test
    @Slow
    void deletingThePodsGeneratesNewSecrets() {
        String spec = STANDALONE + "tls: {}\n";
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "lost-pods", spec)) {
            shop.awaitHealthy();
            deleteUnnoticed(shop, spec, ALL);
            shell.run(commands(shop).get(2));
            shop.awaitApplied();
            shop.write(1, 0);
        }
    }

    @Test
    @Slow
    void eachSingleSecretComesBackAutomatically() {
        String spec = STANDALONE + "tls: {}\n";
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "lost-single", spec)) {
            shop.awaitHealthy();
            shop.write(5, 0);
            String password = shop.binding().get("password");
            String administrator = shop.administratorPassword();
            for (String secret : List.of("user-client", "auth", "users", "binding", "tls", "ca")) {
                deleteUnnoticed(shop, spec, "shop-" + secret);
                shop.awaitApplied();
                assertThat(shop.binding()).as(secret).containsEntry("password", password);
                assertThat(shop.administratorPassword()).as(secret).isEqualTo(administrator);
                shop.awaitData(5);
            }
        }
    }

    private void recover(String namespace, String spec, int secrets) {
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, namespace, spec)) {
            shop.awaitHealthy();
            Map<String, String> before = shop.binding();
            Set<String> pods = redisPods(shop);
            awaitReply(shop, before, redis -> redis.set("key", "value"), "OK");

            deleteUnnoticed(shop, spec, ALL);
            List<String> commands = commands(shop);
            assertThat(commands).hasSize(secrets + 1);
            shell.run("if " + commands.get(0).replace("exec shop-", "exec absent-") + "; then exit 1; fi");
            assertThat(shop.client().secrets().inNamespace(namespace).list().getItems())
                    .isEmpty();
            awaitReply(shop, before, redis -> redis.get("key"), "value");

            commands.subList(0, secrets).forEach(shell::run);
            shop.awaitEvents("PasswordsReplaced");
            shop.awaitApplied();
            if (before.containsKey("tls")) {
                shop.awaitCondition("CertificatesValid", "True", "Valid");
            }
            Map<String, String> after = shop.binding();
            assertThat(after.get("password")).isNotEqualTo(before.get("password"));
            awaitReply(shop, after, redis -> redis.get("key"), "value");
            after.put("password", before.get("password"));
            awaitReply(shop, after, redis -> redis.get("key"), "value");
            assertThat(redisPods(shop)).isEqualTo(pods);
        }
    }

    /** The operator remembers nothing about a RedisCluster with a new UID, as after a restart. */
    private void deleteUnnoticed(ClusterUnderTest shop, String spec, String secrets) {
        shell.run("kubectl delete rdc shop --cascade=orphan -n " + shop.namespace());
        shell.run("kubectl delete secrets " + secrets + " -n " + shop.namespace());
        shop.apply(spec);
        eventually("the RedisCluster has a status")
                .until(() -> shop.condition("ConfigurationApplied").isPresent());
    }

    private static List<String> commands(ClusterUnderTest shop) {
        shop.awaitCondition("ConfigurationApplied", "False", "SecretsLost");
        return COMMAND.matcher(
                        shop.condition("ConfigurationApplied").orElseThrow().getMessage())
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    /** Waits until the Redis node that has the key replies to a client with this binding. */
    private static void awaitReply(
            ClusterUnderTest shop, Map<String, String> binding, Function<Jedis, String> command, String reply) {
        TlsClient client = new TlsClient(binding);
        String identity = binding.getOrDefault("tls.crt", "") + binding.getOrDefault("tls.key", "");
        JedisClientConfig config = binding.containsKey("tls")
                ? client.by(new NodeSocketFactory(() -> binding.get("ca.crt"), () -> identity, binding.get("host")))
                : client.withoutTls();
        eventually("a Redis node replies " + reply)
                .until(() -> shop.pods(Labels.REDIS).stream().anyMatch(pod -> {
                    try (Jedis redis = new Jedis(new HostAndPort(pod.getStatus().getPodIP(), 6379), config)) {
                        return reply.equals(command.apply(redis));
                    } catch (JedisException e) {
                        return false;
                    }
                }));
    }

    private static Set<String> redisPods(ClusterUnderTest shop) {
        return shop.pods(Labels.REDIS).stream()
                .map(pod -> pod.getMetadata().getUid())
                .collect(Collectors.toSet());
    }
}
