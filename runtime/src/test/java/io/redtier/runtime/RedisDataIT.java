package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.document;
import static io.redtier.runtime.testing.Documents.standalone;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.RedisData.Scored;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.RoundTrips;
import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class RedisDataIT {
    private static RedisServers servers;
    private static RedisServers.Server server;
    private static Redtier redtier;
    private static RedisData redis;

    @BeforeAll
    static void start() {
        servers = new RedisServers();
        server = servers.primary();
        redtier = Instances.patient()
                .document(document(standalone(server.address())))
                .build();
        Instances.awaitConnected(redtier);
        redis = redtier.redis();
    }

    @AfterAll
    static void stop() throws IOException {
        redtier.close();
        servers.close();
    }

    @Test
    void aLeaderboard() {
        RedisData.SortedSet board = redis.sortedSet("board");
        assertThat(board.add("alice", 10)).isTrue();
        assertThat(board.add("alice", 20)).isFalse();
        board.add("bob", 30);
        assertThat(board.increment("carol", 5.5)).isEqualTo(5.5);
        assertThat(board.top(0, 2)).containsExactly(new Scored("bob", 30), new Scored("alice", 20));
        assertThat(board.rankFromTop("carol")).hasValue(2);
        assertThat(board.rankFromTop("nobody")).isEmpty();
        assertThat(board.score("alice")).hasValue(20);
        assertThat(board.score("nobody")).isEmpty();
        assertThat(board.keepTop(2)).isEqualTo(1);
        assertThat(board.keepTop(2)).isZero();
        assertThat(board.remove("bob")).isTrue();
        assertThat(board.size()).isEqualTo(1);
    }

    @Test
    void pagesStayTheSameWhileASortedSetGrowsAtItsTop() {
        RedisData.SortedSet feed = redis.sortedSet("pages");
        assertThat(feed.addAll(Map.of("a", 1.0, "b", 2.0, "c", 3.0, "c2", 3.0))).isEqualTo(4);
        assertThat(feed.below(Double.POSITIVE_INFINITY, 2)).containsExactly(new Scored("c2", 3), new Scored("c", 3));
        feed.add("d", 4);
        assertThat(feed.below(3, 10)).containsExactly(new Scored("b", 2), new Scored("a", 1));
        assertThat(feed.below(1, 10)).isEmpty();
        assertThat(feed.countAbove(2)).isEqualTo(3);
        assertThat(feed.countAbove(3)).isEqualTo(1);
        assertThat(feed.countAbove(4)).isZero();
    }

    @Test
    void aPostReachesAllExistingFeeds() {
        List<String> feeds = IntStream.range(0, 1500).mapToObj(i -> "feed:" + i).toList();
        for (String feed : List.of("feed:0", "feed:1499")) {
            redis.sortedSet(feed).addAll(Map.of("1", 1.0, "2", 2.0, "3", 3.0));
        }
        assertThat(redis.addToExisting(feeds, "4", 4, 3)).isEqualTo(2);
        assertThat(redis.sortedSet("feed:1499").top(0, 9))
                .containsExactly(new Scored("4", 4), new Scored("3", 3), new Scored("2", 2));
        assertThat(redis.sortedSet("feed:7").size()).isZero();
        assertThat(redis.addToExisting(List.of(), "5", 5, 3)).isZero();
        assertThatThrownBy(() -> redis.addToExisting(List.of("feed:0", ""), "5", 5, 3))
                .hasMessageContaining("the name is empty");
        redis.counter("no-feed").add(1);
        assertThatThrownBy(() -> redis.addToExisting(List.of("feed:0", "no-feed"), "5", 5, 3))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("one of the keys holds another data type; use another name, or delete the key");
    }

    @Test
    void aPolicyOfTheWorkloadsNamespaceNeedsNoNamespace() {
        redtier.redis("catalog").counter("by-name").add(3);
        assertThat(redtier.redis("shop/catalog").counter("by-name").get()).isEqualTo(3);
        assertThatThrownBy(() -> redtier.redis("other").counter("c").get())
                .isInstanceOf(UnknownPolicyException.class)
                .hasMessageContaining("no CachePolicy \"shop/other\"");
    }

    @Test
    void attendanceVisitorsAndRecentItems() {
        RedisData.Bitmap day = redis.bitmap("present:2026-11-24");
        assertThat(day.set(7, true)).isFalse();
        assertThat(day.set(7, true)).isTrue();
        assertThat(day.get(7)).isTrue();
        assertThat(day.get(8)).isFalse();
        assertThat(day.count()).isEqualTo(1);
        RedisData.HyperLogLog visitors = redis.hyperLogLog("visitors");
        assertThat(visitors.add("a", "b")).isTrue();
        assertThat(visitors.add("a")).isFalse();
        assertThat(visitors.count()).isEqualTo(2);
        RedisData.RedisList recent = redis.list("recent");
        assertThat(IntStream.range(0, 5).mapToLong(i -> recent.pushHead("p" + i, 3)))
                .containsExactly(1L, 2L, 3L, 3L, 3L);
        assertThat(recent.range(0, 10)).containsExactly("p4", "p3", "p2");
        assertThat(recent.pushTail("last")).isEqualTo(4);
        assertThat(recent.popHead()).contains("p4");
        assertThat(recent.size()).isEqualTo(3);
    }

    @Test
    void aStockNeverFallsBelowZero() {
        RedisData.Counter stock = redis.counter("stock:{1}");
        assertThat(stock.get()).isZero();
        assertThat(stock.add(100)).isEqualTo(100);
        long taken = IntStream.range(0, 300)
                .parallel()
                .filter(i -> stock.takeIfEnough(1).isPresent())
                .count();
        assertThat(taken).isEqualTo(100);
        assertThat(stock.get()).isZero();
        assertThat(stock.add(Long.MAX_VALUE)).isEqualTo(Long.MAX_VALUE);
        assertThat(stock.takeIfEnough(Long.MAX_VALUE - 1)).hasValue(1);
    }

    @Test
    void pointsAreMovedAsAWholeOrNotAtAll() {
        RedisData.Counter alice = redis.counter("points:alice");
        RedisData.Counter bob = redis.counter("points:bob");
        alice.add(1000);
        long moved = IntStream.range(0, 300)
                .parallel()
                .filter(i -> alice.transferIfEnough("points:bob", 7).isPresent())
                .count();
        assertThat(moved).isEqualTo(142);
        assertThat(alice.get()).isEqualTo(6);
        assertThat(bob.get()).isEqualTo(994);
        redis.list("no-counter").pushTail("x");
        assertThatThrownBy(() -> alice.transferIfEnough("no-counter", 1)).isInstanceOf(IllegalStateException.class);
        assertThat(alice.get()).isEqualTo(6);
        assertThatThrownBy(() -> alice.transferIfEnough("points:alice", 1))
                .hasMessage("both names are \"points:alice\"; use two different names");

        RedisData.Counters sizes = redis.counters("stock:shirt");
        assertThat(sizes.add("M", 5)).isEqualTo(5);
        assertThat(sizes.add("M", -2)).isEqualTo(3);
        sizes.add("L", 1);
        assertThat(sizes.get("M")).isEqualTo(3);
        assertThat(sizes.get("XL")).isZero();
        assertThat(sizes.all()).isEqualTo(Map.of("M", 3L, "L", 1L));
    }

    @Test
    void everyKeyIsUnderThePrefixAndEveryCallIsOneRoundTrip() throws Exception {
        RedisData.RedisList list = redis.list("trips");
        list.pushHead("warm", 1);
        assertThat(RoundTrips.during(server, "trips", () -> {
                    list.pushHead("x", 2);
                    list.range(0, 2);
                    assertThat(redis.timeToLive("trips")).isEmpty();
                    assertThat(redis.expire("trips", Duration.ofMinutes(1))).isTrue();
                    assertThat(redis.timeToLive("trips")).isPresent();
                    assertThat(redis.delete("trips")).isTrue();
                    assertThat(redis.delete("trips")).isFalse();
                }))
                .hasSize(7)
                .allMatch(line -> line.contains("\"catalog:trips\""));
        assertThat(redis.expire("trips", Duration.ofMinutes(1))).isFalse();
    }

    @Test
    void badInputIsNamed() {
        assertThatThrownBy(() -> redis.counter("")).hasMessage("the name is empty; use 1 to 1024 characters");
        assertThatThrownBy(() -> redis.counter("x".repeat(1025)))
                .hasMessage("the name has 1025 characters; use at most 1024");
        assertThatThrownBy(() -> redis.bitmap("b").set(1L << 32, true))
                .hasMessage("bit 4294967296 is out of range; use 0 to 4294967295");
        assertThatThrownBy(() -> redis.list("l").pushHead("x", 0)).hasMessage("keep is 0; use 1 or more");
        redis.counter("number").add(1);
        assertThatThrownBy(() -> redis.list("number").size())
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("the key catalog:number holds another data type; use another name, or delete the key");
        assertThatThrownBy(() -> redis.list("number").pushHead("x", 1)).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> redtier.redis("shop/other").counter("x").get())
                .isInstanceOf(UnknownPolicyException.class)
                .hasMessage("the policy document has no CachePolicy \"shop/other\"; it defines [shop/catalog]");
    }

    @Test
    void sharesTheBreakerAndIsCounted() {
        RedisServers.Server own = servers.primary();
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        PolicyDocument document = document(standalone(own.address()), Map.of());
        try (Redtier alone =
                Instances.patient().document(document).meterRegistry(meters).build()) {
            Instances.awaitConnected(alone);
            own.kill();
            for (int i = 0; i < 10; i++) {
                assertThatThrownBy(() -> alone.redis().counter("c").add(1))
                        .isInstanceOf(RedisUnavailableException.class);
            }
            assertThat(alone.health().clusters()).containsEntry(Documents.CLUSTER, false);
            assertThat(meters.counter("redtier.redis.errors", "cluster", Documents.CLUSTER)
                            .count())
                    .isGreaterThanOrEqualTo(10);
        }
    }
}
