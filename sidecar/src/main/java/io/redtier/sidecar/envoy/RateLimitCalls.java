package io.redtier.sidecar.envoy;

import com.google.protobuf.ByteString;
import io.redtier.runtime.problem.GrpcRejection;
import io.redtier.sidecar.check.CallStatistics;
import io.redtier.sidecar.check.CheckedRequest;
import io.redtier.sidecar.check.Checker;
import io.redtier.sidecar.check.InvalidCallException;
import io.redtier.sidecar.check.Verdict;
import io.redtier.sidecar.http.Problem;
import io.redtier.sidecar.trace.RequestSpans;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import java.io.IOException;

/** Serves the unary gRPC method {@code ShouldRateLimit}. For one event loop. */
public final class RateLimitCalls implements Handler<HttpServerRequest> {
    private static final String METHOD = "/envoy.service.ratelimit.v3.RateLimitService/ShouldRateLimit";
    private static final String GRPC = "application/grpc";
    /** Several times the 60 KiB of headers that Envoy accepts by default. */
    private static final int MAX_MESSAGE = 256 * 1024;
    /** A flag for compression, and the message's length. */
    private static final int PREFIX = 5;

    private static final String INVALID_ARGUMENT = "3";
    private static final String UNIMPLEMENTED = "12";
    private static final String INTERNAL = "13";

    private final Checker checker;
    private final CallStatistics statistics;
    private final RequestSpans spans;
    private final Handler<HttpServerRequest> onOverload;

    /** @param onOverload gets each call that is rejected for lack of memory */
    public RateLimitCalls(
            Checker checker, CallStatistics statistics, RequestSpans spans, Handler<HttpServerRequest> onOverload) {
        this.onOverload = onOverload;
        this.checker = checker;
        this.statistics = statistics;
        this.spans = spans;
    }

    @Override
    public void handle(HttpServerRequest request) {
        if (request.version() != HttpVersion.HTTP_2
                || !GrpcRejection.isGrpc(request.getHeader(HttpHeaders.CONTENT_TYPE))) {
            InvalidCallException cause = new InvalidCallException("the gRPC port received a request that is not gRPC");
            statistics.invalid(cause);
            new Problem("invalid-check", "Invalid check", 500, cause.getMessage()).answerAsJson(request);
            return;
        }
        if (!METHOD.equals(request.path())) {
            fail(request.response(), UNIMPLEMENTED, "this server implements only " + METHOD);
            return;
        }
        Buffer body = Buffer.buffer();
        // Gateways reset the stream when a client leaves or the call times out.
        request.exceptionHandler(reset -> {});
        request.handler(part -> {
            if (body.length() <= MAX_MESSAGE) {
                body.appendBuffer(part);
            }
        });
        request.endHandler(end -> answer(request, body));
    }

    private void answer(HttpServerRequest received, Buffer body) {
        HttpServerResponse response = received.response();
        if (body.length() > MAX_MESSAGE) {
            // An error would let a client with oversized headers pass a gateway that fails open.
            reply(response, RateLimitMessages.write(checker.rejectOversized(), 0, false));
            return;
        }
        try {
            RateLimitMessages.Request call = read(body);
            CheckedRequest request = Descriptors.request(call.entries());
            boolean grpcClient = GrpcRejection.isGrpc(request.headers().get(HttpHeaders.CONTENT_TYPE));
            checker.check(request, response::closed)
                    .onComplete(
                            (Verdict verdict) -> {
                                if (verdict.equals(Verdict.OVERLOADED)) {
                                    onOverload.handle(received);
                                }
                                spans.decided(received, verdict.decision());
                                reply(response, RateLimitMessages.write(verdict, call.descriptors(), grpcClient));
                            },
                            failure -> fail(response, INTERNAL, failure.getMessage()));
        } catch (InvalidCallException e) {
            statistics.invalid(e);
            fail(response, INVALID_ARGUMENT, e.getMessage());
        }
    }

    private static RateLimitMessages.Request read(Buffer body) {
        if (body.length() < PREFIX || body.getByte(0) != 0 || body.getInt(1) != body.length() - PREFIX) {
            throw new InvalidCallException("the call does not consist of one uncompressed message");
        }
        try {
            return RateLimitMessages.read(body.getBytes(), PREFIX);
        } catch (IOException e) {
            throw new InvalidCallException("the call's message is not a RateLimitRequest");
        }
    }

    private static void reply(HttpServerResponse response, ByteString message) {
        if (!response.closed()) {
            response.putHeader(HttpHeaders.CONTENT_TYPE, GRPC)
                    .putTrailer("grpc-status", "0")
                    .end(Buffer.buffer(PREFIX + message.size())
                            .appendByte((byte) 0)
                            .appendInt(message.size())
                            .appendBytes(message.toByteArray()));
        }
    }

    private static void fail(HttpServerResponse response, String status, String message) {
        if (!response.closed()) {
            response.putHeader(HttpHeaders.CONTENT_TYPE, GRPC)
                    .putHeader("grpc-status", status)
                    .putHeader("grpc-message", GrpcRejection.message(message))
                    .end();
        }
    }
}
