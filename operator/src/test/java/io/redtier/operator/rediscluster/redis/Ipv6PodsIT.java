package io.redtier.operator.rediscluster.redis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;

/**
 * The pod scripts and the planners with IPv6 pod addresses. IPv6 has only one loopback address, so each mode runs in
 * another JVM, in a network namespace that has an address for each pod.
 */
class Ipv6PodsIT {

    /** The system property with the prefix of the pod addresses. */
    static final String NETWORK = "pods.network";

    private static final String PREFIX = "2001:db8::";
    private static final String IN_NAMESPACE = "PATH=$PATH:/usr/sbin; ip link set lo up || exit; for i in $(seq 20); do"
            + " ip address add " + PREFIX + "$i dev lo nodad || exit; done; exec \"$@\"";

    @TempDir
    Path directory;

    @Test
    void aDualStackPodBindsBothOfItsAddresses() throws Exception {
        String name = "\tshop-0.shop-nodes.shop.svc.example.internal\tshop-0\n";
        String standard = "127.0.0.1\tlocalhost\n::1\tlocalhost\nfe00::1\tip6-allnodes\n";

        assertThat(bind("10.1.0.7", standard + "10.1.0.7" + name + "fd00::7" + name))
                .isEqualTo("bind 10.1.0.7 -fd00::7 127.0.0.1 -::1");
        assertThat(bind("fd00::7", standard + "fd00::7" + name + "10.1.0.7" + name))
                .isEqualTo("bind fd00::7 -10.1.0.7 127.0.0.1 -::1");
        assertThat(bind("10.1.0.7", standard + "10.1.0.7" + name + "fd00::9\talias\n"))
                .isEqualTo("bind 10.1.0.7 127.0.0.1 -::1");
    }

    private String bind(String podAddress, String hosts) throws Exception {
        Path output = directory.resolve("output");
        int status = run(
                output,
                "env",
                "POD_IP=" + podAddress,
                "CLUSTER_UID=c",
                "POD_UID=p",
                "REDTIER_CONFIG=src/main/resources/redtier/rediscluster",
                "REDTIER_HOSTS=" + Files.writeString(directory.resolve("hosts"), hosts),
                "sh",
                "-euc",
                ". \"$REDTIER_CONFIG/common.sh\"; bind_line");
        assertThat(status).as(Files.readString(output)).isZero();
        return Files.readString(output).strip();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Standalone", "Sentinel", "Cluster"})
    @Slow
    void formsAndKeepsItsData(String mode) throws Exception {
        Path log = directory.resolve("jvm.log");
        assumeTrue(
                run(log, "unshare", "-rn", "sh", "-c", IN_NAMESPACE, "sh", "true") == 0,
                "pods can't have networks of their own: " + Files.readString(log));

        int status = run(
                log,
                "unshare",
                "-rn",
                "sh",
                "-c",
                IN_NAMESPACE,
                "sh",
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-D" + NETWORK + "=" + PREFIX,
                "-cp",
                System.getProperty("java.class.path"),
                Ipv6PodsIT.class.getName(),
                mode,
                directory.toString());

        assertThat(status).as(Files.readString(log)).isZero();
    }

    private static int run(Path log, String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        if (!process.waitFor(5, TimeUnit.MINUTES)) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        return process.waitFor();
    }

    public static void main(String[] arguments) throws IOException {
        Path directory = Path.of(arguments[1]);
        switch (arguments[0]) {
            case "Standalone" -> standalone(directory);
            case "Sentinel" -> sentinel(directory);
            default -> cluster(directory);
        }
    }

    private static void standalone(Path directory) throws IOException {
        try (LocalPods pods = new LocalPods(directory, Specs.standalone())) {
            pods.start("shop-0");
            awaitReady(pods, "shop-0", "redis");
        }
    }

    private static void sentinel(Path directory) throws IOException {
        RedisCluster cluster = Specs.sentinel();
        cluster.getSpec().getSentinel().setDownAfter("3s");
        try (LocalSentinels shop = new LocalSentinels(directory, cluster)) {
            String first = shop.untilHealthy();
            List.of("shop-0", "shop-1", "shop-2").forEach(pod -> awaitReady(shop.pods, pod, "redis"));
            awaitReady(shop.pods, "shop-sentinel-0", "sentinel");
            try (Jedis primary = shop.open(first)) {
                primary.set("order", "42");
                eventually().until(() -> primary.waitReplicas(2, 1000), seen -> seen == 2);
            }

            shop.pods.kill(first);
            shop.pods.restartContainer(first);

            eventually().until(() -> shop.untilHealthy(), seen -> !seen.equals(first));
            try (Jedis former = shop.open(first)) {
                assertThat(former.get("order")).isEqualTo("42");
                assertThat(former.info("replication")).contains("master_host:" + PREFIX);
            }
        }
    }

    private static void cluster(Path directory) throws IOException {
        RedisCluster cluster = Specs.sharded();
        cluster.getSpec().getCluster().setNodeTimeout("5s");
        try (LocalShards shop = new LocalShards(directory, cluster);
                RedisClusterClient client = shop.client()) {
            IntStream.range(0, 30).forEach(i -> client.set("key-" + i, "value"));
            String first = shop.owner("key-0").pod();
            awaitReady(shop.pods, first, "redis");

            // The preStop hook finds the replica in INFO. The next pod has another address.
            eventually()
                    .until(() -> shop.pods.run(first, "hand-over.sh") == 0
                            && !shop.owner("key-0").pod().equals(first));
            shop.pods.kill(first);
            shop.pods.start(first);
            shop.untilHealthy();

            assertThat(IntStream.range(0, 30).mapToObj(i -> client.get("key-" + i)))
                    .containsOnly("value");
        }
    }

    private static void awaitReady(LocalPods pods, String pod, String component) {
        eventually(pod + " is ready").until(() -> pods.probe(pod, "ready", component), seen -> seen == 0);
    }
}
