package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.redtier.crds.Names;
import lombok.Data;

/** One workload or route in the namespace of the policy (policy attachment as in Gateway API). Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "self.group != 'apps' || self.kind in ['Deployment', 'StatefulSet', 'DaemonSet']",
        message =
                "in group apps, only a Deployment, StatefulSet or DaemonSet can be selected; for another kind, set its "
                        + "group and a pod selector",
        messageExpression =
                "self.kind in ['HTTPRoute', 'GRPCRoute', 'Gateway', 'Ingress'] ? 'the kind ' + self.kind + ' is not in the "
                        + "default group apps; set group: ' + (self.kind == 'Ingress' ? '' : 'gateway.') + 'networking.k8s.io' : "
                        + "self.kind == 'CronJob' ? 'the kind CronJob is not in the default group apps; set group: batch' : "
                        + "'a policy cannot select a ' + self.kind + ' of group apps; set kind: Deployment, StatefulSet or "
                        + "DaemonSet, or set the group of that kind and a pod selector'",
        fieldPath = ".kind")
@ValidationRule(
        value = "self.group == 'apps' || has(self.selector)"
                + " || (self.group == 'batch' && self.kind == 'CronJob')"
                + " || (self.group == 'gateway.networking.k8s.io' && self.kind in ['HTTPRoute', 'GRPCRoute', 'Gateway'])"
                + " || (self.group == 'networking.k8s.io' && self.kind == 'Ingress')",
        message = "a kind outside the group apps requires a pod selector; set selector",
        messageExpression = "self.kind in ['HTTPRoute', 'GRPCRoute', 'Gateway', 'Ingress'] ? 'for a route, set group: '"
                + " + (self.kind == 'Ingress' ? '' : 'gateway.') + 'networking.k8s.io; a workload of another group requires a pod selector' : "
                + "'a ' + self.kind + ' outside the group apps requires a pod selector; set selector: {matchLabels: {app: '"
                + " + self.name + '}}' + (self.kind in ['Deployment', 'StatefulSet', 'DaemonSet'] ? ', or remove the group'"
                + " : '')",
        fieldPath = ".selector",
        reason = "FieldValueRequired")
@ValidationRule(
        value = "self.group != 'apps' || !has(self.selector)",
        message =
                "selector applies only to kinds outside the group apps; remove selector, or set the group of the kind",
        messageExpression =
                "'a ' + self.kind + ' of group apps is selected by name; remove the selector, or set the group of the kind'",
        fieldPath = ".selector")
@ValidationRule(
        value =
                "!has(self.selector) || (has(self.selector.matchLabels) && size(self.selector.matchLabels) > 0) || (has(self.selector.matchExpressions) && size(self.selector.matchExpressions) > 0)",
        message = "an empty selector would match every pod; set matchLabels to the labels of the workload's pods",
        fieldPath = ".selector")
@ValidationRule(
        value = "!has(self.sectionName) || (self.group == 'gateway.networking.k8s.io' && !has(self.selector))",
        message = "sectionName applies only to an HTTPRoute, GRPCRoute or Gateway; remove sectionName",
        fieldPath = ".sectionName")
@Data
public class TargetRef {

    @JsonPropertyDescription(
            "API group of the target: gateway.networking.k8s.io for an HTTPRoute, GRPCRoute or Gateway, networking.k8s.io "
                    + "for an Ingress, batch for a CronJob, or for example argoproj.io for a Rollout. A workload outside the "
                    + "group apps requires a selector, except for a CronJob. Default: apps.")
    @Default("apps")
    @Size(max = 63)
    @ValidationRule(value = Names.ALONE, message = Names.GROUP_MESSAGE)
    private String group;

    @JsonPropertyDescription(
            "Kind of the target: Deployment, StatefulSet or DaemonSet, or CronJob with the group batch. With another group, any kind that has pods, "
                    + "for example Rollout. A RateLimitPolicy can also target an HTTPRoute, GRPCRoute, Gateway or Ingress.")
    @Required
    @Size(max = 63)
    @Pattern("^[A-Z][A-Za-z0-9]*$")
    private String kind;

    @JsonPropertyDescription("Name of the target, in the policy's namespace.")
    @Required
    @Size(min = 1, max = 253)
    @ValidationRule(value = Names.ALONE, message = Names.ALONE_MESSAGE)
    private String name;

    @JsonPropertyDescription(
            "Restricts a RateLimitPolicy to one named rule of an HTTPRoute or GRPCRoute, or to one listener of a Gateway. "
                    + "Default: the whole target.")
    @Size(min = 1, max = 253)
    @Pattern("^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$")
    private String sectionName;

    @JsonPropertyDescription(
            "Label selector for the workload's pods, as in the workload's spec.selector. Only for workloads outside the "
                    + "group apps; omit it for a CronJob. The policy takes effect when a matching pod exists.")
    private LabelSelector selector;
}
