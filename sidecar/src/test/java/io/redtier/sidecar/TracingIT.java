package io.redtier.sidecar;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.envoyproxy.envoy.service.ratelimit.v3.RateLimitRequest;
import io.envoyproxy.envoy.service.ratelimit.v3.RateLimitServiceGrpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.sidecar.Collector.Span;
import io.redtier.sidecar.config.ServiceConfig;
import io.redtier.sidecar.config.SidecarConfig;
import io.redtier.sidecar.proxy.LoadLimits;
import io.redtier.sidecar.trace.TraceExport;
import io.redtier.sidecar.trace.TraceExport.Program;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The spans of the sidecar and of the rate limit service. Whatever a client sends contains "secret". */
@Timeout(300)
class TracingIT {
    private static final String CALLER = "00f067aa0ba902b7";
    private static final LoadLimits AMPLE = LoadLimits.of(256 << 20, 64 << 20);
    private static final String BY_USER =
            "{'key':[{'from':'Header','name':'X-User'}],'when':{'paths':['/limited/**']},'algorithm':'SlidingWindowLog'}";

    private static final List<Runnable> STOPS = new ArrayList<>();
    private static CachingWorld world;
    private static GatewayDocuments documents;

    private final Collector collector = new Collector();

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        // The world takes only the limits of this document, and starts the Redis.
        documents = limited("127.0.0.1:1");
        world = new CachingWorld(
                directory,
                Map.of("pages", CachingWorld.cache("/cached/*")),
                documents.ofWorkload("api").limits());
        documents = limited(world.redis.address());
        for (String path : List.of("/limited/secret", "/cached/secret", "/free")) {
            world.origin.answer(path, request -> request.response()
                    .putHeader("Cache-Control", "public")
                    .end(request.getHeader("traceparent") + " " + request.getHeader("tracestate")));
        }
    }

    private static GatewayDocuments limited(String redis) {
        return new GatewayDocuments(redis, redis).route("/", "api").limit("api", "per-user", BY_USER);
    }

    @AfterEach
    void noSpanShowsWhatAClientSent() {
        collector.close();
        assertThat(collector.everything()).doesNotContainIgnoringCase("secret").doesNotContain("198.51.100.");
    }

    /** In parallel, because each waits a moment for its collector. */
    @AfterAll
    static void stop() throws InterruptedException {
        List<Thread> threads = STOPS.stream().map(Thread::new).toList();
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join();
        }
        world.close();
    }

    private static int sidecar(Map<String, String> environment) {
        Sidecar sidecar = new Sidecar(
                new SidecarConfig(
                        "127.0.0.1",
                        0,
                        "127.0.0.1",
                        world.origin.port(),
                        SidecarConfig.AppProtocol.Http1,
                        SidecarConfig.SourceAddress.Pod,
                        0,
                        List.of(),
                        Duration.ZERO,
                        "",
                        null),
                Redtier.builder().document(world.document()).commandTimeout(Duration.ofSeconds(10)),
                AMPLE,
                TraceExport.of(Program.SIDECAR, environment));
        sidecar.start();
        STOPS.add(sidecar::close);
        awaitRedis(sidecar.managementPort());
        return sidecar.port();
    }

    private static void awaitRedis(int managementPort) {
        eventually().until(() -> get(managementPort, "/health/live").body().contains("\"shop/shop\":true"));
    }

    private static HttpResponse<String> get(int port, String target, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + target));
        return world.client
                .sendAsync((headers.length == 0 ? request : request.headers(headers)).build(), BodyHandlers.ofString())
                .join();
    }

    private static String newTrace() {
        return UUID.randomUUID().toString().replace("-", "");
    }

    private static String sampled(String trace) {
        return "00-" + trace + "-" + CALLER + "-01";
    }

    @Test
    void theSidecarContinuesTheCallersTraceToTheApp() {
        int port = sidecar(collector.environment());
        String trace = newTrace();
        String seenByApp = get(
                        port,
                        "/limited/secret?token=secret",
                        "traceparent",
                        sampled(trace),
                        "tracestate",
                        "vendor=1",
                        "X-User",
                        "secret-1",
                        "Authorization",
                        "Bearer secret")
                .body();

        Span server = collector.span(trace, "SERVER");
        Span check = collector.span(trace, "INTERNAL");
        Span client = collector.span(trace, "CLIENT");
        assertThat(server.parent()).isEqualTo(CALLER);
        assertThat(server.attributes())
                .containsEntry("service.name", "redtier-sidecar")
                .containsEntry("http.request.method", "GET")
                .containsEntry("http.response.status_code", "200")
                .doesNotContainKey("error.type");
        assertThat(List.of(check.parent(), client.parent())).containsOnly(server.id());
        assertThat(check.attributes())
                .containsEntry("redtier.limit.name", "per-user")
                .containsEntry("redtier.limit.result", "allowed");
        assertThat(seenByApp).isEqualTo("00-" + trace + "-" + client.id() + "-01 vendor=1");

        get(port, "/limited/secret", "X-User", "secret-1");
        String rejected = newTrace();
        get(port, "/limited/secret", "traceparent", sampled(rejected), "X-User", "secret-1");
        assertThat(collector.span(rejected, "INTERNAL").attributes()).containsEntry("redtier.limit.result", "rejected");
        assertThat(collector.span(rejected, "SERVER").attributes())
                .containsEntry("http.response.status_code", "429")
                .doesNotContainKey("error.type");
    }

    @Test
    void theSpanTellsTheCachesResultAndADisconnect() throws IOException {
        int port = sidecar(collector.environment("OTEL_EXPORTER_OTLP_PROTOCOL", "grpc", "OTEL_SERVICE_NAME", "shop"));
        String miss = newTrace();
        get(port, "/cached/secret", "traceparent", sampled(miss));
        world.hit("/cached/secret");
        String hit = newTrace();
        get(port, "/cached/secret", "traceparent", sampled(hit));
        String left = newTrace();
        world.origin.answer("/silent", request -> {});
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream()
                    .write(("SECRET /silent HTTP/1.1\r\nHost: secret\r\ntraceparent: " + sampled(left) + "\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            eventually().until(() -> world.origin.asked("/silent"), count -> count == 1);
        }

        assertThat(collector.span(miss, "SERVER").attributes())
                .containsEntry("redtier.cache.result", "miss")
                .containsEntry("service.name", "shop");
        assertThat(collector.span(hit, "SERVER").attributes()).containsEntry("redtier.cache.result", "hit");
        assertThat(collector.spans())
                .filteredOn(span -> span.trace().equals(hit))
                .hasSize(1);
        assertThat(collector.span(left, "SERVER").attributes())
                .containsEntry("http.request.method", "_OTHER")
                .containsEntry("error.type", "client_disconnected");
    }

    @Test
    void theAppLearnsThatARequestIsNotSampled() {
        int port = sidecar(collector.environment(
                "OTEL_TRACES_SAMPLER", "parentbased_traceidratio", "OTEL_TRACES_SAMPLER_ARG", "0"));
        String unsampled = "00-" + newTrace() + "-" + CALLER + "-00";

        assertThat(get(port, "/free", "traceparent", "nonsense", "tracestate", "vendor=1")
                        .body())
                .matches("00-[0-9a-f]{32}-[0-9a-f]{16}-00 null");
        assertThat(get(port, "/free", "traceparent", unsampled).body()).isEqualTo(unsampled + " null");
        String trace = newTrace();
        get(port, "/free", "traceparent", sampled(trace));
        collector.span(trace, "SERVER");
        assertThat(collector.spans()).extracting(Span::trace).containsOnly(trace);
    }

    @Test
    void withoutValidSettingsTheHeadersPassUnchanged() {
        int port = sidecar(collector.environment("OTEL_TRACES_SAMPLER", "sometimes"));
        String parent = sampled(newTrace());

        assertThat(get(port, "/free", "traceparent", parent).body()).isEqualTo(parent + " null");
        assertThat(TraceExport.of(Program.SIDECAR, collector.environment("OTEL_SDK_DISABLED", "true")))
                .isSameAs(TraceExport.NONE);
    }

    @Test
    void aTruncatedResponseIsAnError() {
        int port = sidecar(collector.environment());
        String trace = newTrace();
        world.origin.answer("/cut", request -> request.response()
                .putHeader("Content-Length", "99")
                .write("part")
                .onComplete(written -> request.connection().close()));

        assertThatThrownBy(() -> get(port, "/cut", "traceparent", sampled(trace)))
                .hasCauseInstanceOf(IOException.class);

        assertThat(collector.span(trace, "SERVER").attributes()).containsEntry("error.type", "incomplete_response");
    }

    @Test
    void requestsDoNotWaitForACollectorThatHangs() {
        collector.hang();
        int port = sidecar(collector.environment(
                "OTEL_BSP_MAX_QUEUE_SIZE", "8",
                "OTEL_BSP_MAX_EXPORT_BATCH_SIZE", "8",
                "OTEL_BSP_EXPORT_TIMEOUT", "600000",
                "OTEL_EXPORTER_OTLP_TIMEOUT", "600000"));

        for (int i = 0; i < 100; i++) {
            assertThat(get(port, "/free").statusCode()).isEqualTo(200);
        }

        eventually().until(() -> !collector.spans().isEmpty());
        assertThat(collector.spans()).hasSizeLessThanOrEqualTo(8);
    }

    @Test
    void theRateLimitServiceTracesBothProtocols() {
        RateLimitService service = new RateLimitService(
                new ServiceConfig("127.0.0.1", 0, 0, 0, Duration.ZERO, Duration.ZERO),
                Redtier.builder()
                        .document(PolicyDocuments.read(documents.ofService(1)))
                        .commandTimeout(Duration.ofSeconds(10)),
                AMPLE,
                TraceExport.of(Program.RATE_LIMIT_SERVICE, collector.environment()));
        service.start();
        STOPS.add(service::close);
        awaitRedis(service.managementPort());
        String http = newTrace();
        String grpc = newTrace();

        get(
                service.httpPort(),
                "/check/forward-auth",
                "traceparent",
                sampled(http),
                "X-Forwarded-Method",
                "GET",
                "X-Forwarded-Host",
                ServiceWorld.HOST,
                "X-Forwarded-Uri",
                "/limited/secret?token=secret",
                "X-Forwarded-For",
                "198.51.100.1",
                "X-User",
                "secret-2");
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("traceparent", Metadata.ASCII_STRING_MARSHALLER), sampled(grpc));
        ManagedChannel channel = EnvoyProtocolIT.channel(service.grpcPort());
        STOPS.add(channel::shutdownNow);
        var unused = RateLimitServiceGrpc.newBlockingStub(channel)
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                .shouldRateLimit(RateLimitRequest.newBuilder()
                        .addDescriptors(EnvoyProtocolIT.descriptor(
                                "remote_address", "198.51.100.1",
                                "host", ServiceWorld.HOST,
                                "method", "GET",
                                "path", "/limited/secret",
                                "header.x-user", "secret-2"))
                        .build());

        for (String trace : List.of(http, grpc)) {
            Span server = collector.span(trace, "SERVER");
            Span check = collector.span(trace, "INTERNAL");
            assertThat(server.parent()).isEqualTo(CALLER);
            assertThat(check.parent()).isEqualTo(server.id());
            assertThat(check.attributes())
                    .containsEntry("service.name", "redtier-ratelimit")
                    .containsEntry("redtier.limit.name", "api/per-user");
        }
        assertThat(collector.span(grpc, "SERVER").attributes()).containsEntry("rpc.grpc.status_code", "0");
    }
}
