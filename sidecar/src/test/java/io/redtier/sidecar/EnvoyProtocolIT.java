package io.redtier.sidecar;

import static io.redtier.sidecar.ServiceWorld.HOST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.UInt64Value;
import io.envoyproxy.envoy.config.core.v3.HeaderValue;
import io.envoyproxy.envoy.extensions.common.ratelimit.v3.RateLimitDescriptor;
import io.envoyproxy.envoy.service.ratelimit.v3.RateLimitRequest;
import io.envoyproxy.envoy.service.ratelimit.v3.RateLimitResponse;
import io.envoyproxy.envoy.service.ratelimit.v3.RateLimitResponse.Code;
import io.envoyproxy.envoy.service.ratelimit.v3.RateLimitResponse.DescriptorStatus;
import io.envoyproxy.envoy.service.ratelimit.v3.RateLimitServiceGrpc;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.redtier.runtime.Redtier;
import io.redtier.sidecar.config.SidecarConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The gRPC side of the rate limit service and of the sidecar, called with Envoy's official stubs and grpc-java. */
@Timeout(180)
class EnvoyProtocolIT {
    private static ServiceWorld world;
    private static ManagedChannel channel;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        world = new ServiceWorld(
                directory,
                documents -> documents
                        .route("/api", "api")
                        .limit("api", "per-ip", "{}")
                        .settings("api", "{'trustedProxies':['10.0.0.0/8'],'targetsWorkloads':true}")
                        .route("/keyed", "keyed")
                        .limit(
                                "keyed",
                                "per-key",
                                "{'key':[{'from':'Header','name':'X-Tenant'}],'when':{'methods':['POST']},'rate':{'limit':50,'window':'1h'}}"));
        channel = channel(world.service.grpcPort());
    }

    @AfterAll
    static void stop() {
        channel.shutdownNow();
        world.close();
    }

    static ManagedChannel channel(int port) {
        return NettyChannelBuilder.forAddress(new InetSocketAddress("127.0.0.1", port))
                .usePlaintext()
                .disableRetry()
                .build();
    }

    static RateLimitDescriptor.Builder descriptor(String... keysAndValues) {
        RateLimitDescriptor.Builder descriptor = RateLimitDescriptor.newBuilder();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            descriptor.addEntriesBuilder().setKey(keysAndValues[i]).setValue(keysAndValues[i + 1]);
        }
        return descriptor;
    }

    private static RateLimitRequest.Builder request(String client, String path) {
        return RateLimitRequest.newBuilder()
                .setDomain("contour")
                .addDescriptors(descriptor(
                        "generic_key", "x", "remote_address", client, "host", HOST, "method", "POST", "path", path));
    }

    private static RateLimitResponse call(RateLimitRequest.Builder request) {
        return RateLimitServiceGrpc.newBlockingStub(channel).shouldRateLimit(request.build());
    }

    private static Map<String, String> headers(List<HeaderValue> headers) {
        return headers.stream().collect(Collectors.toMap(HeaderValue::getKey, HeaderValue::getValue));
    }

    @Test
    void sharesItsCounterWithTheHttpCheck() {
        String client = world.newClient();
        RateLimitRequest.Builder request = request(client, "/api?x=1")
                .setHitsAddend(1)
                .addDescriptors(descriptor("header.accept", "ä").setHitsAddend(UInt64Value.of(1)));

        RateLimitResponse first = call(request);
        world.check(client, "/api");
        RateLimitResponse over = call(request);

        assertThat(first.getOverallCode()).isEqualTo(Code.OK);
        assertThat(headers(first.getResponseHeadersToAddList()).get("RateLimit"))
                .startsWith("\"per-ip\";r=1");
        assertThat(headers(first.getRequestHeadersToAddList()).get("Redtier-Counted"))
                .hasSize(32);
        assertThat(over.getOverallCode()).isEqualTo(Code.OVER_LIMIT);
        assertThat(over.getStatusesList())
                .extracting(DescriptorStatus::getCode)
                .containsExactly(Code.OVER_LIMIT, Code.OVER_LIMIT);
        assertThat(headers(over.getResponseHeadersToAddList()))
                .containsKeys("Retry-After", "RateLimit-Policy")
                .containsEntry("Content-Type", "application/problem+json");
        assertThat(over.getRawBody().toStringUtf8())
                .contains("\"limit\":\"per-ip\"")
                .endsWith("}\n");
        assertThat(over.getRequestHeadersToAddList()).isEmpty();
    }

    @Test
    void exactlyTheLimitPassesOfConcurrentCalls() throws Exception {
        RateLimitRequest request = RateLimitRequest.newBuilder()
                .addDescriptors(descriptor("remote_address", "2001:db8::1", ":authority", HOST, ":method", "POST"))
                .addDescriptors(descriptor("path", "/keyed"))
                .addDescriptors(descriptor("header.x-tenant", "a"))
                .build();
        var calls = Stream.generate(
                        () -> RateLimitServiceGrpc.newFutureStub(channel).shouldRateLimit(request))
                .limit(300)
                .toList();

        int allowed = 0;
        for (var call : calls) {
            allowed += call.get().getOverallCode() == Code.OK ? 1 : 0;
        }

        assertThat(allowed).isEqualTo(50);
        assertThat(call(request.toBuilder().setDescriptors(2, descriptor("header.x-tenant", "b")))
                        .getOverallCode())
                .isEqualTo(Code.OK);
    }

    @Test
    void forwardedAddressesCountOnlyBehindATrustedProxy() {
        String behind = world.newClient();
        String direct = world.newClient();
        call(request("10.0.0.1", "/api")
                .addDescriptors(descriptor("header.x-forwarded-for", direct + "," + behind + ",10.0.0.1")));
        call(request(direct, "/api").addDescriptors(descriptor("header.x-forwarded-for", behind + ",10.0.0.1")));

        assertThat(ServiceWorld.header(world.check(behind, "/api"), "RateLimit"))
                .contains("r=0");
        assertThat(ServiceWorld.header(world.check(direct, "/api"), "RateLimit"))
                .contains("r=0");
    }

    @Test
    void wrongDescriptorsAreAnErrorThatNamesTheKey() {
        assertThatThrownBy(() ->
                        call(request(world.newClient(), "/api").addDescriptors(descriptor("destination_cluster", "a"))))
                .hasMessageStartingWith("INVALID_ARGUMENT: the descriptor key \"destination_cluster\" is not");
        assertThatThrownBy(() ->
                        call(RateLimitRequest.newBuilder().addDescriptors(descriptor("remote_address", "10.0.0.1"))))
                .hasMessageStartingWith("INVALID_ARGUMENT: no descriptor of the call has the key host");
        assertThat(call(request(world.newClient(), "/api")).getOverallCode()).isEqualTo(Code.OK);
    }

    @Test
    void badRequestsOfClientsAreRejectedAndAreNoError() {
        RateLimitResponse malformed = call(request(world.newClient(), "/api/%zz"));
        RateLimitResponse oversized = call(
                request(world.newClient(), "/api").addDescriptors(descriptor("header.cookie", "c".repeat(1_000_000))));

        assertThat(List.of(malformed.getOverallCode(), oversized.getOverallCode()))
                .containsOnly(Code.OVER_LIMIT);
        assertThat(malformed.getRawBody().toStringUtf8()).contains("bad-request");
        assertThat(oversized.getRawBody().toStringUtf8()).contains("headers-too-large");
    }

    @Test
    void aShutdownTellsClientsToReconnectAndFailsNoCall() {
        RateLimitService second = ServiceWorld.start(world.policies(), Duration.ofMinutes(1));
        ManagedChannel own = channel(second.grpcPort());
        RateLimitRequest request = request("198.51.100.250", "/unlimited").build();
        RateLimitServiceGrpc.newBlockingStub(own).shouldRateLimit(request);
        CompletableFuture<Void> disconnected = new CompletableFuture<>();
        own.notifyWhenStateChanged(io.grpc.ConnectivityState.READY, () -> disconnected.complete(null));

        CompletableFuture<Void> closed = CompletableFuture.runAsync(second::close, task -> new Thread(task).start());
        while (!disconnected.isDone()) {
            assertThat(RateLimitServiceGrpc.newBlockingStub(own)
                            .shouldRateLimit(request)
                            .getOverallCode())
                    .isEqualTo(Code.OK);
        }

        own.shutdownNow();
        closed.join();
    }

    /** The app behind the sidecar is the rate limit service, because that is a real gRPC server. */
    @Test
    void theSidecarRejectsALimitedGrpcCallWithResourceExhausted() {
        SidecarConfig config = new SidecarConfig(
                "127.0.0.1",
                0,
                "127.0.0.1",
                world.service.grpcPort(),
                SidecarConfig.AppProtocol.H2c,
                SidecarConfig.SourceAddress.Pod,
                0,
                List.of(),
                Duration.ZERO,
                "",
                null);
        try (Sidecar sidecar = new Sidecar(
                config,
                Redtier.builder().document(world.documents.ofWorkload("api")).commandTimeout(Duration.ofSeconds(10)))) {
            sidecar.start();
            ManagedChannel own = channel(sidecar.port());
            var stub = RateLimitServiceGrpc.newBlockingStub(own);
            RateLimitRequest request = request("198.51.100.251", "/unlimited").build();

            assertThat(stub.shouldRateLimit(request).getOverallCode()).isEqualTo(Code.OK);
            assertThat(stub.shouldRateLimit(request).getOverallCode()).isEqualTo(Code.OK);
            assertThatThrownBy(() -> stub.shouldRateLimit(request))
                    .hasMessageStartingWith("RESOURCE_EXHAUSTED: limit 'per-ip' allows 2 requests per 1h");
            own.shutdownNow();
        }
    }
}
