package io.redtier.operator.rediscluster.chaos;

import static io.redtier.operator.rediscluster.SourceUnderTest.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Pod;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/** The RedisCluster of a random migration, with what its user can see and change. Not thread-safe. */
final class MigrationTarget implements AutoCloseable {

    private static final Pattern APPROVAL = Pattern.compile("redtier.io/approve=([\\w-]+)");
    private static final int FILLER_BYTES = 1 << 20;

    private final Arena arena;
    private final MigrationSetup.Copy setup;
    private final ClusterUnderTest shop;
    private int megabytes = 16;
    private boolean evicts;
    private String promote = "";

    MigrationTarget(Arena arena, MigrationSetup migration, String externalSpec) {
        this.arena = arena;
        this.setup = migration.copy();
        this.evicts = setup.evicts();
        this.shop = arena.shop("migration-" + migration.seed(), setup.mode(), spec());
        shop.client().resource("""
                        apiVersion: redtier.io/v1alpha1
                        kind: ExternalRedis
                        metadata: {name: legacy, namespace: %s, labels: {redtier.io/use: allowed}}
                        spec: {%s}
                        """.formatted(shop.namespace(), externalSpec)).serverSideApply();
    }

    private String spec() {
        return "mode: " + setup.mode() + "\nimage: \"" + setup.server().image() + "\"\n"
                + switch (setup.mode()) {
                    case Standalone -> "";
                    case Sentinel -> "replicas: 1\n";
                    case Cluster -> "shards: 3\nreplicas: 0\n";
                }
                + "memory: {maxMemory: " + megabytes + "Mi"
                + (evicts ? ", policy: allkeys-lru" : ", policy: noeviction") + "}\n"
                + "resources: {limits: {memory: 256Mi}}\n"
                + (setup.persistent() ? "persistence: {mode: AppendOnly, size: 200Mi, reclaimPolicy: Delete}\n" : "")
                + "source: {externalRedis: legacy" + promote + "}\n";
    }

    void promote(String how) {
        promote = ", promote: " + how;
        shop.apply(spec());
    }

    void raiseMemory() {
        megabytes = 64;
        shop.apply(spec());
    }

    boolean evicts() {
        return evicts;
    }

    void stopEvicting() {
        evicts = false;
        shop.apply(spec());
    }

    /** Gives the approval that the message of a condition names. */
    void approve(String type) {
        shop.condition(type)
                .map(condition -> APPROVAL.matcher(condition.getMessage()))
                .filter(Matcher::find)
                .ifPresent(found -> shop.annotate("redtier.io/approve", found.group(1)));
    }

    boolean is(String type, String status) {
        return shop.condition(type).map(Condition::getStatus).equals(Optional.of(status));
    }

    String reason(String type) {
        return shop.condition(type).map(Condition::getReason).orElse("");
    }

    /** Returns the conditions, for the message of a failure. */
    String describe() {
        return Optional.ofNullable(shop.status().getConditions()).orElse(List.of()).stream()
                .map(one -> one.getType() + "=" + one.getStatus() + " " + one.getReason() + ": " + one.getMessage())
                .collect(Collectors.joining("\n"));
    }

    void awaitHealthy() {
        shop.awaitHealthy();
    }

    List<Pod> redisPods() {
        return shop.pods(Labels.REDIS);
    }

    List<Pod> relayPods() {
        return shop.client()
                .pods()
                .inNamespace(shop.namespace())
                .withLabel("redtier.io/relay")
                .list()
                .getItems();
    }

    /** Kills the processes of the pods that have any. */
    void kill(List<Pod> pods) {
        pods.forEach(pod -> shop.kill(pod.getMetadata().getName()));
    }

    /** Deletes pods, and returns when they are gone. */
    void delete(List<Pod> pods) {
        var all = arena.kubernetes().client().pods().inNamespace(shop.namespace());
        pods.forEach(pod -> all.withName(pod.getMetadata().getName()).delete());
        eventually("the pods are gone", () -> assertThat(all.list().getItems())
                .map(pod -> pod.getMetadata().getUid())
                .doesNotContainAnyElementsOf(
                        pods.stream().map(pod -> pod.getMetadata().getUid()).toList()));
    }

    /** Asks every Redis node. A node that does not answer, or that redirects to another shard, is left out. */
    <T> List<T> askAll(Function<Jedis, T> question) {
        List<T> answers = new ArrayList<>();
        for (Pod pod : redisPods()) {
            if (pod.getStatus() == null || pod.getStatus().getPodIP() == null) {
                continue;
            }
            try (Jedis jedis = new Jedis(
                    new HostAndPort(pod.getStatus().getPodIP(), 6379),
                    shop.configuration().password(shop.administratorPassword()).build())) {
                if (setup.mode() == Mode.Cluster) {
                    jedis.readonly();
                }
                answers.add(question.apply(jedis));
            } catch (JedisException e) {
                // The caller asks again.
            }
        }
        return answers;
    }

    /** Returns how many Redis nodes have a copy of each key. */
    int copies() {
        return setup.mode() == Mode.Sentinel ? 2 : 1;
    }

    /** Reads the data of the primaries. */
    Dataset read(boolean fieldExpiry) {
        Dataset data = new Dataset();
        askAll(jedis -> isPrimary(jedis) ? data.add(jedis, fieldExpiry) : data);
        return data;
    }

    /** Writes more than maxmemory to each primary, and deletes it again. Returns the number of primaries. */
    long exhaustMemory() {
        return askAll(jedis -> isPrimary(jedis) && exhaustMemory(jedis)).stream()
                .filter(done -> done)
                .count();
    }

    private boolean exhaustMemory(Jedis jedis) {
        String prefix = jedis.randomKey() + ":filler-"; // Has the hash tag of a slot of this primary.
        try {
            for (int i = 0; i < 2 * megabytes; i++) {
                jedis.setrange(prefix + i, FILLER_BYTES, "x");
            }
        } catch (JedisDataException e) {
            return String.valueOf(e.getMessage()).startsWith("OOM");
        } finally {
            jedis.keys("*:filler-*").forEach(jedis::del);
        }
        return true;
    }

    private static boolean isPrimary(Jedis jedis) {
        return jedis.info("replication").contains("role:master");
    }

    @Override
    public void close() {
        shop.close();
        // The operator would keep probing the source.
        shop.client().namespaces().withName(shop.namespace()).delete();
    }
}
