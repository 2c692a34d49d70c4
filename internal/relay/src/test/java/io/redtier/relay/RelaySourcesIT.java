package io.redtier.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.relay.api.RelayConfig.Login;
import io.redtier.relay.api.RelayConfig.Shard;
import io.redtier.relay.api.RelayConfig.Source;
import io.redtier.relay.api.RelayConfig.Tls;
import io.redtier.relay.api.RelayStatus.Reason;
import io.redtier.testredis.NeedsServers;
import io.redtier.testredis.RedisNode;
import io.redtier.testredis.ServerLine;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;

/** Sources in each mode, with TLS, and in other versions. */
@Slow
class RelaySourcesIT extends RelayFixture {

    @Test
    void followsASentinelFailoverAndIsUnknownToTheSentinel() throws IOException {
        RedisNode primary = redis();
        primary.run("DEBUG POPULATE 1000");
        RedisNode replica = redis("replicaof " + primary.host + " " + RedisNode.PORT, "replica-priority 200");
        await().until(() -> replica.info("master_link_status"), "up"::equals);
        String sentinelHost = RedisNode.loopbackAddress(); // Nothing listens here.
        source = standalone(primary, null);
        startRelay();
        RedisNode follower = follower(PORT);
        awaitInSync(0, primary, follower);
        RedisNode sentinel = redis(
                "sentinel monitor old " + primary.host + " " + RedisNode.PORT + " 1",
                "sentinel down-after-milliseconds old 2000",
                "sentinel failover-timeout old 5000",
                "user copy on >secret +sentinel|get-master-addr-by-name");
        List<String> endpoints = List.of(sentinelHost + ":26379", sentinel.address());
        source = new Source("Sentinel", endpoints, null, "other", new Login("copy", "secret"), null);
        applyConfig();
        assertThat(awaitProblem(0, Reason.SourceNotPrimary).message()).contains("primaryName");
        source = new Source("Sentinel", endpoints, null, "old", new Login("copy", "secret"), null);
        applyConfig();
        // The sentinel reads both entries from the same reply.
        await().until(() -> !sentinel.info("master0").contains("slaves=0"));
        assertThat(sentinel.info("master0")).contains("slaves=1");
        assertThat(primary.info("slave1")).contains(",port=0,state=online");

        primary.close();
        await().until(() -> replica.info("role"), "master"::equals);
        replica.run("SET after-the-failover 1");

        awaitInSync(0, replica, follower);
        assertThat(status(0).primary()).isEqualTo(replica.address());
        assertThat(follower.info("master_host")).isEqualTo(host);
    }

    @Test
    void leavesAFormerPrimaryThatStillRunsWhenTheServiceLeadsToItsSuccessor() throws IOException {
        RedisNode primary = redis();
        primary.run("DEBUG POPULATE 1000");
        RedisNode replica = redis("replicaof " + primary.host + " " + RedisNode.PORT);
        await().until(() -> replica.info("master_link_status"), "up"::equals);
        try (Forwarder service = new Forwarder(primary)) {
            source = new Source("Standalone", List.of(service.address()), null, null, null, null);
            startRelay();
            RedisNode follower = follower(PORT);
            awaitInSync(0, primary, follower);

            replica.run("REPLICAOF NO ONE");
            service.leadTo(replica);
            replica.run("SET after-the-failover 1");

            awaitInSync(0, replica, follower);
        }
    }

    @Test
    void noticesThatTheSentinelsNameAnUnrelatedPrimaryWhileTheOldOneRuns() throws IOException {
        RedisNode old = redis();
        old.run("DEBUG POPULATE 1000");
        RedisNode unrelated = redis();
        unrelated.run("SET only-here 1");
        RedisNode sentinel = redis("sentinel monitor old " + old.host + " " + RedisNode.PORT + " 1");
        source = new Source("Sentinel", List.of(sentinel.address()), null, "old", null, null);
        startRelay();
        RedisNode follower = follower(PORT);
        awaitInSync(0, old, follower);

        sentinel.run("SENTINEL REMOVE old");
        sentinel.run("SENTINEL MONITOR old " + unrelated.host + " " + RedisNode.PORT + " 1");

        approved = List.of(awaitProblem(0, Reason.ResyncNeedsApproval).approval());
        assertThat(follower.keys()).isEqualTo(1000);
        applyConfig();
        awaitInSync(0, unrelated, follower);
    }

    @Test
    void followsAClusterFailoverAndStopsWhenSlotsMove() throws IOException {
        RedisNode first = redis("cluster-enabled yes");
        RedisNode second = redis("cluster-enabled yes");
        RedisNode replica = redis("cluster-enabled yes");
        first.run("CLUSTER ADDSLOTSRANGE 0 8191");
        second.run("CLUSTER ADDSLOTSRANGE 8192 16383");
        first.run("CLUSTER MEET " + second.host + " 6379");
        first.run("CLUSTER MEET " + replica.host + " 6379");
        String firstId = first.ask(Jedis::clusterMyId);
        await().untilAsserted(() -> replica.run("CLUSTER REPLICATE " + firstId));
        for (RedisNode node : List.of(first, second, replica)) {
            await().until(() -> node.ask(Jedis::clusterInfo).contains("cluster_state:ok")
                    && node.ask(Jedis::clusterNodes).contains("slave"));
        }
        first.run("SET b 1");
        second.run("SET a 1");
        source = new Source("Cluster", List.of(first.address()), null, null, null, null);
        shards = List.of(new Shard(PORT, "0-8191", null), new Shard(PORT + 1, "8192-16383", null));
        startRelay();
        RedisNode firstCopy = follower(PORT);
        RedisNode secondCopy = follower(PORT + 1);
        awaitInSync(0, first, firstCopy);
        awaitInSync(1, second, secondCopy);

        // The only endpoint is lost, so the relay has to ask the nodes that it has discovered.
        await().until(replica::keys, value -> value == 1);
        first.close();
        replica.run("CLUSTER FAILOVER TAKEOVER");
        await().untilAsserted(() -> replica.run("SET {b}2 1"));
        awaitInSync(0, replica, firstCopy);

        String replicaId = replica.ask(Jedis::clusterMyId);
        await().untilAsserted(() -> second.run("CLUSTER SETSLOT 9000 MIGRATING " + replicaId));
        assertThat(awaitProblem(1, Reason.SlotsChanged).message()).contains("8192-16383");
        await().until(() -> status(1).links().isEmpty());
        second.run("SET {a}2 1");
        second.run("CLUSTER SETSLOT 9000 STABLE");
        awaitInSync(1, second, secondCopy);

        second.run("CLUSTER DELSLOTS 9000");
        awaitProblem(1, Reason.SlotsChanged);
    }

