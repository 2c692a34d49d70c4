package io.redtier.sidecar.check;

import io.netty.handler.codec.TooLongFrameException;
import io.redtier.runtime.problem.GrpcRejection;
import io.redtier.runtime.problem.ProblemDocument;
import io.redtier.sidecar.http.Forwarding;
import io.redtier.sidecar.http.Problem;
import io.redtier.sidecar.trace.RequestSpans;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import java.util.HexFormat;

/**
 * Serves the HTTP check: 200 lets the gateway forward the request, and any other response goes to the client. Only a
 * misconfigured gateway or a failure of the service causes a 5xx, because a gateway may let requests pass after one. For
 * one event loop.
 */
public final class HttpCheck implements Handler<HttpServerRequest> {
    private static final String GRPC_REJECTION = "/check/grpc-rejection";
    private static final String GRPC = "application/grpc";
    private static final String GRPC_STATUS = "grpc-status";
    private static final long LINGER_MILLIS = 5_000;

    private final Checker checker;
    private final CallStatistics statistics;
    private final RequestSpans spans;

    public HttpCheck(Checker checker, CallStatistics statistics, RequestSpans spans) {
        this.checker = checker;
        this.statistics = statistics;
        this.spans = spans;
    }

    @Override
    public void handle(HttpServerRequest request) {
        if (request.uri().equals(GRPC_REJECTION)) {
            answerGrpcRejection(request);
            return;
        }
        Dialect dialect = Dialect.of(request.uri());
        try {
            if (dialect == null) {
                throw new InvalidCallException(
                        "the URL of the check is not /check/forward-auth, /check/auth-request or /check/ext-authz");
            }
            checker.check(dialect.read(request), request.response()::closed)
                    .onComplete(
                            verdict -> answer(request, dialect, verdict),
                            failure -> fail(
                                    request,
                                    new Problem("internal-error", "Internal error", 500, failure.getMessage())));
        } catch (InvalidCallException e) {
            statistics.invalid(e);
            fail(request, new Problem("invalid-check", "Invalid check", 500, e.getMessage()));
        }
    }

    /**
     * Serves the page with which Traefik's {@code errors} middleware replaces a 429 on a gRPC route. Older versions of
     * grpc-go ignore {@code grpc-status} unless the HTTP status is 200, and ForwardAuth cannot send that status.
     */
    private static void answerGrpcRejection(HttpServerRequest request) {
        GrpcRejection.headers(GRPC, "rate-limited", 429, "the call exceeds a rate limit; try again later")
                .forEach(request.response()::putHeader);
        request.response().end();
    }

    /** Rejects a check that cannot be parsed, which a client can cause with oversized or invalid headers. */
    public void handleUnreadable(HttpServerRequest request) {
        Verdict verdict = request.decoderResult().cause() instanceof TooLongFrameException
                ? checker.rejectOversized()
                : checker.rejectMalformed("a header is invalid");
        Buffer body = prepareRejection(request, Dialect.of(request.uri()), verdict.problem());
        HttpServerResponse response = request.response()
                .putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE)
                .putHeader(HttpHeaders.CONTENT_LENGTH, Integer.toString(body.length()));
        response.write(body);
        // Ending the response closes the connection, which a gateway that is still sending would take for a failure.
        Vertx.currentContext().owner().setTimer(LINGER_MILLIS, timer -> {
            if (!response.closed()) {
                response.end();
            }
        });
    }

    private void answer(HttpServerRequest request, Dialect dialect, Verdict verdict) {
        spans.decided(request, verdict.decision());
        HttpServerResponse response = request.response();
        if (response.closed()) {
            return;
        }
        verdict.headers().forEach(response::putHeader);
        if (verdict.isAllowed()) {
            response.putHeader(Forwarding.TICKET, verdict.ticket()).end();
        } else {
            response.end(prepareRejection(request, dialect, verdict.problem()));
        }
    }

    /** Sets the status and the headers of a rejection, and returns its body. */
    private static Buffer prepareRejection(HttpServerRequest request, Dialect dialect, Problem problem) {
        // A gRPC call does not get its usual status 200, because the gateway would then forward the call.
        HttpServerResponse response = request.response().setStatusCode(problem.status());
        String contentType = request.getHeader(HttpHeaders.CONTENT_TYPE);
        boolean grpc = GrpcRejection.isGrpc(contentType);
        if (grpc) {
            problem.grpcHeaders(contentType).forEach(response::putHeader);
        } else if (dialect == Dialect.EXT_AUTHZ
                && contentType == null
                && request.method().equals(HttpMethod.POST)) {
            // Envoy omits the content type if it fails closed. It keeps this status for a gRPC call, instead of
            // UNAVAILABLE.
            response.putHeader(GRPC_STATUS, problem.grpcHeaders(GRPC).get(GRPC_STATUS));
        }
        if (dialect == Dialect.AUTH_REQUEST) {
            response.setStatusCode(403)
                    .putHeader("Redtier-Status", Integer.toString(problem.status()))
                    .putHeader("Redtier-Problem", headerSafe(problem.json().stripTrailing()));
        } else if (!grpc) {
            response.putHeader(HttpHeaders.CONTENT_TYPE, ProblemDocument.MEDIA_TYPE);
            return Buffer.buffer(problem.json());
        }
        return Buffer.buffer();
    }

    private static void fail(HttpServerRequest request, Problem problem) {
        if (!request.response().closed()) {
            problem.answerAsJson(request);
        }
    }

    /** Returns JSON in printable ASCII. A detail that quotes a long path is left out, because nginx buffers only 4 KiB. */
    private static String headerSafe(String json) {
        String shortened = json;
        if (json.length() > 500) {
            JsonObject problem = new JsonObject(json);
            problem.remove("detail");
            shortened = problem.encode();
        }
        StringBuilder safe = new StringBuilder(shortened.length());
        for (int i = 0; i < shortened.length(); i++) {
            char c = shortened.charAt(i);
            if (c < 0x7f) {
                safe.append(c);
            } else {
                safe.append("\\u").append(HexFormat.of().toHexDigits(c));
            }
        }
        return safe.toString();
    }
}
