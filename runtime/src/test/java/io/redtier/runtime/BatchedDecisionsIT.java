package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.document;
import static io.redtier.runtime.testing.Documents.limit;
import static io.redtier.runtime.testing.Documents.standalone;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LimitEntry.Algorithm;
import io.redtier.runtime.document.LimitEntry.Rate;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.RoundTrips;
import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientPauseMode;

/** Rate limit decisions about many requests in one call, as the sidecar makes them. */
@Timeout(180)
class BatchedDecisionsIT {
    private static final int REQUESTS = 60;
    private static final Rate RATE = new Rate(40, Duration.ofDays(1), null);

    private static RedisServers servers;
    private static RedisServers.Server server;

    @BeforeAll
    static void start() {
        servers = new RedisServers();
        server = servers.primary();
    }

    @AfterAll
    static void stop() throws IOException {
        servers.close();
    }

    private static Redtier redtier(LimitEntry limit) {
        Redtier redtier = Instances.patient()
                .document(document(standalone(server.address()), Map.of("l", limit)))
                .build();
        Instances.awaitConnected(redtier);
        return redtier;
    }

    @Test
    void requestsThatAreAskedTogetherAreOneCallAndDecidedInTurn() throws Exception {
        List<RequestAttributes> requests = new ArrayList<>();
        for (int i = 0; i < REQUESTS; i++) {
            String user = i == 7 ? "other" : "hot";
            requests.add(RequestAttributes.builder()
                    .method("GET")
                    .path("/api/products")
                    .headers(name -> name.equals("X-User-Id") ? user : null)
                    .build());
        }
        List<Decision> decisions = new ArrayList<>();
        try (Redtier redtier = redtier(limit("l", Algorithm.FixedWindow, RATE))) {
            List<String> sent = RoundTrips.during(
                    server, "rl:shop", () -> decisions.addAll(redtier.limiter().checkAll(requests)));
            // The server may have to be told the script first.
            assertThat(sent).hasSizeLessThanOrEqualTo(2);
        }
        assertThat(decisions.remove(7).limits().get(0).remaining()).isEqualTo(RATE.limit() - 1);
        for (int i = 0; i < decisions.size(); i++) {
            assertThat(decisions.get(i).allowed()).as("request " + i).isEqualTo(i < RATE.limit());
            assertThat(decisions.get(i).limits().get(0).remaining()).isEqualTo(Math.max(0, RATE.limit() - 1 - i));
        }
    }

    @Test
    void somethingElseIsDoneOnceWhileRedisDecides() {
        RequestAttributes request =
                RequestAttributes.builder().method("GET").path("/x").build();
        AtomicInteger done = new AtomicInteger();
        try (Redtier redtier = redtier(limit("l", Algorithm.FixedWindow, RATE));
                Jedis redis = server.connect()) {
            redis.clientPause(TimeUnit.MINUTES.toMillis(2), ClientPauseMode.WRITE);
            // Nothing is decided before it has run.
            List<Decision> decisions = redtier.limiter().checkAll(List.of(request, request), () -> {
                done.incrementAndGet();
                redis.clientUnpause();
            });
            assertThat(decisions).allMatch(decision -> decision.allowed() && !decision.degraded());
            assertThat(done).hasValue(1);

            redtier.limiter().checkAll(List.of(), done::incrementAndGet);
            assertThat(done).as("with nothing to ask").hasValue(2);
        }
    }
}
