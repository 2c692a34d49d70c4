package io.redtier.runtime.problem;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.runtime.Decision;
import io.redtier.runtime.LoadRejectedException;
import io.redtier.runtime.LockNotAcquiredException;
import io.redtier.runtime.RateLimitHeaders;
import io.redtier.runtime.RateLimitProblem;
import io.redtier.runtime.RateLimitedException;
import io.redtier.runtime.RedisUnavailableException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * An HTTP error response with a problem document (RFC 9457). Immutable.
 *
 * @param name    the last part of the problem's {@code type}
 * @param members the extension members of the document
 * @param headers the response headers, without {@code Content-Type}
 */
public record ProblemDocument(
        String name,
        String title,
        int status,
        String detail,
        Map<String, Object> members,
        Map<String, String> headers) {
    public static final String MEDIA_TYPE = "application/problem+json";

    private static final String RETRY_AFTER = "retryAfterSeconds";
    private static final ObjectMapper JSON = new ObjectMapper();

    public ProblemDocument(String name, String title, int status, String detail) {
        this(name, title, status, detail, Map.of(), Map.of());
    }

    /** Returns the problem of a request that a limit rejects. The caller adds its variant of {@link RateLimitHeaders}. */
    public static ProblemDocument of(Decision decision) {
        RateLimitProblem found = RateLimitProblem.of(decision);
        ProblemDocument problem = new ProblemDocument(found.name(), found.title(), found.status(), found.detail());
        if (found.retryAfterSeconds() > 0) {
            problem = problem.with(RETRY_AFTER, found.retryAfterSeconds());
        }
        return found.limit().isEmpty() ? problem : problem.with("limit", found.limit());
    }

    /** Returns the response to a request that has failed with an exception of the library; empty for other exceptions. */
    public static Optional<ProblemDocument> of(Throwable failure) {
        if (failure instanceof RateLimitedException limited) {
            return Optional.of(of(limited.decision()).withHeaders(RateLimitHeaders.of(limited.decision())));
        }
        if (failure instanceof LockNotAcquiredException) {
            return Optional.of(locked(failure.getMessage()));
        }
        if (failure instanceof LoadRejectedException) {
            return Optional.of(loadRejected("the service is busy; try again in 1 s"));
        }
        return failure instanceof RedisUnavailableException ? Optional.of(unavailable()) : Optional.empty();
    }

    /** Returns the response to a request that a cache's {@code loadLimit} keeps from the origin. */
    public static ProblemDocument loadRejected(String detail) {
        return new ProblemDocument("load-rejected", "Too many loads", 503, detail).withRetryAfter(1);
    }

    /** Returns the response to a request that has shared two loads, which both failed. */
    public static ProblemDocument loadFailed(int status, String detail) {
        return new ProblemDocument("load-failed", "Load failed", status, detail).withRetryAfter(1);
    }

    public static ProblemDocument locked(String detail) {
        return new ProblemDocument("locked", "Locked by another request", 409, detail);
    }

    /** Returns the response during a Redis outage. Clients are not told which server has failed. */
    public static ProblemDocument unavailable() {
        String detail = "a service that this request needs is unavailable; try again in 1 s";
        return new ProblemDocument("unavailable", "Not available", 503, detail).withRetryAfter(1);
    }

    /** Returns a copy with another member, whose value Jackson can write. */
    public ProblemDocument with(String member, Object value) {
        Map<String, Object> all = new LinkedHashMap<>(members);
        all.put(member, value);
        return new ProblemDocument(name, title, status, detail, all, headers);
    }

    public ProblemDocument withHeaders(Map<String, String> added) {
        Map<String, String> all = new LinkedHashMap<>(headers);
        all.putAll(added);
        return new ProblemDocument(name, title, status, detail, members, all);
    }

    /** Returns a copy that tells the client when to retry, in a header and in the document. */
    public ProblemDocument withRetryAfter(long seconds) {
        return with(RETRY_AFTER, seconds).withHeaders(Map.of("Retry-After", Long.toString(seconds)));
    }

    /** Returns whether the same request can succeed later. */
    public boolean isTemporary() {
        return members.containsKey(RETRY_AFTER);
    }

    /** Returns the response body: one line of JSON, which ends with a newline. */
    public String json() {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("type", "urn:redtier:problem:" + name);
        all.put("title", title);
        all.put("status", status);
        all.put("detail", detail);
        all.putAll(members);
        try {
            return JSON.writeValueAsString(all) + "\n";
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot serialize the problem " + name, e);
        }
    }

    /** Returns all headers of the response to a gRPC call, given the content type of the request. */
    public Map<String, String> grpcHeaders(String contentType) {
        return withHeaders(GrpcRejection.headers(contentType, name, status, detail)).headers;
    }
}
