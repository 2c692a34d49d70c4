package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.redtier.crds.Names;
import lombok.Data;

/** The Redis that a new RedisCluster copies and follows. The description of each property gives its default. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "!self.dryRun || !has(self.promote)",
        message = "a dry run copies nothing that could be promoted; remove dryRun first, and set promote when the copy"
                + " is complete",
        fieldPath = ".promote")
@Data
public class SourceSpec {

    @JsonPropertyDescription("Name of an ExternalRedis in the same namespace. The ExternalRedis must have the label"
            + " redtier.io/use=allowed, because the copy contains the keys of all its tenants. Immutable.")
    @Required
    @Size(min = 1, max = 63)
    @ValidationRule(value = Names.ALONE, message = Names.ALONE_MESSAGE)
    @ValidationRule(
            value = "self == oldSelf",
            message =
                    "the source is immutable; change the endpoints of the ExternalRedis, or create a new RedisCluster")
    private String externalRedis;

    @JsonPropertyDescription("Whether the operator only checks the source, and copies nothing. The condition"
            + " SourceCompatible has the result. Remove the field to start the copy. Default: false.")
    @Default("false")
    @ValidationRule(
            value = "oldSelf || !self",
            message = "dryRun can be enabled only on a new RedisCluster; to stop copying, delete the RedisCluster")
    private Boolean dryRun;

    @JsonPropertyDescription("Ends the replication and makes this RedisCluster writable, which cannot be undone."
            + " StopWrites: the operator stops writes on the source permanently, and waits for the last write."
            + " WritesStopped: you have stopped all writers, and the operator only waits for the last write."
            + " Both wait while the copy has diverged, does not fit into memory, or has weaker settings without an approval."
            + " Force: for a source that is gone; promotes immediately, and writes that were not replicated are lost."
            + " Default: the RedisCluster keeps following the source.")
    private Promotion promote;

    @JsonPropertyDescription("CPU and memory of the relay, which forwards the replication stream of the source."
            + " Default: the resources of an injected sidecar.")
    @SchemaFrom(type = ContainerResourcesSchema.class)
    private ResourceRequirements resources;
}
