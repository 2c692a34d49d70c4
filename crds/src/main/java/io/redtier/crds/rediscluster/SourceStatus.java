package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import lombok.Data;

/** The progress of a RedisCluster that copies and follows a source. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class SourceStatus {

    @JsonPropertyDescription("Name of the ExternalRedis that is or was the source.")
    private String externalRedis;

    @JsonPropertyDescription(
            "One-word summary. The conditions SourceCompatible, Following and Promoted give the details.")
    private SourcePhase phase;

    @JsonPropertyDescription("Time when the source passed the checks and the copy started. Absent until then.")
    private String startedAt;

    @JsonPropertyDescription("Hash slots of each shard of the source when the copy started, such as 0-5460,7000."
            + " The RedisCluster has these shards until the promotion. Only in Cluster mode.")
    private List<String> slots;

    @JsonPropertyDescription("IP address of the relay's Service, from which the Redis nodes replicate.")
    private String relayAddress;

    @JsonPropertyDescription("Bytes of the source's snapshot that the Redis nodes have received.")
    private Long bytesCopied;

    @JsonPropertyDescription("Estimated number of seconds until the copy is complete. Only in the phase Copying.")
    private Long estimatedSecondsRemaining;

    @JsonPropertyDescription("Time when the copy was first complete. Absent until then.")
    private String copiedAt;

    @JsonPropertyDescription("Bytes of the source's replication stream that the copy has not applied yet.")
    private Long lagBytes;

    @JsonPropertyDescription(
            "Number of seconds by which the copy is behind the source. It grows while the source is" + " unreachable.")
    private Long lagSeconds;

    @JsonPropertyDescription("Time when the copy was last known to be up to date. A forced promotion loses the writes"
            + " after this time.")
    private String lastInSyncAt;

    @JsonPropertyDescription("Time when the data of the copy was compared with the source and found equal.")
    private String comparedAt;

    @JsonPropertyDescription("Time when the RedisCluster was promoted. Absent until then.")
    private String promotedAt;

    @JsonPropertyDescription("The value of spec.source.promote with which the RedisCluster was promoted.")
    private Promotion promotion;

    @JsonPropertyDescription("Number of milliseconds for which the promotion paused writes. Only with StopWrites.")
    private Long writePauseMillis;

    @JsonPropertyDescription("Number of write commands that each primary of the source had run at the promotion.")
    private String writeCounters;
}
