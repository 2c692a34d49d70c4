package io.redtier.compiler.rules;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.redtier.compiler.routes.RateLimitService;
import io.redtier.runtime.document.Workload;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The workloads that a policy names. Immutable.
 *
 * @param workloads in the order of the policy, without repetition; the namespace's rate limit service stands for all routes
 * @param selectors labels of the pods of those that are of a kind which is not watched itself; only such as the API
 *     server takes
 */
public record Targets(List<Workload> workloads, Map<Workload, LabelSelector> selectors) {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String APPS = "apps";
    private static final Set<String> WATCHED = Set.of("Deployment", "StatefulSet", "DaemonSet");

    public Targets {
        workloads = List.copyOf(workloads);
        selectors = Map.copyOf(selectors);
    }

    /** Reads {@code spec.targetRefs}; what is wrong is added to {@code errors}. */
    static Targets read(PolicyId policy, JsonNode refs, List<String> errors) {
        String namespace = policy.namespace();
        Set<Workload> found = new LinkedHashSet<>();
        Map<Workload, LabelSelector> selectors = new LinkedHashMap<>();
        for (int i = 0; i < refs.size(); i++) {
            JsonNode ref = refs.get(i);
            String field = "spec.targetRefs[" + i + "]";
            if (RouteTargets.route(ref).isPresent()) {
                if (policy.kind() == PolicyKind.RATE_LIMIT) {
                    found.add(RateLimitService.workload(namespace));
                } else {
                    errors.add(
                            field
                                    + ": only a RateLimitPolicy can target a route or a Gateway; target the workload behind the route");
                }
                continue;
            }
            Workload target = new Workload(
                    namespace,
                    ref.path("kind").asText("Deployment"),
                    ref.path("name").asText());
            List<String> problems = problems(field, ref, target);
            errors.addAll(problems);
            if (problems.isEmpty() && found.add(target) && ref.path("selector").isObject()) {
                LabelSelector selector = selector(ref.path("selector"));
                List<String> wrong = Selectors.problems(field + ".selector", selector);
                errors.addAll(wrong);
                // The workload stays a target: what was accepted before for it is to stay in force.
                if (wrong.isEmpty()) {
                    selectors.put(target, selector);
                }
            }
        }
        if (refs.isEmpty()) {
            errors.add("spec.targetRefs: is empty; add at least one workload such as {group: apps, kind: Deployment,"
                    + " name: catalog}");
        }
        return new Targets(List.copyOf(found), selectors);
    }

    private static List<String> problems(String field, JsonNode ref, Workload target) {
        List<String> problems = new ArrayList<>();
        String group = ref.path("group").asText(APPS);
        boolean watched = (group.equals(APPS) && WATCHED.contains(target.kind()))
                || (group.equals("batch") && target.kind().equals("CronJob"));
        if (!watched && (group.equals(APPS) || !ref.path("selector").isObject())) {
            problems.add(
                    field + ": " + group + "/" + target.kind()
                            + " is not a supported target; use group apps with kind Deployment, StatefulSet or"
                            + " DaemonSet, group batch with kind CronJob, or the group of another kind with a selector for its pods");
        }
        if (RateLimitService.is(target)) {
            problems.add(
                    field
                            + ": this kind and name are reserved for the operator's rate limit service; target a route instead");
        }
        if (target.name().length() > PublishedNames.longestWorkloadName(target)) {
            problems.add(field + ".name: " + target.name().length()
                    + " characters are too many for the names of the ConfigMap and Secret; use a workload whose"
                    + " name has at most " + PublishedNames.longestWorkloadName(target));
        }
        return problems;
    }

    private static LabelSelector selector(JsonNode node) {
        try {
            return JSON.treeToValue(node, LabelSelector.class);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("it was written of such an object", e);
        }
    }

    /**
     * What the API server takes for a selector of labels: one that it does not take finds nothing and can't be watched. The
     * rules are those of Kubernetes ("Labels and Selectors"). Pure.
     */
    static final class Selectors {

        private static final String NAME = "[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?";
        private static final String DNS_LABEL = "[a-z0-9]([-a-z0-9]*[a-z0-9])?";
        private static final Pattern KEY =
                Pattern.compile("((?=[^/]{1,253}/)" + DNS_LABEL + "([.]" + DNS_LABEL + ")*/)?" + NAME);
        private static final Pattern VALUE = Pattern.compile("(" + NAME + ")?");

        private Selectors() {}

        /** What is wrong with a selector, each with its field and what to write; empty if nothing is. */
        static List<String> problems(String field, LabelSelector selector) {
            List<String> problems = new ArrayList<>();
            Map<String, String> labels = selector.getMatchLabels() == null ? Map.of() : selector.getMatchLabels();
            labels.forEach((key, value) -> {
                checkKey(field + ".matchLabels", key, problems);
                checkValue(field + ".matchLabels." + key, value, problems);
            });
            List<LabelSelectorRequirement> expressions =
                    selector.getMatchExpressions() == null ? List.of() : selector.getMatchExpressions();
            for (int i = 0; i < expressions.size(); i++) {
                checkExpression(field + ".matchExpressions[" + i + "]", expressions.get(i), problems);
            }
            return problems;
        }

        private static void checkExpression(String field, LabelSelectorRequirement expression, List<String> problems) {
            checkKey(field + ".key", expression.getKey(), problems);
            List<String> values = expression.getValues() == null ? List.of() : expression.getValues();
            switch (String.valueOf(expression.getOperator())) {
                case "In", "NotIn" -> {
                    if (values.isEmpty()) {
                        problems.add(field
                                + ".values: is empty; add at least one value, or use operator Exists or DoesNotExist");
                    }
                }
                case "Exists", "DoesNotExist" -> {
                    if (!values.isEmpty()) {
                        problems.add(field + ".values: not allowed with operator " + expression.getOperator()
                                + "; remove them, or use operator In or NotIn");
                    }
                }
                default ->
                    problems.add(field + ".operator: " + quoted(expression.getOperator())
                            + " is not a valid operator; use In, NotIn, Exists or DoesNotExist");
            }
            values.forEach(value -> checkValue(field + ".values", value, problems));
        }

        private static void checkKey(String field, String key, List<String> problems) {
            if (key == null || !KEY.matcher(key).matches()) {
                problems.add(field + ": " + quoted(key)
                        + " is not a valid label key; use at most 63 letters, digits, '-', '_' and '.' with a"
                        + " letter or digit at both ends, such as app or app.kubernetes.io/name");
            }
        }

        private static void checkValue(String field, String value, List<String> problems) {
            if (value == null || !VALUE.matcher(value).matches()) {
                problems.add(field + ": " + quoted(value)
                        + " is not a valid label value; use at most 63 letters, digits, '-', '_' and '.' with a letter"
                        + " or digit at both ends");
            }
        }

        private static String quoted(String text) {
            return text == null ? "a missing value" : "\"" + text + "\"";
        }
    }
}
