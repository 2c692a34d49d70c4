package io.redtier.sidecar.recovery;

import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.testing.RedisClusters;
import io.redtier.testredis.RestartableRedis;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import redis.clients.jedis.util.JedisClusterCRC16;

/** A Redis Cluster of three shards with one replica each. */
final class ClusterDeployment extends Deployment {
    private static final String MOVING_KEY = "moving";
    private static final int SHARDS = 3;

    /** The state when the Redis Cluster was last healthy. */
    private volatile List<SlotRange> ranges = List.of();

    private record SlotRange(long first, long last, String primary, boolean replicated) {}

    ClusterDeployment(Path directory, boolean tls) {
        super(directory, tls);
    }

    @Override
    void start() {
        for (int i = 0; i < 2 * SHARDS; i++) {
            RestartableRedis node = startDataNode("""
                    cluster-enabled yes
                    cluster-node-timeout 2000
                    cluster-require-full-coverage no
                    cluster-replica-validity-factor 0
                    cluster-allow-replica-migration no
                    repl-ping-replica-period 1
                    """);
            node.run("CLUSTER", "SET-CONFIG-EPOCH", Integer.toString(i + 1));
            if (i < SHARDS) {
                node.run(
                        "CLUSTER",
                        "ADDSLOTSRANGE",
                        Integer.toString(firstSlot(i)),
                        Integer.toString(firstSlot(i + 1) - 1));
            }
            dataNodes.subList(0, i).forEach(other -> node.run("CLUSTER", "MEET", "127.0.0.1", port(other)));
        }
        for (int i = 0; i < SHARDS; i++) {
            RestartableRedis replica = dataNodes.get(SHARDS + i);
            String primary = id(dataNodes.get(i));
            awaitRedis("the replica knows its primary", () -> replica.run("CLUSTER", "REPLICATE", primary)
                    .equals("OK"));
        }
        awaitHealthy();
    }

    private static int firstSlot(int shard) {
        return (16_384 * shard + SHARDS - 1) / SHARDS;
    }

    @Override
    ClusterEntry entry() {
        return new ClusterEntry(ClusterEntry.Mode.Cluster, addresses(dataNodes), null, tls, "");
    }

    @Override
    List<String> keys() {
        Map<Integer, String> byShard = new TreeMap<>();
        IntStream.range(0, 100)
                .mapToObj(i -> "key" + i)
                .forEach(key -> byShard.putIfAbsent(RedisClusters.shardOf(key), key));
        List<String> keys = new ArrayList<>(byShard.values());
        keys.add(MOVING_KEY);
        return keys;
    }

    @Override
    List<RestartableRedis> primaries() {
        return keys().stream().limit(SHARDS).map(this::owner).toList();
    }

    private SlotRange range(String key) {
        int slot = JedisClusterCRC16.getSlot(key);
        return ranges.stream()
                .filter(range -> range.first() <= slot && slot <= range.last())
                .findFirst()
                .orElseThrow();
    }

    @Override
    RestartableRedis owner(String key) {
        String address = range(key).primary();
        return dataNodes.stream()
                .filter(node -> node.address().equals(address))
                .findFirst()
                .orElseThrow();
    }

    @Override
    boolean hasReplica(String key) {
        return range(key).replicated();
    }

    @Override
    void switchOver(RestartableRedis primary) {
        RestartableRedis replica = dataNodes.stream()
                .filter(node -> node.run("ROLE").startsWith("[slave, 127.0.0.1, " + port(primary) + ","))
                .findFirst()
                .orElseThrow();
        awaitRedis("the replica is promoted", () -> {
            if (isPrimary(replica)) {
                return true;
            }
            replica.run("CLUSTER", "FAILOVER");
            return false;
        });
    }

    @Override
    void toleratePauses(boolean tolerate) {
        dataNodes.forEach(node -> node.run("CONFIG", "SET", "cluster-node-timeout", tolerate ? "15000" : "2000"));
    }

    @Override
    void detectFailures(boolean quickly) {
        dataNodes.forEach(node -> node.run("CONFIG", "SET", "cluster-node-timeout", quickly ? "2000" : "60000"));
    }

    /** Moves the slots of one key of each feature, of the instance reports and of a write-behind partition. */
    void moveSlots(Random random) {
        List<RestartableRedis> primaries = primaries();
        for (String key : List.of(MOVING_KEY, "shop/deployment/catalog", "pending/" + random.nextInt(8))) {
            RestartableRedis source = owner(key);
            RestartableRedis target = primaries.get((primaries.indexOf(source) + 1 + random.nextInt(2)) % SHARDS);
            String slot = Integer.toString(JedisClusterCRC16.getSlot(key));
            target.run("CLUSTER", "SETSLOT", slot, "IMPORTING", id(source));
            source.run("CLUSTER", "SETSLOT", slot, "MIGRATING", id(target));
            // Slowly, so that clients meet a slot that has moved in part.
            awaitRedis("slot " + slot + " has moved", () -> migrateSomeKeys(slot, source, target));
            target.run("CLUSTER", "SETSLOT", slot, "NODE", id(target));
            primaries.forEach(node -> node.run("CLUSTER", "SETSLOT", slot, "NODE", id(target)));
            awaitHealthy();
        }
    }

    private static boolean migrateSomeKeys(String slot, RestartableRedis source, RestartableRedis target) {
        List<?> keys = (List<?>) source.reply("CLUSTER", "GETKEYSINSLOT", slot, "5");
        keys.forEach(key -> source.run("MIGRATE", "127.0.0.1", port(target), key.toString(), "0", "10000", "REPLACE"));
        return keys.isEmpty();
    }

    @Override
    void awaitHealthy() {
        awaitRedis("the Redis nodes agree on the slots", () -> {
            List<SlotRange> seen = slots(dataNodes.get(0));
            List<String> owners =
                    seen.stream().map(SlotRange::primary).distinct().toList();
            boolean healthy = owners.size() == SHARDS
                    && addresses(dataNodes).containsAll(owners)
                    && seen.stream()
                                    .filter(SlotRange::replicated)
                                    .map(SlotRange::primary)
                                    .distinct()
                                    .count()
                            == dataNodes.size() - SHARDS
                    && dataNodes.stream()
                            .allMatch(node -> (owners.contains(node.address()) || isInSync(node))
                                    && node.run("CLUSTER", "INFO").contains("cluster_state:ok")
                                    && node.run("CLUSTER", "INFO").contains("cluster_slots_ok:16384")
                                    && slots(node).equals(seen));
            if (healthy) {
                ranges = seen;
            }
            return healthy;
        });
    }

    private static List<SlotRange> slots(RestartableRedis node) {
        return ((List<?>) node.reply("CLUSTER", "SLOTS"))
                .stream().map(range -> parse((List<?>) range)).toList();
    }

    private static SlotRange parse(List<?> range) {
        List<?> primary = (List<?>) range.get(2);
        return new SlotRange(
                (Long) range.get(0), (Long) range.get(1), primary.get(0) + ":" + primary.get(1), range.size() > 3);
    }

    private static String id(RestartableRedis node) {
        return node.run("CLUSTER", "MYID");
    }

    private static String port(RestartableRedis node) {
        return Integer.toString(node.server().port());
    }
}
