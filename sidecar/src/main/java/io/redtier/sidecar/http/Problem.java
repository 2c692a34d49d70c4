package io.redtier.sidecar.http;

import io.redtier.runtime.GrpcRejection;
import io.redtier.runtime.RateLimitProblem;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.util.Map;

/** An error response of the sidecar, as {@code application/problem+json} (RFC 9457) or as a gRPC status. */
public final class Problem {
    private static final String TYPES = "urn:redtier:problem:";

    private final JsonObject json;

    /** @param name what it is, as the last part of its URN */
    public Problem(String name, String title, int status, String detail) {
        json = new JsonObject()
                .put("type", TYPES + name)
                .put("title", title)
                .put("status", status)
                .put("detail", detail);
    }

    /** Returns the problem of a request that a limit rejects. */
    public static Problem of(RateLimitProblem rejection) {
        Problem problem = new Problem(rejection.name(), rejection.title(), rejection.status(), rejection.detail());
        if (rejection.retryAfterSeconds() > 0) {
            problem.with("retryAfterSeconds", rejection.retryAfterSeconds());
        }
        return rejection.limit().isEmpty() ? problem : problem.with("limit", rejection.limit());
    }

    public int status() {
        return json.getInteger("status");
    }

    public String detail() {
        return json.getString("detail");
    }

    public String json() {
        return json.encode();
    }

    /** Returns the headers that express this problem to a gRPC client, given the content type of its request. */
    public Map<String, String> grpcHeaders(String contentType) {
        return GrpcRejection.headers(contentType, json.getString("type").substring(TYPES.length()), status(), detail());
    }

    /** With one more member. */
    public Problem with(String member, Object value) {
        json.put(member, value);
        return this;
    }

    /** The rest of the request is discarded, so that its connection can serve the next. */
    public void answer(HttpServerRequest request) {
        String contentType = request.getHeader(HttpHeaders.CONTENT_TYPE);
        if (GrpcRejection.isGrpc(contentType)) {
            request.resume();
            grpcHeaders(contentType).forEach(request.response()::putHeader);
            request.response().setStatusCode(200).end();
        } else {
            answerAsJson(request);
        }
    }

    /** Answers with a problem document, even if the request is a gRPC call. */
    public void answerAsJson(HttpServerRequest request) {
        request.resume();
        request.response()
                .setStatusCode(status())
                .putHeader("Content-Type", "application/problem+json")
                .end(json.encode());
    }
}
