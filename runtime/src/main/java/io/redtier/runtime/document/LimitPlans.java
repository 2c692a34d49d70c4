package io.redtier.runtime.document;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.redtier.runtime.document.LimitEntry.Rate;
import java.util.List;

/**
 * The rates of one limit by plan, such as {@code free} and {@code pro}. All plans share the limit's window and counters.
 *
 * @param from  where a request's plan comes from; null if only overrides and the app select plans
 * @param name  the claim or header that names the plan; null without {@code from}
 * @param rates the plans; if a claim names several of them, the first one in this list applies
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LimitPlans(Source from, String name, List<Plan> rates) {
    public LimitPlans {
        rates = List.copyOf(rates);
    }

    /** Where a request's plan comes from. */
    public enum Source {
        /** A claim of the verified token. */
        Claim,
        /** A header, which is ignored unless the request comes from a trusted proxy. */
        Header
    }

    /**
     * One plan.
     *
     * @param name      the value of the claim or header
     * @param limit     replaces {@link Rate#limit}
     * @param burst     replaces {@link Rate#burst}; null means {@code limit}
     * @param queueSize replaces {@link Rate#queueSize}; null keeps it
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Plan(String name, long limit, Long burst, Long queueSize) {
        /** Returns the rate of this plan, given the limit's default rate. */
        public Rate rate(Rate defaults) {
            return derive(defaults, limit, burst, queueSize);
        }
    }

    /**
     * A plan or a rate for named subjects, which takes precedence over the plan of their requests.
     *
     * @param subjects  as decisions and top keys show them
     * @param plan      the name of a plan; null if {@code limit} is set
     * @param limit     replaces {@link Rate#limit}; null if {@code plan} is set
     * @param burst     replaces {@link Rate#burst}; null means {@code limit}
     * @param queueSize replaces {@link Rate#queueSize}; null keeps it
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record SubjectOverride(List<String> subjects, String plan, Long limit, Long burst, Long queueSize) {
        /** Maximum number of subjects in all overrides of one limit. */
        public static final int MAX_SUBJECTS = 10_000;

        public SubjectOverride {
            subjects = List.copyOf(subjects);
        }

        /** Returns the rate of an override that has a {@code limit}, given the limit's default rate. */
        public Rate rate(Rate defaults) {
            return derive(defaults, limit, burst, queueSize);
        }
    }

    private static Rate derive(Rate defaults, long limit, Long burst, Long queueSize) {
        return new Rate(
                limit, defaults.window(), burst, queueSize != null || limit == 0 ? queueSize : defaults.queueSize());
    }
}
