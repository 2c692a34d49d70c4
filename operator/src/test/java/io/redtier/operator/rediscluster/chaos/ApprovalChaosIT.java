package io.redtier.operator.rediscluster.chaos;

import static io.redtier.testredis.Waits.LIMIT;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.load.Writer;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.testredis.Slow;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * The operator can't be sure and holds back; a person reads what it could do, allows one thing, and gets that and no
 * other.
 */
@ExtendWith(Arena.Provider.class)
class ApprovalChaosIT {

    /** In which the operator looks at least twice. */
    private static final Duration LONG_ENOUGH = Duration.ofSeconds(8);

    private static final String UNKNOWN = "0123456789";

    /** Nodes of a RedisCluster with TLS talk only to those that have a certificate of its authority, too. */
    private static final String ENCRYPTED = "--port 0 --tls-port 6379 --tls-cluster yes --tls-replication yes"
            + " --tls-cert-file /tls/tls.crt --tls-key-file /tls/tls.key --tls-ca-cert-file /tls/ca.crt";

    private static final String CERTIFICATE = """
                      volumeMounts: [{name: tls, mountPath: /tls}]
                  volumes: [{name: tls, secret: {secretName: shop-tls}}]
                """;

    private final Arena arena;

    ApprovalChaosIT(Arena arena) {
        this.arena = arena;
    }

    /**
     * While the operator is away another node leads, and then all pods are lost: nobody knows any more who was the
     * last.
     */
    @Test
    void whoseDataIsWanted() {
        try (ClusterUnderTest shop = arena.shop("whose", Mode.Sentinel, Mode.Sentinel.onDisk())) {
            shop.awaitHealthy();
            Writer before = write(shop, Mode.Sentinel, "before-", 100);
            String former = shop.status().getCurrentPrimary();
            Writer after;
            arena.operator().leave();
            try {
                arena.faults().freeze(shop.namespace(), former);
                after = write(shop, Mode.Sentinel, "after-", 300);
                EverythingAtOnceChaosIT.pods(shop)
                        .forEach(pod ->
                                shop.client().resource(pod).withGracePeriod(0).delete());
            } finally {
                arena.operator().comeBack();
            }

            Predicate<ClusterUnderTest> isHeldBack = cluster -> isDegraded(cluster, "AmbiguousPrimary")
                    && cluster.status().getNodes().stream().noneMatch(node -> node.getRole() == NodeRole.Primary);
            String wanted = former.equals("shop-1") ? "shop-2" : "shop-1";
            String act = "make " + wanted + " \\(4\\d\\d keys\\) the primary";
            String outdated = offered(shop, isHeldBack, act, "");
            assertNothingComesOf(UNKNOWN, shop, wanted, isHeldBack);
            replace(shop, former);
            String approval = offered(shop, isHeldBack, act, outdated);
            assertNothingComesOf(outdated, shop, wanted, isHeldBack);

            approve(shop, approval);
            shop.awaitHealthy();
            assertThat(shop.status().getCurrentPrimary()).isEqualTo(wanted);
            shop.awaitEvents("PrimaryElected");
            assertThat(before.readBack().lost()).isEmpty();
            assertThat(after.readBack().lost()).isEmpty();
        }
    }

    /** Somebody has introduced a node to the others that is none of the RedisCluster's pods. */
    @Test
    @Slow
    void whoTakesPart() {
        try (ClusterUnderTest shop = arena.shop("who", Mode.Cluster, Mode.Cluster.onDisk())) {
            shop.awaitHealthy();
            Writer writer = write(shop, Mode.Cluster, "before-", 100);
            Pod foreigner = startForeigner(shop);
            try {
                String address = foreigner.getStatus().getPodIP();
                try (Jedis jedis = shop.connectTo(Mode.primary(shop))) {
                    jedis.clusterMeet(address, 6379);
                }

                Predicate<ClusterUnderTest> isHeldBack =
                        cluster -> isDegraded(cluster, "ForeignNode") && isKnownToAll(cluster, address);
                String act = "make all Redis nodes forget the node at " + Pattern.quote(address);
                String outdated = offered(shop, isHeldBack, act, "");
                assertNothingComesOf(UNKNOWN, shop, Mode.primary(shop).getPod(), isHeldBack);
                replace(
                        shop,
                        shop.status().getNodes().stream()
                                .filter(node -> node.getRole() == NodeRole.Replica)
                                .findFirst()
                                .orElseThrow()
                                .getPod());
                // The ID covers the replication IDs, so it changes again when the new replica has synchronized.
                String approval = offered(shop, isHeldBack.and(ApprovalChaosIT::hasHealthyTopology), act, outdated);
                assertNothingComesOf(outdated, shop, Mode.primary(shop).getPod(), isHeldBack);

                approve(shop, approval);
                shop.awaitHealthy();
                shop.awaitEvents("NodeForgotten");
                assertThat(shop.status().getNodes()).noneMatch(node -> knows(shop, node, address));
                assertThat(writer.readBack().lost()).isEmpty();
            } finally {
                shop.client().resource(foreigner).withGracePeriod(0).delete();
            }
        }
    }

