package io.redtier.runtime.document;

import io.redtier.runtime.document.LimitEntry.Algorithm;
import io.redtier.runtime.document.LimitEntry.KeyPart;
import io.redtier.runtime.document.LimitEntry.Rate;
import io.redtier.runtime.document.LimitPlans.Plan;
import io.redtier.runtime.document.LimitPlans.SubjectOverride;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Decodes the plans and overrides of one limit. Not thread-safe. */
final class PlanDecoder {
    private static final Pattern HASH = Pattern.compile("sha256[:=][0-9a-f]{32}.*|-|%anonymous:.*");

    private final LimitEntry limit;
    private final Set<String> planNames = new HashSet<>();
    private final Set<String> subjects = new HashSet<>();

    private PlanDecoder(LimitEntry limit) {
        this.limit = limit;
    }

    /** Returns the limit with the plans and overrides of its JSON object. */
    static LimitEntry addTo(LimitEntry limit, DocumentNode node) {
        PlanDecoder decoder = new PlanDecoder(limit);
        LimitPlans plans = node.has("plans") ? decoder.plans(node.object("plans")) : null;
        List<SubjectOverride> overrides = node.objects("overrides", decoder::override);
        if (decoder.subjects.size() > SubjectOverride.MAX_SUBJECTS) {
            node.error(
                    "overrides",
                    "lists " + decoder.subjects.size() + " subjects; list at most " + SubjectOverride.MAX_SUBJECTS
                            + ", and select the rates of the others with plans");
        }
        return limit.withPlans(plans, overrides);
    }

    private LimitPlans plans(DocumentNode node) {
        boolean selected = node.has("from") || node.has("name");
        LimitPlans plans = new LimitPlans(
                selected ? node.constant("from", LimitPlans.Source.class, null) : null,
                selected ? node.text("name", "plan") : null,
                node.objects("rates", this::plan));
        if (plans.rates().isEmpty()) {
            node.error("rates", "is empty; list at least one plan, such as [{\"name\": \"pro\", \"limit\": 1000}]");
        }
        return plans;
    }

    private Plan plan(DocumentNode node) {
        String name = node.text("name", "pro");
        if (!planNames.add(name)) {
            node.error("name", '"' + name + "\" is listed twice; remove one of the plans");
        }
        Rate written = LimitDecoder.rate(node, limit.algorithm(), limit.rate().window());
        Plan plan = new Plan(name, written.limit(), written.burst(), written.queueSize());
        check(node, plan.rate(limit.rate()));
        return plan;
    }

    private SubjectOverride override(DocumentNode node) {
        List<String> named = node.texts("subjects");
        if (named.isEmpty()) {
            node.error("subjects", "is empty; list at least one subject, such as [\"acme\"]");
        }
        for (int i = 0; i < named.size(); i++) {
            checkSubject(node, i, named.get(i));
        }
        if (!node.has("plan")) {
            Rate written =
                    LimitDecoder.rate(node, limit.algorithm(), limit.rate().window());
            SubjectOverride override =
                    new SubjectOverride(named, null, written.limit(), written.burst(), written.queueSize());
            check(node, override.rate(limit.rate()));
            return override;
        }
        String plan = node.text("plan", "pro");
        if (node.has("limit") || node.has("burst") || node.has("queueSize")) {
            node.error("plan", "cannot be combined with limit, burst or queueSize; set either a plan or a rate");
        } else if (!planNames.contains(plan)) {
            node.error("plan", '"' + plan + "\" is not listed in plans.rates; add the plan there, or set limit");
        }
        return new SubjectOverride(named, plan, null, null, null);
    }

    /** Errors never repeat a subject, because it may be a secret. */
    private void checkSubject(DocumentNode node, int index, String subject) {
        String problem = null;
        if (subject.isEmpty()) {
            problem = "is empty; remove it";
        } else if (!subjects.add(subject)) {
            problem = "is already listed in an override of this limit; list each subject once";
        } else if (revealsSecret(subject)) {
            problem =
                    "is not hashed, but the key is secret; use the subject that kubectl redtier explain request shows";
        }
        if (problem != null) {
            node.error("subjects[" + index + "]", problem);
        }
    }

    private boolean revealsSecret(String subject) {
        List<KeyPart> key = limit.key();
        String[] parts = subject.split("\\|", -1);
        for (int i = 0; i < key.size(); i++) {
            String part = parts.length == key.size() ? parts[i] : subject;
            if (key.get(i).secret() && !HASH.matcher(part).matches()) {
                return true;
            }
        }
        return false;
    }

    private void check(DocumentNode node, Rate rate) {
        // A queue and a meter have different counters, so a subject that changed plans would start again.
        if (rate.queueSize() != null
                && limit.rate().queueSize() == null
                && limit.algorithm() == Algorithm.LeakyBucket) {
            node.error("queueSize", "requires a queue for all plans; set rate.queueSize too, or remove queueSize");
        }
        if (!rate.allowsNothing() && limit.cost() > rate.capacity()) {
            node.error(
                    "limit",
                    "allows " + rate.capacity() + " at a time, less than the cost " + limit.cost()
                            + " of one request; raise it, or set 0 to reject all requests");
        }
    }
}
