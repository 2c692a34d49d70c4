package io.redtier.manifests.check;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.compiler.injection.InjectionRules;
import io.redtier.manifests.read.Manifest;

/**
 * The description of an object's pods.
 *
 * @param field where the manifest has the template, with a final dot; empty for a Pod
 */
record PodTemplate(String field, JsonNode json) {

    static PodTemplate of(Manifest manifest) {
        return switch (manifest.kind()) {
            case "Pod" -> new PodTemplate("", manifest.json());
            case "CronJob" ->
                new PodTemplate(
                        "spec.jobTemplate.spec.template.", manifest.json().at("/spec/jobTemplate/spec/template"));
            default -> new PodTemplate("spec.template.", manifest.json().at("/spec/template"));
        };
    }

    /** Returns the value of the label that asks for injection, or a missing node. */
    JsonNode label() {
        return json.at("/metadata/labels").path(InjectionRules.LABEL);
    }
}
