package io.redtier.crds;

import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import java.util.regex.Pattern;

/** Makes the rules of a generated schema understand days, and name the value to write for a number that is too long. */
final class DurationRules {

    private static final Pattern CALL = Pattern.compile("duration\\((self[\\w.]*)\\)");
    private static final String CALL_WITH_DAYS = "duration($1.contains('d') ?"
            + " '%sh%s'.format([string(int($1.split('d')[0]) * 24), $1.split('d')[1]]) : $1)";

    /** For an empty result, the API server reports the rule's fixed message. */
    private static final String HINT = "self.matches('^([4-9]|[1-9][0-9]+)[0-9]{3}d') ? 'use at most 3999d' :"
            + " self.endsWith('w') ? 'use days, such as 7d' :"
            + " !self.matches('^[0-9]{6,10}m?s$') ? '' :"
            + " duration(self).getSeconds() < 100000 && duration(self).getSeconds() % 3600 != 0 ?"
            + " 'a number has at most five digits; use %ds'.format([duration(self).getSeconds()]) :"
            + " 'a number has at most five digits; use %dh'.format([duration(self).getHours()])";

    private DurationRules() {}

    static void addTo(JSONSchemaProps schema) {
        if (schema.getXKubernetesValidations() != null) {
            schema.getXKubernetesValidations()
                    .forEach(rule -> rule.setRule(CALL.matcher(rule.getRule()).replaceAll(CALL_WITH_DAYS)));
        }
        if (Durations.PATTERN.equals(schema.getPattern())) {
            schema.getXKubernetesValidations().get(0).setMessageExpression(HINT);
        }
        if (schema.getProperties() != null) {
            schema.getProperties().values().forEach(DurationRules::addTo);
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
