package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Quantity;

/**
 * The schema of {@code resources} without CEL rules: each use of {@link ResourcesSchema} takes almost a fifth of the
 * CRD's cost budget. The CRD generator ignores patterns on quantities, so {@code QuantityPatterns} adds them.
 */
class ContainerResourcesSchema {

    @JsonPropertyDescription("Maximum resources that the container may use.")
    public Amounts limits;

    @JsonPropertyDescription("Resources that Kubernetes reserves for the container.")
    public Amounts requests;

    static class Amounts {

        @JsonPropertyDescription("CPU in cores or millicores, for example 1 or 500m.")
        public Quantity cpu;

        @JsonPropertyDescription("Memory, for example 256Mi or 1Gi.")
        public Quantity memory;

        @JsonProperty("ephemeral-storage")
        @JsonPropertyDescription("Local disk space, for example 1Gi.")
        public Quantity ephemeralStorage;
    }
}
