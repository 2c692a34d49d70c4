package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import lombok.Data;

/** The last backup that could be restored. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class LastBackupStatus {

    @JsonPropertyDescription("Name of the RedisBackup.")
    private String name;

    @JsonPropertyDescription("Time when the backup started. The backup does not contain later writes.")
    private String time;

    @JsonPropertyDescription("Number of keys in the backup.")
    private Long keys;

    @JsonPropertyDescription("Total size of the backup files, such as 1.2 GiB.")
    private String size;
}
