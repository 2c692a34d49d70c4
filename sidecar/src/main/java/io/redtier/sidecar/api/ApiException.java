package io.redtier.sidecar.api;

import io.redtier.runtime.JobLostException;
import io.redtier.runtime.LoadRejectedException;
import io.redtier.runtime.LockNotAcquiredException;
import io.redtier.runtime.LockNotReplicatedException;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.UnknownPolicyException;
import io.redtier.runtime.WriteBehindFullException;
import io.redtier.runtime.problem.ProblemDocument;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends a call with a problem document. */
final class ApiException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final Logger LOG = LoggerFactory.getLogger(ApiException.class);

    private final transient ProblemDocument problem;

    ApiException(String name, String title, int status, String detail) {
        this(new ProblemDocument(name, title, status, detail));
    }

    private ApiException(ProblemDocument problem) {
        super(problem.detail(), null, false, false);
        this.problem = problem;
    }

    ProblemDocument problem() {
        return problem;
    }

    static ApiException badRequest(String detail) {
        return new ApiException("bad-request", "Bad request", 400, detail);
    }

    /** Returns a problem with status 503, which tells the caller to try again. */
    static ApiException temporary(String name, String title, String detail) {
        return new ApiException(new ProblemDocument(name, title, 503, detail).withRetryAfter(1));
    }

    static ApiException overloaded(String detail) {
        return temporary("overloaded", "Service Unavailable", detail);
    }

    /** The caller is the app itself, so unlike a client of the app, it is told the reason. */
    static ApiException redisUnavailable(String detail) {
        ProblemDocument shared = ProblemDocument.unavailable();
        return new ApiException(new ProblemDocument(
                shared.name(), shared.title(), shared.status(), detail, shared.members(), shared.headers()));
    }

    static ApiException loadFailed(String cache) {
        return new ApiException(ProblemDocument.loadFailed(
                503,
                "two loads of this key of cache \"" + cache + "\" have failed while the call waited; try again later"));
    }

    static ApiException unknownName(String detail) {
        return new ApiException("unknown-name", "Unknown name", 404, detail);
    }

    static ApiException jobLost(String detail) {
        return new ApiException("job-lost", "Job lost", 409, detail);
    }

    static ApiException tooLarge(String detail) {
        return new ApiException("too-large", "Content too large", 413, detail);
    }

    static boolean isTooLarge(Throwable failure) {
        return failure instanceof ApiException known && known.problem.status() == 413;
    }

    /** Translates a failure of the library. */
    static ApiException of(Throwable failure) {
        if (failure instanceof CompletionException && failure.getCause() != null) {
            return of(failure.getCause());
        }
        String detail = failure.getMessage();
        if (failure instanceof ApiException known) {
            return known;
        } else if (failure instanceof IllegalArgumentException) {
            return badRequest(detail);
        } else if (failure instanceof UnknownPolicyException) {
            return unknownName(detail);
        } else if (failure instanceof LockNotAcquiredException) {
            return new ApiException(ProblemDocument.locked(detail));
        } else if (failure instanceof JobLostException) {
            return jobLost(detail);
        } else if (failure instanceof LockNotReplicatedException) {
            return temporary("not-replicated", "Lock not replicated", detail);
        } else if (failure instanceof LoadRejectedException) {
            return new ApiException(ProblemDocument.loadRejected(detail));
        } else if (failure instanceof RedisUnavailableException) {
            return redisUnavailable(detail);
        } else if (failure instanceof WriteBehindFullException || failure instanceof RejectedExecutionException) {
            return overloaded(detail);
        }
        LOG.error("a call of the local API failed", failure);
        return new ApiException("internal", "Internal error", 500, "the call failed; the sidecar's log has the reason");
    }
}
