package io.redtier.runtime.limit;

import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LimitEntry.Rate;
import io.redtier.runtime.document.LimitPlans;
import io.redtier.runtime.document.LimitPlans.SubjectOverride;
import io.redtier.runtime.identity.Identity;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Selects the rate of a request: the override of its subject, or else its plan, or else the limit's default rate. The
 * time of a selection does not depend on the number of overrides. Immutable.
 */
final class PlanRates {
    private final LimitPlans plans;
    private final PreparedLimit byDefault;
    private final Map<Rate, PreparedLimit> byRate = new HashMap<>();
    private final Map<String, PreparedLimit> byPlan = new LinkedHashMap<>();
    private final Map<String, PreparedLimit> bySubject = new HashMap<>();

    /** @param prepare returns the limit with another rate */
    PlanRates(LimitEntry limit, Function<Rate, PreparedLimit> prepare) {
        plans = limit.plans();
        byDefault = byRate.computeIfAbsent(limit.rate(), prepare);
        if (plans != null) {
            plans.rates()
                    .forEach(plan -> byPlan.put(plan.name(), byRate.computeIfAbsent(plan.rate(limit.rate()), prepare)));
        }
        for (SubjectOverride override : limit.overrides()) {
            PreparedLimit rate = override.plan() == null
                    ? byRate.computeIfAbsent(override.rate(limit.rate()), prepare)
                    : byPlan.get(override.plan());
            for (String subject : override.subjects()) {
                bySubject.put(LimitKey.bounded(subject), rate);
                if (limit.key().size() == 1) {
                    // A value such as auth0|42 can be listed as it is, although requests are counted as auth0%7C42.
                    bySubject.putIfAbsent(LimitKey.bounded(LimitKey.escape(subject)), rate);
                }
            }
        }
    }

    /** Returns the plan that a request names, or null. */
    String planOf(RequestAttributes request, Identity identity) {
        if (plans == null || plans.from() == null) {
            return null;
        }
        if (plans.from() == LimitPlans.Source.Header) {
            return request.isFromTrustedProxy() ? request.header(plans.name()) : null;
        }
        List<String> claimed = identity.values(plans.name());
        if (claimed.size() < 2) {
            return claimed.isEmpty() ? null : claimed.get(0);
        }
        return byPlan.keySet().stream().filter(claimed::contains).findFirst().orElse(null);
    }

    /** @param plan null or an unknown name selects the default rate */
    PreparedLimit select(String subject, String plan) {
        PreparedLimit override = bySubject.get(subject);
        return override != null ? override : byPlan.getOrDefault(plan, byDefault);
    }

    /** Returns the limit with this rate, or null if no plan or override has the rate. */
    PreparedLimit withRate(Rate rate) {
        return byRate.get(rate);
    }

    /** Returns a rate that has a counter, because a rate of 0 has none. */
    PreparedLimit anyCounting() {
        return byRate.values().stream()
                .filter(limit -> !limit.policy().rate().allowsNothing())
                .findAny()
                .orElse(byDefault);
    }
}
