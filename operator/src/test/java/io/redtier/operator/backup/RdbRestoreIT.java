package io.redtier.operator.backup;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.testredis.Slow;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.util.JedisClusterCRC16;

/** New RedisClusters from plain RDB files on a volume. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
@Slow
class RdbRestoreIT {
    private static final int KEYS = 3000;
    private static final String CLUSTER = "mode: Cluster\nshards: 3\nreplicas: 0\nversion: \"7.0\"\n";
    private static final String FROM = "restoreFrom: {path: %s, destination: {pvc: {claimName: files}}}\n";

    EmbeddedCluster kubernetes;

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    @Test
    void twoExportedShardsBecomeAClusterOfThree() {
        String namespace = "rdb-export";
        write(
                namespace,
                Map.of(
                        "export-0001.rdb", commands(slot -> slot / 1000 % 2 == 0),
                        "export-0002.rdb", commands(slot -> slot / 1000 % 2 == 1)));
        try (ClusterUnderTest shop = new ClusterUnderTest(
                kubernetes,
                namespace,
                CLUSTER + "memory: {maxMemory: 64Mi}\npersistence: {mode: AppendOnly, size: 1Gi}\n"
                        + FROM.formatted("export"))) {
            assertAllKeysInThreeShards(shop);
        }
    }

    @Test
    void oneFileIsSpreadOverAClusterOnceItFits() {
        String namespace = "rdb-single";
        write(namespace, Map.of("dump.rdb", commands(slot -> true) + "SETRANGE large 6000000 x\n"));
        String spec = CLUSTER + "memory: {maxMemory: 4Mi, policy: noeviction}\n" + FROM.formatted("dump.rdb");
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, namespace, spec)) {
            shop.awaitCondition("Restored", "False", "TooLarge");
            assertThat(shop.condition("Restored").orElseThrow().getMessage())
                    .startsWith("one Redis node loads a whole RDB file");

            shop.apply(spec.replace("4Mi", "64Mi"));

            assertAllKeysInThreeShards(shop);
        }
    }

    @Test
    void aFileIsRestoredInSentinelModeWithTlsOnceThereAreEnoughDatabases() {
        String namespace = "rdb-sentinel";
        write(namespace, Map.of("dump.rdb", commands(slot -> true) + "SELECT 20\nHSET hash field value\n"));
        String spec = "mode: Sentinel\nreplicas: 1\nversion: \"7.0\"\nmemory: {maxMemory: 64Mi}\ntls: {enabled: true}\n"
                + FROM.formatted(".");
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, namespace, spec)) {
            shop.awaitCondition("Restored", "False", "BackupUnreadable");
            assertThat(shop.condition("Restored").orElseThrow().getMessage()).contains("set spec.config.databases");

            shop.apply(spec + "config: {databases: \"32\"}\n");

            shop.awaitCondition("Restored", "True", "Restored");
            shop.awaitHealthy();
            try (Jedis jedis = shop.connect("shop")) {
                assertThat(jedis.dbSize()).isEqualTo(KEYS);
                assertThat(jedis.ttl("key-1")).isBetween(1L, 7200L);
                jedis.select(20);
                assertThat(jedis.hget("hash", "field")).isEqualTo("value");
            }
        }
    }

    private void assertAllKeysInThreeShards(ClusterUnderTest shop) {
        shop.awaitCondition("Restored", "True", "Restored");
        eventually("the keys are spread over three shards")
                .until(() -> shop.status().getPrimaries() == 3
                        && shop.status().getRestored().getPendingShards() == null);
        shop.awaitHealthy();
        try (RedisClusterClient client = RedisClusterClient.builder()
                .nodes(Set.of(new HostAndPort(shop.address("shop"), 6379)))
                .clientConfig(shop.configuration()
                        .password(shop.administratorPassword())
                        .build())
                .build()) {
            assertThat(IntStream.range(0, KEYS)).allMatch(i -> ("value-" + i).equals(client.get("key-" + i)));
            assertThat(client.ttl("key-1")).isBetween(1L, 7200L);
            for (int i = 0; i < 10; i++) {
                assertThat(client.fcall("f", List.of("key-" + i), List.of())).isEqualTo(7L);
            }
        }
        assertThat(kubernetes
                        .client()
                        .configMaps()
                        .inNamespace(shop.namespace())
                        .list()
                        .getItems())
                .noneMatch(map -> map.getMetadata().getName().startsWith("shop-restore"));
    }

    private static String commands(IntPredicate slots) {
        return "FUNCTION LOAD \"#!lua name=own\\nredis.register_function('f', function() return 7 end)\"\n"
                + IntStream.range(0, KEYS)
                        .filter(i -> slots.test(JedisClusterCRC16.getSlot("key-" + i)))
                        .mapToObj(i -> "SETEX key-" + i + " 7200 value-" + i + "\n")
                        .collect(Collectors.joining());
    }

    /** Has a server that the operator does not manage write each file from its commands. */
    private void write(String namespace, Map<String, String> commandsByFile) {
        String pod = "writer";
        apply("apiVersion: v1\nkind: Namespace\nmetadata: {name: " + namespace + "}");
        kubernetes
                .client()
                .resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withName("commands")
                        .withNamespace(namespace)
                        .endMetadata()
                        .withData(commandsByFile)
                        .build())
                .create();
        apply("""
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: files, namespace: %s, labels: {redtier.io/use: allowed}}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                """.formatted(namespace));
        apply("""
                apiVersion: v1
                kind: Pod
                metadata: {name: %s, namespace: %s}
                spec:
                  restartPolicy: Never
                  securityContext: {runAsUser: 999, fsGroup: 999}
                  volumes:
                    - {name: files, persistentVolumeClaim: {claimName: files}}
                    - {name: commands, configMap: {name: commands}}
                  containers:
                    - name: writer
                      image: redis:7.0
                      volumeMounts: [{name: files, mountPath: /data}, {name: commands, mountPath: /commands}]
                      command:
                        - sh
                        - -ec
                        - |
                          for file in /commands/*; do
                            redis-server --port 0 --databases 32 --unixsocket /data/socket --dir /data --dbfilename "${file##*/}" &
                            until redis-cli -s /data/socket PING; do sleep 0.1; done
                            redis-cli -s /data/socket <"$file" >/dev/null
                            redis-cli -s /data/socket SHUTDOWN SAVE
                            wait
                          done
                """.formatted(pod, namespace));
        eventually("the files are written")
                .until(
                        () -> kubernetes
                                .client()
                                .pods()
                                .inNamespace(namespace)
                                .withName(pod)
                                .get()
                                .getStatus()
                                .getPhase(),
                        "Succeeded"::equals);
        kubernetes.client().pods().inNamespace(namespace).withName(pod).delete();
    }

    private void apply(String yaml) {
        kubernetes.client().resource(yaml).serverSideApply();
    }
}
