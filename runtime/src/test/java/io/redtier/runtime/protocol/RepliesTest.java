package io.redtier.runtime.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.protocol.InfoReply.Replica;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RepliesTest {
    @ParameterizedTest
    @CsvSource({
        "10.0.0.1:6379, 10.0.0.1, 10.0.0.1:6379",
        "redis.shop:6379, redis.shop, redis.shop:6379",
        "fd00::1:2:6379, fd00::1:2, [fd00::1:2]:6379",
        "[::1]:6379, ::1, [::1]:6379"
    })
    void parsesAddresses(String text, String host, String written) {
        assertThat(NodeAddress.parse(text))
                .isEqualTo(new NodeAddress(host, 6379))
                .hasToString(written);
    }

    @Test
    void readsTheReplicasInInfo() {
        InfoReply info = InfoReply.parse("""
                # Replication\r
                role:master\r
                slave0:ip=0.0.0.0,redtier-relay-port=-1,port=0,state=online,offset=14,lag=0\r
                slave1:ip=fd00::8,port=6379,state=online,offset=15,lag=0\r
                slave2:ip=10.0.0.9,port=6380,state=wait_bgsave,offset=0,lag=0\r
                """);

        assertThat(info.replicas())
                .containsExactly(
                        new Replica(new NodeAddress("0.0.0.0", 0), true, 14),
                        new Replica(new NodeAddress("fd00::8", 6379), true, 15),
                        new Replica(new NodeAddress("10.0.0.9", 6380), false, 0));
        assertThat(info.replicas().stream().map(replica -> replica.address().isRelayLink()))
                .containsExactly(true, false, false);
        assertThat(InfoReply.parse("role:slave\nmaster_host:fd00::1\nmaster_port:6379")
                        .primary())
                .isEqualTo(new NodeAddress("fd00::1", 6379));
    }

    @Test
    void readsTheServerAndItsKeysInInfo() {
        InfoReply info = InfoReply.parse("""
                redis_version:7.2.4
                valkey_version:8.0.1
                server_mode:cluster
                module:name=search,ver=1
                module:name=json,ver=2
                db0:keys=3,expires=1
                db12:keys=4,expires=0
                db0_distrib_strings_sizes:keys=9
                """);

        assertThat(info.server()).isEqualTo("Valkey 8.0.1");
        assertThat(info.isClusterNode()).isTrue();
        assertThat(info.modules()).containsExactly("json", "search");
        assertThat(info.databases()).isEqualTo(Map.of(0, 3L, 12, 4L));
    }

    @ParameterizedTest
    @CsvSource({"17, 17", "-1, -1", "'', 0", "unknown, 0", "1.5, 0", "9223372036854775807, 0"})
    void readsAnUnusableNumberAsZero(String text, long number) {
        assertThat(InfoReply.parse("field:" + text).number("field")).isEqualTo(number);
    }

    @Test
    void readsClusterNodes() {
        List<ClusterNode> nodes = ClusterNode.parseAll("""
                b fd00::1:2:6379@16379,host-b,shard-id=7 slave,fail? a 0 17 3 disconnected
                a ::1:6379@16379 myself,master - 0 0 3 connected 0-5460 7000 [77->-c] [93-<-b]
                c :0@0 master,noaddr - 0 0 1 disconnected 1-x
                """);
        ClusterNode self = ClusterNode.self(nodes).orElseThrow();

        assertThat(nodes).extracting(ClusterNode::ip).containsExactly("fd00::1:2", "::1", "");
        assertThat(nodes).extracting(ClusterNode::primaryId).containsExactly("a", "", "");
        assertThat(nodes).extracting(ClusterNode::slots).containsExactly("", "0-5460,7000", "");
        assertThat(nodes.get(0).has("fail")).isFalse();
        assertThat(self.migrating()).isEqualTo(Map.of(77, "c"));
        assertThat(self.importing()).isEqualTo(Map.of(93, "b"));
    }

    @Test
    void readsClusterSlots() {
        Object range = List.of(0L, 5460L, node("fd00::1", 7000), node("", 7001), node("?", 7002), node(null, 7003));

        assertThat(SlotRange.of(Resp.of(range), "::1").nodes())
                .map(NodeAddress::toString)
                .containsExactly("[fd00::1]:7000", "[::1]:7001", "[::1]:7002", "[::1]:7003");
        assertThat(SlotRange.parseAll("1-3,7,9-8,16383-99999,").stream()).containsExactly(1, 2, 3, 7, 16383);
    }

    private static List<Object> node(String host, long port) {
        return Arrays.asList(host == null ? null : host.getBytes(StandardCharsets.UTF_8), port);
    }

    @Test
    void readsTheRepliesOfASentinel() {
        SentinelEntry replica = new SentinelEntry(Map.of("ip", "fd00::2", "port", "6379", "flags", "s_down,slave"));

        assertThat(replica.address()).isEqualTo(new NodeAddress("fd00::2", 6379));
        assertThat(replica.isDown()).isTrue();
        assertThat(SentinelEntry.primary(List.of("fd00::1", "6379"))).contains(new NodeAddress("fd00::1", 6379));
        assertThat(SentinelEntry.primary(List.of())).isEmpty();
        assertThat(SentinelEntry.primary(null)).isEmpty();
    }
}
