package io.redtier.sidecar;

import static io.redtier.sidecar.ApiWorld.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Redtier;
import io.redtier.sidecar.Collector.Span;
import io.redtier.sidecar.api.ApiLimits;
import io.redtier.sidecar.config.SidecarConfig;
import io.redtier.sidecar.proxy.LoadLimits;
import io.redtier.sidecar.trace.TraceExport;
import io.redtier.testredis.RedisProcess;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The spans of the local API and of delivered jobs. Every key, subject and ID contains "secret". */
@Timeout(300)
class LocalApiTracingIT {
    private static final String TRACE = "1".repeat(32);
    private static final String CALLER = "2".repeat(16);
    private static final String SAMPLED = "00-" + TRACE + "-" + CALLER + "-01";

    private int port;

    @Test
    void callsAndTheirJobsContinueTheCallersTrace(@TempDir Path directory) throws IOException {
        List<String> delivered = new CopyOnWriteArrayList<>();
        try (RedisProcess redis = RedisProcess.start(directory);
                Collector collector = new Collector();
                Origin app = new Origin();
                Sidecar sidecar = sidecar(redis, app, collector)) {
            app.answer("/_redtier/jobs/mails", request -> {
                delivered.add(String.valueOf(request.getHeader("traceparent")));
                request.response().end();
            });
            sidecar.start(1, ApiLimits.DEFAULT);
            port = sidecar.localApi().server().port();
            patiently().until(() -> call("GET", "queues/mails", "", "nonsense"), value -> value == 200);

            assertThat(call("PUT", "caches/products/keys/secret", "1", "nonsense"))
                    .isLessThan(300);
            assertThat(call("GET", "caches/products/keys/secret", "", "nonsense"))
                    .isEqualTo(200);
            assertThat(call("GET", "caches/products/keys/secret", "", SAMPLED)).isEqualTo(200);
            assertThat(call("GET", "caches/products/keys/secret-2?lease=false", "", SAMPLED))
                    .isEqualTo(200);
            assertThat(call("GET", "caches/products/keys/secret?lease=secret", "", SAMPLED))
                    .isEqualTo(400);
            assertThat(call("POST", "caches/products/bulk/get", "{\"keys\":[\"secret\",\"secret-2\"]}", SAMPLED))
                    .isEqualTo(200);
            assertThat(call("GET", "caches/secret/keys/secret", "", SAMPLED)).isEqualTo(404);
            assertThat(call("POST", "locks/payment/keys/secret", "", SAMPLED)).isEqualTo(200);
            assertThat(call("POST", "limits/exports/check", "{\"subject\":\"secret\"}", SAMPLED))
                    .isEqualTo(200);
            assertThat(call("POST", "queues/mails/jobs?id=secret", "\"secret\"", SAMPLED))
                    .isEqualTo(201);

            Span process = collector.span(TRACE, "CONSUMER");
            assertThat(process.parent())
                    .isEqualTo(collector.span(TRACE, "PRODUCER").id());
            assertThat(delivered).containsExactly("00-" + TRACE + "-" + process.id() + "-01");
            assertThat(collector.spans())
                    .filteredOn(span -> span.parent().equals(CALLER))
                    .extracting(span -> span.name() + " " + span.attributes().getOrDefault("redtier.cache.result", "-"))
                    .containsExactlyInAnyOrder(
                            "cache get products hit",
                            "cache get products miss",
                            "cache get products -",
                            "cache get products -",
                            "lock acquire payment -",
                            "limit check exports -",
                            "send mails -");
            assertThat(collector.spans()).anySatisfy(span -> assertThat(span.attributes())
                    .containsEntry("redtier.cache.keys", "2")
                    .containsEntry("redtier.cache.hits", "1"));
            assertThat(collector.spans()).extracting(Span::trace).containsOnly(TRACE);
            assertThat(collector.everything()).doesNotContain("secret");
        }
    }

    private static Sidecar sidecar(RedisProcess redis, Origin app, Collector collector) {
        Map<String, String> policies = Map.of(
                "redtier.redis.address", redis.address(),
                "redtier.caches.products.ttl", "1h",
                "redtier.locks.payment.lease", "30s",
                "redtier.queues.mails.workers", "1",
                "redtier.limits.exports.algorithm", "FixedWindow",
                "redtier.limits.exports.rate.limit", "10",
                "redtier.limits.exports.rate.window", "1h",
                "redtier.limits.exports.key", "principal");
        SidecarConfig config = SidecarConfig.from(Map.of(
                "REDTIER_API_PORT", "0",
                "REDTIER_LISTEN_HOST", "127.0.0.1",
                "REDTIER_LISTEN_PORT", "0",
                "REDTIER_MANAGEMENT_PORT", "0",
                "REDTIER_APP_PORT", Integer.toString(app.port()),
                "REDTIER_DRAIN", "0s",
                "REDTIER_JOB_QUEUES", "mails",
                "REDTIER_JOB_TOKEN", ApiWorld.TOKEN));
        return new Sidecar(
                config,
                Redtier.builder().declaredPolicies(policies).commandTimeout(Duration.ofSeconds(10)),
                LoadLimits.of(256 << 20, 64 << 20),
                TraceExport.of(TraceExport.Program.SIDECAR, collector.environment()));
    }

    private int call(String method, String path, String body, String traceParent) throws IOException {
        try (Socket socket = ApiWorld.send(
                port,
                method + " /v1/" + path + " HTTP/1.1\r\nHost: 127.0.0.1:" + port + "\r\nRedtier-Api: 1\r\ntraceparent: "
                        + traceParent + "\r\nContent-Length: " + body.length() + "\r\n\r\n" + body)) {
            return ApiWorld.status(socket);
        }
    }
}
