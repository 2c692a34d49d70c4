package io.redtier.crds.storage;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.ValidationRule;
import lombok.Data;

/** Where backups are kept. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "has(self.pvc) != has(self.s3)",
        message = "set exactly one destination: pvc: {claimName: backups}, or s3: {bucket: backups}")
@Data
public class BackupDestination {

    @JsonPropertyDescription("A PersistentVolumeClaim in the same namespace.")
    private PvcDestination pvc;

    @JsonPropertyDescription("A bucket in Amazon S3 or in S3-compatible storage.")
    private S3Destination s3;
}
