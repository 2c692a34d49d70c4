package io.redtier.sample.problem;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import io.redtier.runtime.LoadRejectedException;
import io.redtier.runtime.RateLimitHeaders;
import io.redtier.runtime.RateLimitProblem;
import io.redtier.runtime.RateLimitedException;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.UnknownPolicyException;
import io.redtier.sample.database.DatabaseException;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import org.jboss.logging.Logger;
import org.jboss.resteasy.reactive.server.ServerExceptionMapper;

/** Turns every failure of a request into {@code application/problem+json}. */
public class ProblemMappers {
    private static final Logger LOG = Logger.getLogger(ProblemMappers.class);
    private static final Duration DATABASE_RETRY = Duration.ofSeconds(2);
    private static final Duration CACHE_RETRY = Duration.ofSeconds(2);
    private static final Duration POLICY_RETRY = Duration.ofSeconds(30);

    @ServerExceptionMapper
    Response problem(ProblemException failure) {
        Response.ResponseBuilder response = Response.status(failure.problem().status())
                .type(Problem.MEDIA_TYPE)
                .entity(failure.problem().traceable());
        failure.headers().forEach(response::header);
        return response.build();
    }

    @ServerExceptionMapper
    Response limit(RateLimitedException failure) {
        RateLimitProblem found = RateLimitProblem.of(failure.decision());
        Problem problem = Problem.of(found.name(), found.title(), found.status(), found.detail());
        if (found.retryAfterSeconds() > 0) {
            problem = problem.with("retryAfterSeconds", found.retryAfterSeconds());
        }
        return problem(new ProblemException(
                found.limit().isEmpty() ? problem : problem.with("limit", found.limit()),
                RateLimitHeaders.of(failure.decision())));
    }

    @ServerExceptionMapper
    Response database(DatabaseException failure) {
        if (failure.isAboutTheValue()) {
            LOG.warnf(
                    "the database refused a value that no check of the request had refused: %s", failure.getMessage());
            return problem(new ProblemException(InputChecks.refusal(
                    "request", "it holds what the database can't store (" + failure.getMessage() + ")")));
        }
        if (!failure.isTemporary()) {
            return unexpected(failure);
        }
        LOG.warnf("database not reachable: %s", failure.getMessage());
        return problem(ProblemException.temporary(
                Problem.of(
                        "database-unavailable",
                        "Database unavailable",
                        503,
                        "the database cannot be reached at the moment; try again in "
                                + ProblemException.seconds(DATABASE_RETRY) + " s"),
                DATABASE_RETRY));
    }

    @ServerExceptionMapper
    Response cache(RedisUnavailableException failure) {
        LOG.warnf("request failed, as the policy wants it without Redis: %s", failure.getMessage());
        return problem(ProblemException.temporary(
                Problem.of(
                        "cache-unavailable",
                        "Cache unavailable",
                        503,
                        "the cache cannot be reached, and its policy spares the database then; try again in "
                                + ProblemException.seconds(CACHE_RETRY) + " s"),
                CACHE_RETRY));
    }

    @ServerExceptionMapper
    Response load(LoadRejectedException failure) {
        LOG.debug(failure.getMessage());
        return problem(ProblemException.temporary(
                Problem.of(
                        "load-rejected",
                        "Too many loads",
                        503,
                        "the database is busy; try again in " + ProblemException.seconds(DATABASE_RETRY) + " s"),
                DATABASE_RETRY));
    }

    @ServerExceptionMapper
    Response policy(UnknownPolicyException failure) {
        LOG.warnf("request failed for want of a policy: %s", failure.getMessage());
        return problem(ProblemException.temporary(
                Problem.of("policy-missing", "Policy missing", 503, failure.getMessage()), POLICY_RETRY));
    }

    @ServerExceptionMapper
    Response body(MismatchedInputException failure) {
        return problem(new ProblemException(JsonProblem.of(failure)));
    }

    @ServerExceptionMapper
    Response http(WebApplicationException failure) {
        if (failure.getCause() instanceof JacksonException json) {
            return problem(new ProblemException(JsonProblem.of(json)));
        }
        Response answer = problem(new ProblemException(HttpProblem.of(
                failure.getResponse().getStatus(), failure.getResponse().getHeaderString(HttpHeaders.ALLOW))));
        // Such as Allow of a 405.
        failure.getResponse().getHeaders().forEach((name, values) -> {
            if (!name.equalsIgnoreCase(HttpHeaders.CONTENT_TYPE)
                    && !name.equalsIgnoreCase(HttpHeaders.CONTENT_LENGTH)) {
                answer.getHeaders().put(name, values);
            }
        });
        return answer;
    }

    @ServerExceptionMapper
    Response unexpected(RuntimeException failure) {
        LOG.error("request failed", failure);
        return problem(new ProblemException(Problem.of(
                "unexpected",
                "Unexpected error",
                500,
                "the request failed for a reason that only the log of this instance tells")));
    }
}
