package io.redtier.operator.rediscluster.chaos;

import static io.redtier.testredis.Waits.eventually;
import static org.awaitility.Awaitility.await;

import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.testredis.ServerLine;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** Replaces a primary while its replicas write their first append-only file after a full sync, and crashes the successor. */
record FirstRewriteAccident(ClusterUnderTest shop, EverySideWriters writers, Random random, Consumer<String> log) {

    private static final String REWRITING = "aof_rewrite_in_progress:1";
    private static final Duration PROMOTION = Duration.ofSeconds(45);

    /** Expects a healthy RedisCluster. */
    void apply() {
        NodeStatus primary = Mode.primary(shop);
        List<NodeStatus> replicas = shop.status().getNodes().stream()
                .filter(node -> Objects.equals(node.getShard(), primary.getShard()))
                .filter(node -> !node.getPod().equals(primary.getPod()))
                .toList();
        // An append-only file has no replication ID, so a restart causes a full sync.
        replicas.forEach(this::kill);
        awaitFirstRewrite(replicas);
        AccidentRun.elapse(Duration.ofSeconds(2));
        boolean wholeShard = random.nextInt(3) > 0;
        replace(primary);
        NodeStatus victim = awaitSuccessor(replicas).orElse(replicas.get(0));
        AccidentRun.elapse(Duration.ofMillis(500 + random.nextInt(2000)));
        kill(victim);
        if (wholeShard) {
            Stream.concat(Stream.of(primary), replicas.stream())
                    .filter(node -> !node.getPod().equals(victim.getPod()))
                    .forEach(this::kill);
        }
    }

    /** Valkey 9.1 needs no rewrite, so its accident follows the end of the sync. */
    private void awaitFirstRewrite(List<NodeStatus> replicas) {
        if (Mode.SERVER == ServerLine.VALKEY_9_1) {
            awaitReport("a replica has restarted", replicas, "master_link_status:down");
            awaitReport("a replica has finished its sync", replicas, "master_link_status:up");
        } else {
            awaitReport("a replica is in its first rewrite", replicas, "master_link_status:up", REWRITING);
        }
    }

    private void awaitReport(String description, List<NodeStatus> nodes, String... fields) {
        eventually(description).until(() -> nodes.stream().anyMatch(node -> reports(node, fields)));
    }

    private void replace(NodeStatus primary) {
        String pod = primary.getPod();
        switch (random.nextInt(4)) {
            case 0 -> kill(primary);
            case 1 -> {
                log.accept("request a switchover from " + pod);
                shop.annotate("redtier.io/failover", pod + "/" + Instant.now().getEpochSecond());
            }
            default -> {
                log.accept("delete pod " + pod);
                shop.client().pods().inNamespace(shop.namespace()).withName(pod).delete();
            }
        }
    }

    private Optional<NodeStatus> awaitSuccessor(List<NodeStatus> replicas) {
        try {
            return await().atMost(PROMOTION)
                    .until(
                            () -> replicas.stream()
                                    .filter(node -> reports(node, "role:master"))
                                    .findFirst(),
                            Optional::isPresent);
        } catch (ConditionTimeoutException e) {
            log.accept("no replica was promoted");
            return Optional.empty();
        }
    }

    private void kill(NodeStatus node) {
        log.accept("kill " + node.getPod() + (reports(node, REWRITING) ? " during its first rewrite" : ""));
        try {
            shop.kill(node.getPod());
        } catch (IllegalArgumentException e) {
            log.accept(node.getPod() + " does not run");
        }
    }

    private boolean reports(NodeStatus node, String... fields) {
        try (Jedis jedis = writers.connect(node.getIp())) {
            return Stream.of(fields).allMatch(jedis.info()::contains);
        } catch (JedisException e) {
            return false;
        }
    }
}
