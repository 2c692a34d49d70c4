package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import lombok.Data;

/** The Secret with everything that a client needs to connect. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class BindingStatus {

    @JsonPropertyDescription("Name of the Secret (Service Binding layout), in the namespace of the RedisCluster.")
    private String name;

    @JsonPropertyDescription(
            "Time of the last rotation of the password in the Secret, such as 2026-12-21T10:00:00Z. Absent if the "
                    + "password was never rotated.")
    private String passwordRotatedAt;
}
