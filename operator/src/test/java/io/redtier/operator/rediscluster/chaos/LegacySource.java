package io.redtier.operator.rediscluster.chaos;

import static io.redtier.operator.rediscluster.SourceUnderTest.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.util.JedisClusterCRC16;

/**
 * The servers of a source in any mode. Outside Standalone mode, the first shard has a replica. Failovers happen only on
 * request, so that a busy machine causes none.
 */
final class LegacySource implements AutoCloseable {

    private final MigrationSetup.Source setup;
    private final Path directory;
    private final List<LegacyServer> started = new ArrayList<>();
    private final List<LegacyServer> primaries = new CopyOnWriteArrayList<>();
    private LegacyServer replica;
    private LegacyServer sentinel;

    LegacySource(MigrationSetup.Source setup, Path directory) {
        this.setup = setup;
        this.directory = directory;
    }

    void start() {
        IntStream.range(0, isCluster() ? Mode.SHARDS : 1).forEach(shard -> primaries.add(server(configuration())));
        if (isCluster()) {
            replica = server(configuration());
            formCluster();
        } else if (setup.mode() == Mode.Sentinel) {
            replica = server(configuration());
            replica.run("REPLICAOF " + primaries.get(0).host() + " 6379");
            awaitReplica();
            sentinel = server(List.of(
                    "sentinel monitor legacy " + primaries.get(0).host() + " 6379 1",
                    "sentinel down-after-milliseconds legacy 120000"));
        }
    }

    /** Starts another server of the source's version. It is closed with the source. */
    LegacyServer server(List<String> configuration) {
        LegacyServer server = new LegacyServer(setup.server().program(), directory, configuration);
        started.add(server);
        return server;
    }

    private List<String> configuration() {
        List<String> lines = new ArrayList<>(List.of(
                "save \"\"",
                "appendonly " + (setup.appendOnly() ? "yes" : "no"),
                "repl-diskless-sync " + (setup.diskless() ? "yes" : "no"),
                "repl-diskless-sync-delay 0",
                "repl-backlog-size 256kb",
                "cluster-enabled " + (isCluster() ? "yes" : "no"),
                "cluster-node-timeout 120000"));
        if (setup.evicts()) {
            lines.addAll(List.of("maxmemory 256mb", "maxmemory-policy allkeys-lru"));
        }
        if (setup.compact()) {
            lines.add("hash-max-listpack-entries 1000");
        }
        if (!setup.allowsConfig() && setup.mode() != Mode.Sentinel) { // Sentinels need the command.
            lines.add("rename-command CONFIG \"\"");
        }
        return lines;
    }

    private void formCluster() {
        for (int shard = 0; shard < Mode.SHARDS; shard++) {
            int owner = shard;
            int[] slots = IntStream.range(0, Protocol.CLUSTER_HASHSLOTS)
                    .filter(slot -> shardOf(slot) == owner)
                    .toArray();
            primaries.get(shard).ask(jedis -> jedis.clusterAddSlots(slots));
            primaries.get(shard).run("CLUSTER SET-CONFIG-EPOCH " + (shard + 1));
        }
        for (int i = 0; i < started.size(); i++) {
            for (LegacyServer other : started.subList(0, i)) {
                started.get(i).run("CLUSTER MEET " + other.host() + " 6379");
            }
        }
        String first = primaries.get(0).ask(Jedis::clusterMyId);
        eventually("the replica knows its primary", () -> replica.run("CLUSTER REPLICATE " + first));
        awaitReplica();
        awaitWritable();
    }

    private int shardOf(int slot) {
        return slot / setup.slotWidth() % primaries.size();
    }

    boolean isCluster() {
        return setup.mode() == Mode.Cluster;
    }

    List<LegacyServer> primaries() {
        return primaries;
    }

    /** Returns the first hash tag from a number on whose keys belong to a shard. */
    String tag(int shard, int from) {
        return IntStream.iterate(from, number -> number + 1)
                .mapToObj(number -> "{" + number + "}")
                .filter(tag -> shardOf(JedisClusterCRC16.getSlot(tag)) == shard)
                .findFirst()
                .orElseThrow();
    }

    /** Returns the spec of an ExternalRedis. */
    String spec() {
        return sentinel != null
                ? "mode: Sentinel, sentinel: {primaryName: legacy}, endpoints: [{host: " + sentinel.host()
                        + ", port: 6379}]"
                : "mode: " + setup.mode() + ", endpoints: [{host: "
                        + primaries.get(0).host() + "}]";
    }

    /** Kills the primary of the first shard, promotes its replica, and starts the former primary as a replica. */
    void failOver() {
        awaitReplica();
        LegacyServer former = primaries.get(0);
        former.kill();
        if (isCluster()) {
            replica.run("CLUSTER FAILOVER TAKEOVER");
            former.start();
        } else {
            eventually("the sentinel starts a failover", () -> sentinel.run("SENTINEL FAILOVER legacy"));
            eventually("the sentinel names the replica", () -> assertThat(
                            sentinel.<List<String>>ask(jedis -> jedis.sentinelGetMasterAddrByName("legacy")))
                    .contains(replica.host()));
            former.start("replicaof " + replica.host() + " 6379");
        }
        primaries.set(0, replica);
        replica = former;
        awaitReplica();
        awaitWritable();
    }

    private void awaitReplica() {
        eventually("the replica of the source is in sync", () -> assertThat(
                        replica.<String>ask(jedis -> jedis.info("replication")))
                .contains("master_link_status:up"));
    }

    void awaitWritable() {
        if (isCluster()) {
            eventually("the Redis Cluster is up", () -> assertThat(primaries)
                    .allMatch(primary -> primary.ask(Jedis::clusterInfo).contains("cluster_state:ok")));
        }
    }

    /** Requires that the sentinel has not taken the copy for a replica. Other operators would then reset it. */
    void assertSentinelUndisturbed() {
        if (sentinel != null) {
            assertThat(sentinel.<String>ask(jedis -> jedis.info("sentinel")))
                    .as("the replicas that the source's sentinel knows")
                    .containsPattern("slaves=[01],");
        }
    }

    @Override
    public void close() {
        started.forEach(LegacyServer::close);
    }
}
