package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.redtier.crds.Names;
import io.redtier.crds.storage.BackupDestination;
import lombok.Data;

/** The backup that a new RedisCluster begins with. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "has(self.backup) != has(self.path) && has(self.path) == has(self.destination)",
        message =
                "set backup to the name of a RedisBackup in this namespace; if the RedisBackup no longer exists, set path"
                        + " and destination instead")
@Data
public class RestoreSpec {

    @JsonPropertyDescription("Name of a RedisBackup in the same namespace.")
    @Size(min = 1, max = 63)
    @ValidationRule(value = Names.ALONE, message = Names.ALONE_MESSAGE)
    private String backup;

    @JsonPropertyDescription(
            "Directory of a backup whose RedisBackup no longer exists, such as shop/cache/cache-20261221-0300."
                    + " Also accepts plain RDB files, one for each shard: a file, a directory with .rdb files, or the name of an export"
                    + " whose files are called <name>-0001.rdb and so on.")
    @Size(min = 1, max = 512)
    @ValidationRule(
            value = "!self.startsWith('/') && !self.contains('..')",
            message = "use the directory from status.path of the RedisBackup, such as shop/cache/cache-20261221-0300")
    private String path;

    @JsonPropertyDescription("The storage location that contains path.")
    private BackupDestination destination;

    @JsonPropertyDescription(
            "CPU and memory of the containers that read the backup. Default: requests of 50m CPU and 128Mi, and a limit of 512Mi."
                    + " Defaults are adjusted to the LimitRanges and ResourceQuotas of the namespace.")
    @SchemaFrom(type = ContainerResourcesSchema.class)
    private ResourceRequirements resources;
}
