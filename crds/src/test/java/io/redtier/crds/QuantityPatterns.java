package io.redtier.crds;

import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import java.util.Map;

/** Adds the validation of the quantities in {@code ContainerResourcesSchema} to a generated schema. */
final class QuantityPatterns {

    private static final String CPU = "^([0-9]{1,5}m|[0-9]{1,2}([.][0-9]{1,3})?)$";
    private static final String SIZE = "^[0-9]{1,6}([.][0-9]{1,3})?(Mi|Gi|Ti|M|G|T)$";
    private static final String STORAGE = "ephemeral-storage";

    private QuantityPatterns() {}

    /** A pattern applies to strings only, and a minimum or maximum to integers only. */
    static void addTo(JSONSchemaProps schema) {
        Map<String, JSONSchemaProps> properties = schema.getProperties();
        if (properties == null) {
            return;
        }
        if (properties.containsKey(STORAGE)) {
            properties.forEach((resource, amount) -> {
                boolean isCpu = resource.equals("cpu");
                amount.setPattern(isCpu ? CPU : SIZE);
                amount.setMinimum(isCpu ? 0.0 : 1048576.0);
                amount.setMaximum(isCpu ? Double.valueOf(99) : null);
            });
        }
        properties.values().forEach(QuantityPatterns::addTo);
    }
}
