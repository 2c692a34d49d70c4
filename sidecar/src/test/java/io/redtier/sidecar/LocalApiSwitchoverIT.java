package io.redtier.sidecar;

import static io.redtier.sidecar.ApiWorld.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.sidecar.ApiWorld.Reply;
import io.redtier.sidecar.api.ApiLimits;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientPauseMode;
import redis.clients.jedis.params.ClientKillParams;

/** The local API with the default settings, while Redis pauses writes and then disconnects its clients. */
@Timeout(300)
class LocalApiSwitchoverIT {
    private static final String POLICIES = """
            caches.products.ttl=1h
            caches.products.tags.enabled=true
            locks.payment.lease=60s
            queues.mails.workers=4
            """;
    /** More than the API has threads. */
    private static final int JOBS = 30;

    @Test
    void writesWaitAndHitsAreServed(@TempDir Path directory) throws Exception {
        try (JobApp app = new JobApp();
                ApiWorld world = new ApiWorld(
                        directory,
                        POLICIES,
                        ApiLimits.DEFAULT,
                        Map.of("REDTIER_APP_PORT", Integer.toString(app.port), "REDTIER_JOB_QUEUES", "mails"),
                        defaults -> defaults);
                Jedis redis = new Jedis(HostAndPort.from(world.redis.address()))) {
            app.listen();
            patiently().until(() -> world.call("PUT", "caches/products/keys/42?tag=tea", "1")
                    .get("stored")
                    .equals("true"));
            String renewed = acquire(world, "renewed");
            String released = acquire(world, "released");
            world.call("POST", "queues/mails/jobs?id=canceled&delay=1h", "1");

            redis.clientPause(60_000, ClientPauseMode.WRITE);
            long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(1500);
            List<CompletableFuture<Reply>> calls = new ArrayList<>(List.of(
                    world.start("POST", renewed + "/renew", ""),
                    world.start("DELETE", released, ""),
                    world.start("PUT", "caches/products/keys/43", "1"),
                    world.start("DELETE", "caches/products/keys/44", ""),
                    world.start("POST", "caches/products/bulk/put", "{\"values\":{\"45\":1}}"),
                    world.start("POST", "caches/products/bulk/invalidate", "{\"keys\":[\"46\"]}"),
                    world.start("POST", "locks/payment/keys/new/leases", ""),
                    world.start("DELETE", "queues/mails/jobs/canceled", "")));
            for (int i = 0; i < JOBS; i++) {
                calls.add(world.start("POST", "queues/mails/jobs", "1"));
            }
            while (System.nanoTime() - end < 0) {
                assertThat(world.call("GET", "caches/products/keys/42").get("status"))
                        .isEqualTo("hit");
                TimeUnit.MILLISECONDS.sleep(20);
            }
            redis.clientKill(new ClientKillParams().skipMe(ClientKillParams.SkipMe.YES));
            redis.clientUnpause();

            assertThat(calls).map(CompletableFuture::join).allMatch(reply -> reply.status() < 300);
            assertThat(world.java.lock("payment").tryAcquire("released")).isPresent();
            patiently()
                    .until(() -> app.received.size() >= JOBS
                            && world.call("GET", "queues/mails").get("running").equals("0"));
            assertThat(app.received)
                    .map(job -> job.getString("id"))
                    .hasSize(JOBS)
                    .doesNotHaveDuplicates();
        }
    }

    private static String acquire(ApiWorld world, String key) {
        String leases = "locks/payment/keys/" + key + "/leases";
        return leases + "/" + world.call("POST", leases).get("id");
    }
}