    @Test
    void followsAClusterWithARangeForEverySlotAndRarelyAsksForAllRanges() throws IOException {
        List<RedisNode> primaries = List.of(redis("cluster-enabled yes"), redis("cluster-enabled yes"));
        shards = new ArrayList<>();
        for (int shard = 0; shard < 2; shard++) {
            int[] slots = IntStream.iterate(shard, slot -> slot < 16384, slot -> slot + 2)
                    .toArray();
            primaries.get(shard).ask(jedis -> jedis.clusterAddSlots(slots));
            shards.add(new Shard(
                    PORT + shard,
                    IntStream.of(slots).mapToObj(Integer::toString).collect(Collectors.joining(",")),
                    null));
        }
        RedisNode first = primaries.get(0);
        first.run("CLUSTER MEET " + primaries.get(1).host + " 6379");
        await().until(() ->
                primaries.stream().allMatch(node -> node.ask(Jedis::clusterInfo).contains("cluster_state:ok")));
        first.run("SET b 1");
        primaries.get(1).run("SET a 1");
        source = new Source("Cluster", List.of(first.address()), null, null, null, null);
        startRelay();

        awaitInSync(0, first, follower(PORT));
        awaitInSync(1, primaries.get(1), follower(PORT + 1));
        first.run("CONFIG RESETSTAT");
        await().until(() -> first.ask(jedis -> jedis.info("commandstats")).matches("(?s).*nodes:calls=\\d\\d.*"));
        assertThat(first.<String>ask(jedis -> jedis.info("commandstats"))).doesNotContain("cluster|slots");
    }

    @Test
    void usesTlsOnBothSidesAndVerifiesTheSource() throws IOException {
        RedisNode primary = redis();
        primary.run("DEBUG POPULATE 10000");
        Path ofSource = certificate("source", primary.host);
        Path ofTarget = certificate("target", host);
        primary.run("CONFIG SET tls-cert-file %1$s/tls.crt tls-key-file %1$s/tls.key tls-ca-cert-file %1$s/tls.crt"
                        .formatted(ofSource)
                + " tls-auth-clients yes tls-port 6380");
        String own = Files.readString(ofSource.resolve("tls.crt"));
        String key = Files.readString(ofSource.resolve("tls.key"));
        List<String> endpoints = List.of(primary.host + ":6380");
        String otherCa = Files.readString(ofTarget.resolve("tls.crt"));
        source = new Source("Standalone", endpoints, null, null, null, new Tls(otherCa, own, key));
        target = target(ofTarget, 0, 0);
        startRelay();
        RedisNode follower = follower(
                "redis-server",
                PORT,
                "tls-replication yes",
                "tls-cert-file " + ofTarget.resolve("tls.crt"),
                "tls-key-file " + ofTarget.resolve("tls.key"),
                "tls-ca-cert-file " + ofTarget.resolve("tls.crt"));
        assertThat(awaitProblem(0, Reason.SourceUnreachable).message()).contains("spec.tls");

        source = new Source("Standalone", endpoints, null, null, null, new Tls(own, own, key));
        applyConfig();
        awaitInSync(0, primary, follower);
        primary.run("SET later 1");
        awaitInSync(0, primary, follower);
    }

    private Path certificate(String name, String address) throws IOException {
        Path files = Files.createDirectory(directory.resolve(name));
        Process openssl = new ProcessBuilder(("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes"
                                + " -keyout tls.key -out tls.crt -subj /CN=" + name + " -addext subjectAltName=IP:"
                                + address)
                        .split(" "))
                .directory(files.toFile())
                .start();
        assertThat(openssl.onExit().join().exitValue()).isZero();
        return files;
    }

    /** Both sides enable the replication that uses a second connection, which the relay must not pass on. */
    @ParameterizedTest
    @CsvSource({
        "VALKEY_8_0, dual-channel-replication-enabled yes",
        "VALKEY_9_1, dual-channel-replication-enabled yes",
        "REDIS_8_0, repl-rdb-channel yes",
        "REDIS_8_8, repl-rdb-channel yes"
    })
    @NeedsServers
    void copiesOtherServersButNotToAnOlderOne(ServerLine line, String twoConnections) throws IOException {
        RedisNode primary = server(line.program(), twoConnections);
        primary.run("DEBUG POPULATE 1000");
        source = standalone(primary, null);
        startRelay();
        RedisNode follower = follower(line.program(), PORT, twoConnections);
        awaitInSync(0, primary, follower);
        primary.run("SET later 1");
        awaitInSync(0, primary, follower);

        target = target(null, 10, 0);
        applyConfig();
        follower(PORT);
        awaitProblem(0, Reason.RdbVersionTooNew);
    }
}
