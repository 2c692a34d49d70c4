package io.redtier.crds.externalredis;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import lombok.Data;

/** An address of Redis or of a sentinel. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class ExternalEndpoint {

    private static final String NAME = "^[A-Za-z0-9_]([A-Za-z0-9._-]*[A-Za-z0-9_])?$";
    private static final String IPV6 = "^[0-9a-fA-F]*:[0-9a-fA-F]*:[0-9a-fA-F:.]*$";

    @JsonPropertyDescription("Host name or IP address, such as redis.example.com.")
    @Required
    @Size(min = 1, max = 253)
    @ValidationRule(
            value = "self.matches('" + NAME + "') || self.matches('" + IPV6 + "')",
            message = "use only the host, such as redis.example.com; set the port in its own field, such as port: 6379")
    private String host;

    @JsonPropertyDescription("TCP port. Default: 6379, or 26379 for sentinels.")
    @Min(1)
    @Max(65535)
    private Integer port;
}