    private static Writer write(ClusterUnderTest shop, Mode mode, String prefix, int count) {
        Writer writer = new Writer(mode.entrance(shop), prefix, true);
        writer.writeUntil(() -> writer.count() >= count);
        return writer;
    }

    /**
     * {@return the id in the command that the status gives for an act, once it is another one than {@code former}} Not that of the moment
     * in which a pod is missing.
     */
    private static String offered(
            ClusterUnderTest shop, Predicate<ClusterUnderTest> isHeldBack, String act, String former) {
        Pattern command = Pattern.compile("To " + act + "[^:]*: kubectl annotate rdc shop -n " + shop.namespace()
                + " --overwrite redtier\\.io/approve=([0-9a-f]+)");
        return eventually("the status offers to " + act)
                .atMost(LIMIT.multipliedBy(3))
                // A node that has just been replaced is not asked yet.
                .ignoreExceptionsInstanceOf(JedisConnectionException.class)
                .until(
                        () -> {
                            if (!isHeldBack.test(shop)) {
                                return former;
                            }
                            Matcher offer = command.matcher(shop.condition("Degraded")
                                    .map(Condition::getMessage)
                                    .orElse(""));
                            return offer.find() ? offer.group(1) : former;
                        },
                        id -> !id.equals(former));
    }

    private static void approve(ClusterUnderTest shop, String id) {
        shop.client()
                .resources(RedisCluster.class)
                .inNamespace(shop.namespace())
                .withName("shop")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\": {\"annotations\": {\"redtier.io/approve\": \"" + id + "\"}}}");
    }

    private static void assertNothingComesOf(
            String id, ClusterUnderTest shop, String runningPod, Predicate<ClusterUnderTest> isHeldBack) {
        approve(shop, id);
        long queries = shop.operatorQueries(runningPod);
        await("everything stays as it is with the approval " + id)
                .during(LONG_ENOUGH)
                .atMost(LONG_ENOUGH.multipliedBy(4))
                .until(() -> isHeldBack.test(shop));
        eventually("the operator has looked, and still holds back")
                .until(() -> shop.operatorQueries(runningPod) > queries && isHeldBack.test(shop));
    }

    private static boolean isDegraded(ClusterUnderTest shop, String reason) {
        return shop.condition("Degraded")
                .filter(condition -> condition.getReason().equals(reason))
                .isPresent();
    }

    private static boolean hasHealthyTopology(ClusterUnderTest shop) {
        return shop.condition("TopologyHealthy")
                .filter(condition -> condition.getStatus().equals("True"))
                .isPresent();
    }

    /** Another pod with the same data is another one to decide about. */
    private static void replace(ClusterUnderTest shop, String pod) {
        shop.client().pods().inNamespace(shop.namespace()).withName(pod).delete();
    }

    private static boolean isKnownToAll(ClusterUnderTest shop, String address) {
        return shop.status().getNodes().stream().allMatch(node -> knows(shop, node, address));
    }

    private static boolean knows(ClusterUnderTest shop, NodeStatus node, String address) {
        try (Jedis jedis = shop.connectTo(node)) {
            return jedis.clusterNodes().contains(" " + address + ":");
        }
    }

    private static Pod startForeigner(ClusterUnderTest shop) {
        Pod pod = (Pod) shop.client()
                .resource("""
                apiVersion: v1
                kind: Pod
                metadata: {name: foreigner, namespace: %s}
                spec:
                  containers:
                    - name: redis
                      image: redis:7.0
                      command: [sh, -c, "exec redis-server --bind $IP --cluster-announce-ip $IP --cluster-enabled yes --protected-mode no --dir /tmp %s"]
                      env:
                        - {name: IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
                %s
                """.formatted(
                        shop.namespace(), Mode.isEncrypted() ? ENCRYPTED : "", Mode.isEncrypted() ? CERTIFICATE : ""))
                .create();
        return shop.client()
                .resource(pod)
                .waitUntilCondition(
                        now -> now != null && now.getStatus().getPodIP() != null && isRunning(now),
                        LIMIT.toSeconds(),
                        TimeUnit.SECONDS);
    }

    private static boolean isRunning(Pod pod) {
        return "Running".equals(pod.getStatus().getPhase());
    }
}
