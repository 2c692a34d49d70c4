package io.redtier.sidecar;

import static io.redtier.sidecar.ServiceWorld.header;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.RequestAttributes;
import io.redtier.sidecar.config.SidecarConfig;
import io.redtier.sidecar.proxy.LoadLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** Requests that a gateway has counted, and that the sidecar or the library then rejects. */
@Timeout(300)
class RejectedRequestsIT {
    private static final String TICKET = "Redtier-Counted";
    private static final List<String> LIMITS = List.of("FixedWindow", "SlidingWindowLog", "TokenBucket");
    private static ServiceWorld world;
    private static Redtier library;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        world = new ServiceWorld(directory, documents -> {
            documents
                    .route("/", "both")
                    .settings("both", "{'targetsWorkloads':true}")
                    // Only the app applies a limit by principal.
                    .limit(
                            "both",
                            "closed",
                            "{'when':{'paths':['/closed']},'key':[{'from':'Principal'}],'rate':{'limit':0,'window':'1h'}}")
                    .limit(
                            "both",
                            "per-user",
                            "{'when':{'headers':[{'name':'X-User'}]},'key':[{'from':'Header','name':'X-User'}]}");
            LIMITS.forEach(name -> documents.limit(
                    "both", name, "{'algorithm':'" + name + "','rate':{'limit':9,'window':'24h'},'cost':3}"));
        });
        library = workload().build();
    }

    private static Redtier.Builder workload() {
        return Redtier.builder().document(world.documents.ofWorkload("both")).commandTimeout(Duration.ofSeconds(10));
    }

    @AfterAll
    static void stop() {
        library.close();
        world.close();
    }

    private static String ticket(String client, String... headers) {
        return header(world.check(client, "/closed", headers), TICKET);
    }

    /** The app sees only the gateway's address. */
    private static RequestAttributes.Builder request(String path, String ticket) {
        return RequestAttributes.builder().path(path).clientIp("10.0.0.1").header(TICKET, ticket);
    }

    private static long remaining(String limit, String subject) {
        return library.limiter().peek(limit, subject, 1).limits().get(0).remaining();
    }

    private static List<Long> remaining(String client) {
        return LIMITS.stream().map(limit -> remaining(limit, client)).toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRejectionRefundsTheGatewaysCountOnce(boolean async) {
        String client = world.newClient();
        String served = ticket(client);
        String rejected = ticket(client);
        assertThat(library.limiter().check(request("/", served).build()).allowed())
                .isTrue();
        assertThat(remaining(client)).containsOnly(3L);

        for (String ticket : List.of(rejected, rejected, served, "0".repeat(32))) {
            RequestAttributes request = request("/closed", ticket).build();
            assertThat((async
                                    ? library.asyncLimiter()
                                            .check(request)
                                            .toCompletableFuture()
                                            .join()
                                    : library.limiter().check(request))
                            .allowed())
                    .isFalse();
            assertThat(remaining(client)).containsOnly(6L);
        }
    }

    @Test
    void aRejectionRefundsLimitsAndSubjectsThatTheAppDoesNotMatch() {
        String client = world.newClient();
        String renamed = ticket(client, "X-User", "ann");
        String removed = ticket(client, "X-User", "ann");
        assertThat(remaining("per-user", "ann")).isZero();

        library.limiter()
                .check(request("/closed", renamed).header("X-User", "bob").build());
        library.limiter().check(request("/closed", removed).build());

        assertThat(remaining("per-user", "ann")).isEqualTo(2);
    }

    @Test
    void aShedRequestIsRefunded() {
        String client = world.newClient();
        String ticket = ticket(client);
        SidecarConfig config = new SidecarConfig(
                "127.0.0.1",
                0,
                "127.0.0.1",
                1,
                SidecarConfig.AppProtocol.Http1,
                SidecarConfig.SourceAddress.Pod,
                0,
                List.of(),
                Duration.ZERO,
                "",
                null);
        try (Sidecar full = new Sidecar(config, workload(), new LoadLimits(100, 0, 100, 100))) {
            full.start();
            assertThat(world.get(full.port(), "/", TICKET, ticket).statusCode()).isEqualTo(503);

            eventually().untilAsserted(() -> assertThat(remaining(client)).containsOnly(9L));
        }
    }

    @Test
    void aTicketCountsWithoutAReceiptButAReceiptNeedsItsTicket() {
        String client = world.newClient();
        String current = ticket(client);
        String withoutReceipt = "1".repeat(32);
        try (Jedis redis = world.jedis()) {
            for (String limit : LIMITS) {
                assertThat(redis.getDel("rl:shop:both:" + limit + ":{" + current + "}:counted"))
                        .isEqualTo("*");
                redis.set("rl:shop:both:" + limit + ":{" + withoutReceipt + "}:counted", "*");
            }
        }

        library.limiter().check(request("/closed", current).build());
        assertThat(remaining(client))
                .as("a receipt without its ticket refunds nothing")
                .containsOnly(6L);
        assertThat(library.limiter().check(request("/", withoutReceipt).build()).limits())
                .isEmpty();
    }
}
