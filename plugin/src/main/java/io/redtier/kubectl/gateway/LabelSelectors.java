package io.redtier.kubectl.gateway;

import com.fasterxml.jackson.databind.JsonNode;

/** Evaluates label selectors of Kubernetes. */
final class LabelSelectors {

    private LabelSelectors() {}

    /** Returns whether an object has the labels that {@code matchLabels} and {@code matchExpressions} ask for. */
    static boolean selects(JsonNode selector, JsonNode object) {
        JsonNode labels = object.at("/metadata/labels");
        return selector.path("matchLabels").propertyStream().allMatch(label -> label.getValue()
                        .equals(labels.path(label.getKey())))
                && selector.path("matchExpressions").valueStream().allMatch(expression -> holds(expression, labels));
    }

    private static boolean holds(JsonNode expression, JsonNode labels) {
        JsonNode value = labels.path(expression.path("key").asText());
        boolean listed = expression.path("values").valueStream().anyMatch(value::equals);
        return switch (expression.path("operator").asText()) {
            case "In" -> listed;
            case "NotIn" -> !listed;
            case "DoesNotExist" -> value.isMissingNode();
            default -> !value.isMissingNode();
        };
    }
}
