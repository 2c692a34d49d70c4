package io.redtier.crds.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.ValidationRule;
import io.redtier.crds.storage.BackupDestination;
import lombok.Data;

/** What a backup is of. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(value = "self == oldSelf", message = "the spec of a RedisBackup is immutable; create a new RedisBackup")
@Data
public class RedisBackupSpec {

    @JsonPropertyDescription("The RedisCluster to back up, in the same namespace.")
    @Required
    private BackedUpCluster clusterRef;

    @JsonPropertyDescription("Where the backup is stored. Default: spec.backup.destination of the RedisCluster.")
    private BackupDestination destination;
}
