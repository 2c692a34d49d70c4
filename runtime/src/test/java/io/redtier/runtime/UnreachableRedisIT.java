package io.redtier.runtime;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.testing.CapturedLog;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.RedisClusters;
import io.redtier.testredis.RedisServers;
import io.redtier.testredis.RedisServers.Server;
import io.redtier.testredis.Slow;
import io.redtier.testredis.SlowLink;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What an instance logs while it cannot reach Redis. */
@Timeout(300)
class UnreachableRedisIT {
    private static final String CLUSTER = "Redis cluster " + Documents.CLUSTER;

    private final RedisServers servers = new RedisServers();

    @AfterEach
    void stop() throws IOException {
        servers.close();
    }

    @Test
    void logsAFewLinesInStandaloneMode() {
        Server primary = servers.primary();
        expectFewLines(Documents.standalone(primary.address()), CLUSTER, primary::kill, () -> servers.restart(primary));
    }

    @Test
    void logsAFewLinesWithoutSentinels() throws IOException {
        Server primary = servers.primary();
        List<Server> sentinels = servers.sentinels("shop", primary, 0);
        try (SlowLink service = new SlowLink(sentinels.get(0).port(), Duration.ZERO)) {
            Runnable outage = () -> List.of(sentinels.get(0), primary).forEach(Server::kill);
            expectFewLines(Documents.sentinel(List.of(service.address())), CLUSTER, outage, () -> {
                servers.restart(primary);
                service.redirect(sentinels.get(1).port());
            });
        }
    }

    @Test
    @Slow
    void logsAFewLinesInClusterMode() {
        RedisClusters nodes = RedisClusters.start(servers, false);
        expectFewLines(
                Documents.cluster(nodes.endpoints()),
                "a shard of " + CLUSTER,
                () -> nodes.primaries().forEach(Server::suspend),
                () -> nodes.primaries().forEach(Server::resume));
    }

    private static void expectFewLines(ClusterEntry cluster, String subject, Runnable outage, Runnable repair) {
        try (CapturedLog log = new CapturedLog();
                Redtier redtier = Redtier.builder()
                        .retryFor(Duration.ofSeconds(2))
                        .document(Documents.document(cluster))
                        .build()) {
            Instances.awaitConnected(redtier);
            int before = log.lines().size();

            outage.run();
            assertThatThrownBy(() -> redtier.lock("payment").acquire("7").close())
                    .isInstanceOf(RedisUnavailableException.class);
            Cache<String> products = redtier.cache("products", String.class);
            for (int i = 0; i < 20; i++) {
                assertThat(products.put("42", "lamp")).isFalse();
                assertThat(products.invalidate("43")).isFalse();
                assertThat(products.invalidateTags("lamps")).isFalse();
            }
            awaitLast(log, subject, "unavailable");
            repair.run();
            awaitLast(log, subject, "is available again");

            assertThat(log.lines().stream().skip(before))
                    .hasSizeLessThan(20)
                    .anyMatch(line -> line.contains("could not store values"))
                    .anyMatch(line -> line.contains("could not invalidate values"))
                    .anyMatch(line -> line.contains("could not invalidate tags"));
        }
    }

    private static void awaitLast(CapturedLog log, String subject, String words) {
        eventually(words).until(log::lines, lines -> lines.stream()
                .filter(line -> line.contains(" - " + subject))
                .reduce("", (earlier, later) -> later)
                .contains(words));
    }
}
