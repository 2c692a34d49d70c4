package io.redtier.compiler.rules;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import java.util.List;
import java.util.Map;

/** Evaluates the label selectors of Kubernetes. Pure. */
public final class LabelSelectors {

    private LabelSelectors() {}

    /** Returns whether a selector matches. A null selector matches nothing, and an empty selector everything. */
    public static boolean matches(LabelSelector selector, Map<String, String> labels) {
        if (selector == null) {
            return false;
        }
        Map<String, String> wanted = selector.getMatchLabels() == null ? Map.of() : selector.getMatchLabels();
        List<LabelSelectorRequirement> expressions =
                selector.getMatchExpressions() == null ? List.of() : selector.getMatchExpressions();
        return labels.entrySet().containsAll(wanted.entrySet())
                && expressions.stream().allMatch(expression -> matches(expression, labels.get(expression.getKey())));
    }

    private static boolean matches(LabelSelectorRequirement expression, String value) {
        List<String> values = expression.getValues() == null ? List.of() : expression.getValues();
        return switch (expression.getOperator()) {
            case "In" -> value != null && values.contains(value);
            case "NotIn" -> value == null || !values.contains(value);
            case "Exists" -> value != null;
            case "DoesNotExist" -> value == null;
            // An unknown operator must not grant access.
            default -> false;
        };
    }
}
