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

/** One workload in the namespace of the policy (policy attachment as in Gateway API). Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "self.group != 'apps' || self.kind in ['Deployment', 'StatefulSet', 'DaemonSet']",
        message =
                "in group apps, only a Deployment, StatefulSet or DaemonSet can be selected; for another kind, set its "
                        + "group and a pod selector",
        messageExpression =
                "'a policy cannot select a ' + self.kind + ' of group apps; set kind: Deployment, StatefulSet or "
                        + "DaemonSet, or set the group of that kind and a pod selector'",
        fieldPath = ".kind")
@ValidationRule(
        value = "self.group == 'apps' || has(self.selector)",
        message = "a kind outside the group apps requires a pod selector; set selector",
        messageExpression =
                "'a ' + self.kind + ' outside the group apps requires a pod selector; set selector: {matchLabels: {app: '"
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
@Data
public class TargetRef {

    @JsonPropertyDescription(
            "API group of the workload, for example argoproj.io for a Rollout. Any group other than apps requires a "
                    + "selector. Default: apps.")
    @Default("apps")
    @Size(max = 63)
    @ValidationRule(value = Names.ALONE, message = Names.GROUP_MESSAGE)
    private String group;

    @JsonPropertyDescription(
            "Kind of the workload: Deployment, StatefulSet or DaemonSet. With another group, any kind that has pods, "
                    + "for example Rollout.")
    @Required
    @Size(max = 63)
    @Pattern("^[A-Z][A-Za-z0-9]*$")
    private String kind;

    @JsonPropertyDescription("Name of the workload, in the policy's namespace.")
    @Required
    @Size(min = 1, max = 253)
    @ValidationRule(value = Names.ALONE, message = Names.ALONE_MESSAGE)
    private String name;

    @JsonPropertyDescription(
            "Label selector for the workload's pods, as in the workload's spec.selector. Only for kinds outside the "
                    + "group apps. The policy takes effect when a matching pod exists.")
    private LabelSelector selector;
}
