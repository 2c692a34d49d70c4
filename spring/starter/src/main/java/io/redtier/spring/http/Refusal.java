package io.redtier.spring.http;

import io.redtier.runtime.Decision;
import io.redtier.runtime.RateLimitHeaders;
import io.redtier.runtime.problem.GrpcRejection;
import io.redtier.runtime.problem.ProblemDocument;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/**
 * The response to a rejected request, as Spring MVC and WebFlux send it.
 *
 * @param headers including the content type
 */
public record Refusal(int status, Map<String, String> headers, byte[] body) {

    /** Returns the response to a request over a limit. The request's content type, which may be null, can select gRPC. */
    public static Refusal of(Decision decision, String contentType) {
        ProblemDocument problem = ProblemDocument.of(decision).withHeaders(RateLimitHeaders.of(decision));
        return GrpcRejection.isGrpc(contentType)
                ? new Refusal(200, problem.grpcHeaders(contentType), new byte[0])
                : asJson(problem);
    }

    /** Returns the response for an exception of the library; empty for other exceptions. */
    public static Optional<Refusal> of(Throwable failure) {
        return ProblemDocument.of(failure).map(Refusal::asJson);
    }

    private static Refusal asJson(ProblemDocument problem) {
        ProblemDocument typed = problem.withHeaders(Map.of("Content-Type", ProblemDocument.MEDIA_TYPE));
        return new Refusal(typed.status(), typed.headers(), typed.json().getBytes(StandardCharsets.UTF_8));
    }
}
