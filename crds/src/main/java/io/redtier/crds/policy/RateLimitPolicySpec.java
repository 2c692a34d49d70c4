package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.redtier.crds.ClusterRef;
import io.redtier.crds.MapLists;
import java.util.List;
import java.util.Map;
import lombok.Data;

/** What rate limits the selected workloads have. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "has(self.gateway) || !has(self.targetRefs) || !self.targetRefs.exists(t, " + RouteKind.T_IS_ROUTE
                + ")",
        message = "a policy that targets a route must name the gateway that may call the rate limit service; set for "
                + "example gateway: {pods: [{namespace: traefik}]}",
        fieldPath = ".gateway",
        reason = "FieldValueRequired")
@ValidationRule(
        value = "!has(self.gateway) || !has(self.targetRefs) || self.targetRefs.exists(t, " + RouteKind.T_IS_ROUTE
                + ")",
        message = "gateway applies only to routes; remove gateway, or add an HTTPRoute, GRPCRoute, Gateway or Ingress "
                + "without a selector to targetRefs",
        fieldPath = ".gateway")
@SchemaCustomizer(value = MapLists.class, input = "targetRefs[group,kind,name]")
@Data
public class RateLimitPolicySpec {

    @JsonPropertyDescription("The RedisCluster that stores the counters.")
    @Required
    private ClusterRef clusterRef;

    @JsonPropertyDescription("The workloads and routes that the policy applies to, in the namespace of the policy.")
    @Required
    @Size(min = 1, max = 16)
    private List<TargetRef> targetRefs;

    @JsonPropertyDescription(
            "The gateway in front of the targeted routes. Required if targetRefs has an HTTPRoute, GRPCRoute, Gateway "
                    + "or Ingress, and not allowed otherwise.")
    private GatewaySpec gateway;

    @JsonPropertyDescription("How JSON Web Tokens are verified, for limits that count by or match on a claim.")
    private JwtSpec jwt;

    @JsonPropertyDescription("Settings that apply to all limits.")
    @Default("{}")
    private LimitDefaults defaults;

    @JsonPropertyDescription(
            "Enforce: requests over the limit are rejected. Shadow: requests over the limit are counted and reported,"
                    + " but never rejected. Default: Enforce.")
    @Default("Enforce")
    private EnforcementMode mode;

    @JsonPropertyDescription(
            "Set to true to disable the policy without restarting any pod. Its limits then allow all requests and "
                    + "keep counting, as in Shadow mode. Default: false.")
    private Boolean suspend;

    @JsonPropertyDescription(
            "Whether status.limits lists the keys with the most rejections. Set to false if keys are personal data or"
                    + " secrets that readers of this policy must not see, such as client addresses or API keys. Default: true.")
    @Default("true")
    private Boolean reportTopKeys;

    @JsonPropertyDescription("Limits by name.")
    @Required
    @Size(min = 1, max = 64)
    @ValidationRule(
            value = "self.all(k, k.matches('^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$'))",
            message = "limit names must be at most 63 lower-case letters, digits and '-', for example per-user",
            messageExpression =
                    "'invalid limit name: ' + self.filter(k, !k.matches('^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$'))[0] + '; use "
                            + "at most 63 lower-case letters, digits and \\'-\\', for example per-user'")
    private Map<String, LimitSpec> limits;
}
