package io.redtier.sidecar.http;

import io.redtier.runtime.Decision;
import io.redtier.runtime.problem.GrpcRejection;
import io.redtier.runtime.problem.ProblemDocument;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.util.Map;

/** Sends a {@link ProblemDocument} with Vert.x, as JSON or as a gRPC status. Immutable. */
public record Problem(ProblemDocument document) {
    public Problem(String name, String title, int status, String detail) {
        this(new ProblemDocument(name, title, status, detail));
    }

    /** Returns the problem of a request that a limit rejects. */
    public static Problem of(Decision decision) {
        return new Problem(ProblemDocument.of(decision));
    }

    public int status() {
        return document.status();
    }

    public String detail() {
        return document.detail();
    }

    public String json() {
        return document.json();
    }

    /** Returns the headers that express this problem to a gRPC client, given the content type of its request. */
    public Map<String, String> grpcHeaders(String contentType) {
        return document.grpcHeaders(contentType);
    }

    /** Returns a copy with another member. */
    public Problem with(String member, Object value) {
        return new Problem(document.with(member, value));
    }

    /** Answers a request. Its unread body is discarded, so that its connection can serve the next request. */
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
        document.headers().forEach(request.response()::putHeader);
        request.response()
                .setStatusCode(status())
                .putHeader("Content-Type", ProblemDocument.MEDIA_TYPE)
                .end(json());
    }
}
