package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.ValidationRule;
import lombok.Data;

/** Namespaces whose policies may use the cluster. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "!has(self.from) || (self.from == 'Selector') == has(self.selector)",
        message = "selector is required with from: Selector and has no effect otherwise; set both or neither",
        fieldPath = ".selector")
@Data
public class AllowedNamespaces {

    /** Told of {@code selector}. */
    public static final String EMPTY_SELECTOR =
            "an empty selector matches every namespace; set matchLabels, or use from: All without a selector";

    @JsonPropertyDescription(
            "Same: only the namespace of this resource. All: every namespace. Selector: namespaces whose labels match"
                    + " selector. Default: Same.")
    @Default("Same")
    private NamespacesFrom from;

    @JsonPropertyDescription("Label selector for namespaces. Applies only to from: Selector.")
    @ValidationRule(
            value =
                    "(has(self.matchLabels) && size(self.matchLabels) > 0) || (has(self.matchExpressions) && size(self.matchExpressions) > 0)",
            message = AllowedNamespaces.EMPTY_SELECTOR)
    private io.fabric8.kubernetes.api.model.LabelSelector selector;
}
