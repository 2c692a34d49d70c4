package io.redtier.crds;

import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;

/** Makes the rule of every duration in a generated schema name the value to write for days and for long numbers. */
final class DurationHints {

    /** For an empty result, the API server reports the rule's fixed message. */
    private static final String HINT = "self.matches('^[0-9]{1,3}d$') ?"
            + " 'days are not a unit; use %dh'.format([int(self.replace('d', '')) * 24]) :"
            + " !self.matches('^[0-9]{6,10}m?s$') ? '' :"
            + " duration(self).getSeconds() < 100000 && duration(self).getSeconds() % 3600 != 0 ?"
            + " 'a number has at most five digits; use %ds'.format([duration(self).getSeconds()]) :"
            + " 'a number has at most five digits; use %dh'.format([duration(self).getHours()])";

    private DurationHints() {}

    static void addTo(JSONSchemaProps schema) {
        if (Durations.PATTERN.equals(schema.getPattern())) {
            schema.getXKubernetesValidations().get(0).setMessageExpression(HINT);
        }
        if (schema.getProperties() != null) {
            schema.getProperties().values().forEach(DurationHints::addTo);
        }
        if (schema.getAdditionalProperties() != null
                && schema.getAdditionalProperties().getSchema() != null) {
            addTo(schema.getAdditionalProperties().getSchema());
        }
        if (schema.getItems() != null && schema.getItems().getSchema() != null) {
            addTo(schema.getItems().getSchema());
        }
    }
}
