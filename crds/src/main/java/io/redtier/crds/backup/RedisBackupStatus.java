package io.redtier.crds.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.crds.MapLists;
import io.redtier.crds.rediscluster.Mode;
import io.redtier.crds.storage.BackupDestination;
import java.util.List;
import lombok.Data;

/** How far a backup is, and what it holds. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@SchemaCustomizer(value = MapLists.class, input = "conditions[type]")
@Data
public class RedisBackupStatus {

    @JsonPropertyDescription(
            "Pending, Running (snapshots are being stored), Verifying (snapshots are being loaded into a temporary "
                    + "Redis as a test restore), Succeeded or Failed.")
    private BackupPhase phase;

    @JsonPropertyDescription("Progress of the current phase, such as 2 of 6 snapshots stored, 1.4 GiB read.")
    private String progress;

    @JsonPropertyDescription("Time when the backup started.")
    private String startedAt;

    @JsonPropertyDescription("Time when the backup was verified or failed.")
    private String completedAt;

    @JsonPropertyDescription(
            "Mode of the RedisCluster. The backup can be restored into a new RedisCluster of the same mode.")
    private Mode mode;

    @JsonPropertyDescription("Number of snapshots: one per shard in Cluster mode, and one in the other modes.")
    private Integer shards;

    @JsonPropertyDescription("Number of keys counted after the test restore.")
    private Long keys;

    @JsonPropertyDescription("Total size of the backup files, such as 1.2 GiB.")
    private String size;

    @JsonPropertyDescription("The oldest server version that can load the backup, such as Redis 7.2.")
    private String readableBy;

    @JsonPropertyDescription("Where the backup is stored.")
    private BackupDestination destination;

    @JsonPropertyDescription("Directory of the backup in the destination, such as shop/cache/cache-20261221-0300.")
    private String path;

    @JsonPropertyDescription(
            "Conditions. Verified reports whether the test restore loaded the complete backup, or why the backup failed.")
    private List<Condition> conditions;
}
