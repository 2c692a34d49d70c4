package io.redtier.crds.externalredis;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.redtier.crds.rediscluster.AccessSpec;
import io.redtier.crds.rediscluster.Mode;
import java.util.List;
import lombok.Data;

/** Where a Redis is, and how to log in. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "self.mode != 'Standalone' || size(self.endpoints) == 1",
        message =
                "Standalone mode takes one endpoint, the primary; remove the other endpoints, or set the mode that the "
                        + "server uses: Sentinel or Cluster",
        fieldPath = ".endpoints")
@ValidationRule(
        value = "self.mode != 'Sentinel' || has(self.sentinel)",
        message = "Sentinel mode requires the name under which the sentinels monitor the primary; set sentinel: "
                + "{primaryName: mymaster}",
        fieldPath = ".sentinel",
        reason = "FieldValueRequired")
@ValidationRule(
        value = "self.mode == 'Sentinel' || !has(self.sentinel)",
        message = "sentinel applies only to Sentinel mode; remove it, or set mode: Sentinel and list the sentinels' "
                + "addresses in endpoints",
        fieldPath = ".sentinel")
@Data
public class ExternalRedisSpec {

    @JsonPropertyDescription(
            "Standalone: one address for writes, with or without replicas. Sentinel: the endpoints are sentinels, "
                    + "which report the primary. Cluster: a Redis Cluster, whose other nodes are discovered from the endpoints.")
    @Required
    private Mode mode;

    @JsonPropertyDescription(
            "Addresses of the primary, of the sentinels, or of some nodes of the Redis Cluster. The apps must be able"
                    + " to reach these addresses.")
    @Required
    @Size(min = 1, max = 16)
    private List<ExternalEndpoint> endpoints;

    @JsonPropertyDescription("Settings for connecting to the sentinels. Required in Sentinel mode.")
    private ExternalSentinel sentinel;

    @JsonPropertyDescription("Authentication settings. Default: no password.")
    private ExternalAuth auth;

    @JsonPropertyDescription("TLS for all connections, including connections to sentinels. Default: no TLS.")
    private ExternalTls tls;

    @JsonPropertyDescription(
            "Address of the replicas. The binding Secrets of workloads publish it as read-host and read-port for "
                    + "other Redis clients. The Redtier library discovers replicas automatically. Default: none.")
    private ExternalEndpoint readEndpoint;

    @JsonPropertyDescription("Properties of the server that the operator cannot find out, as on some managed services."
            + " Default: only what the server reports.")
    private DeclaredProperties declared;

    @JsonPropertyDescription("How caches use the memory of the server. Default: the defaults of the nested fields.")
    private ExternalMemory memory;

    @JsonPropertyDescription(
            "Which namespaces can reference this ExternalRedis in policies. Default: only the namespace of the ExternalRedis.")
    @Default("{}")
    private AccessSpec access;
}
