package io.redtier.sidecar;

import static io.redtier.sidecar.ApiWorld.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.sidecar.ApiWorld.Reply;
import io.redtier.sidecar.api.ApiLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The leases of the local API while Redis is unavailable. */
@Timeout(300)
class LocalApiLoadsIT {
    private static final String POLICIES = """
            caches.shared.ttl=1h
            caches.shared.stampede-protection.lease=10m
            caches.shared.stampede-protection.max-wait=10m
            caches.hasty.ttl=1h
            caches.hasty.stampede-protection.lease=200ms
            caches.hasty.stampede-protection.max-wait=0s
            caches.hasty.load-limit.max-concurrent=1
            caches.hasty.load-limit.queue-timeout=100s
            caches.full.ttl=1h
            caches.full.stampede-protection.lease=100s
            caches.full.load-limit.max-concurrent=1
            caches.full.load-limit.max-queued=0
            """;

    private static ApiWorld world;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        world = new ApiWorld(directory, POLICIES, ApiLimits.DEFAULT, Map.of());
        world.redis.close();
    }

    @AfterAll
    static void stop() {
        world.close();
    }

    private static String lease(Reply read) {
        assertThat(read.get("status")).isEqualTo("miss");
        return read.get("lease");
    }

    private static List<CompletableFuture<Reply>> waiting(String key) {
        var reads =
                IntStream.range(0, 5).mapToObj(i -> world.start("GET", key, "")).toList();
        patiently().until(() -> world.management("/metrics"), text -> text.contains("waiting{cache=\"shared\"} 5."));
        patiently().during(Duration.ofSeconds(1)).until(() -> reads.stream().noneMatch(CompletableFuture::isDone));
        return new ArrayList<>(reads);
    }

    /** Removes the one read that has got the next lease. */
    private static String nextLease(List<CompletableFuture<Reply>> reads) {
        patiently().until(() -> reads.stream().filter(CompletableFuture::isDone).count(), count -> count == 1);
        Reply first =
                reads.stream().filter(CompletableFuture::isDone).toList().get(0).join();
        reads.removeIf(CompletableFuture::isDone);
        return lease(first);
    }

    @Test
    void aPutPassesTheValueToTheCallersThatWaitedBeforeItsLease() {
        String key = "caches/shared/keys/42";
        String first = lease(world.call("GET", key));
        var reads = waiting(key);
        assertThat(world.call("PUT", key + "?lease=" + first, "\"old\"").get("stored"))
                .isEqualTo("false");

        assertThat(world.call("PUT", key + "?lease=" + nextLease(reads), "\"new\"")
                        .get("stored"))
                .isEqualTo("false");
        assertThat(reads).allSatisfy(read -> assertThat(read.join().json().getMap())
                .isEqualTo(Map.of("status", "hit", "value", "new")));
    }

    @Test
    void callersGetAnErrorAfterTwoFailedLoads() {
        String key = "caches/shared/keys/failing";
        String lease = lease(world.call("GET", key));
        var reads = waiting(key);
        for (String query : List.of("", "?failed=true")) {
            assertThat(world.call("DELETE", key + "/leases/" + lease + query).status())
                    .isEqualTo(204);
            lease = nextLease(reads);
        }
        world.call("DELETE", key + "/leases/" + lease + "?failed=true");
        assertThat(reads).hasSize(3).allMatch(read -> read.join().problem().equals("503 load-failed"));
    }

    @Test
    void afterTwoReleasedLoadsEveryCallerGetsALease() {
        String key = "caches/shared/keys/released";
        String lease = lease(world.call("GET", key));
        var reads = waiting(key);
        for (int releases = 0; releases < 2; releases++) {
            world.call("DELETE", key + "/leases/" + lease);
            lease = nextLease(reads);
        }
        world.call("DELETE", key + "/leases/" + lease);
        assertThat(reads).map(read -> lease(read.join())).hasSize(3).doesNotHaveDuplicates();
    }

    @Test
    void aLeaseTakesASlotUntilItEnds() {
        String lease = lease(world.call("GET", "caches/full/keys/1"));
        Reply rejected = world.call("GET", "caches/full/keys/2");
        assertThat(rejected.problem()).isEqualTo("503 load-rejected");
        assertThat(rejected.get("detail")).contains("loadLimit.maxConcurrent (1)");

        world.call("PUT", "caches/full/keys/1?lease=" + lease, "1");
        assertThat(lease(world.call("GET", "caches/full/keys/2"))).isNotEqualTo(lease);
    }

    @Test
    void aForgottenLeaseFreesItsSlotAndALatePutSucceeds() {
        String forgotten = lease(world.call("GET", "caches/hasty/keys/1"));
        lease(world.call("GET", "caches/hasty/keys/2"));
        lease(world.call("GET", "caches/hasty/keys/1"));
        assertThat(world.call("PUT", "caches/hasty/keys/1?lease=" + forgotten, "1")
                        .get("stored"))
                .isEqualTo("false");
    }
}
