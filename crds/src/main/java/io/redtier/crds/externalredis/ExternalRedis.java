package io.redtier.crds.externalredis;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn.Type;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;

/** A Redis that something else runs, for the policies of apps. */
@Group("redtier.io")
@Version("v1alpha1")
@ShortNames("ered")
@Categories("redtier")
@AdditionalPrinterColumn(name = "Mode", jsonPath = ".spec.mode")
@AdditionalPrinterColumn(name = "Ready", jsonPath = ".status.conditions[?(@.type==\"Ready\")].status")
@AdditionalPrinterColumn(name = "Server", jsonPath = ".status.server")
@AdditionalPrinterColumn(name = "Users", jsonPath = ".status.workloadLogins")
@AdditionalPrinterColumn(name = "Eviction", jsonPath = ".status.evictionPolicy")
@AdditionalPrinterColumn(name = "Reason", jsonPath = ".status.conditions[?(@.type==\"Ready\")].reason", priority = 1)
@AdditionalPrinterColumn(name = "Age", jsonPath = ".metadata.creationTimestamp", type = Type.DATE)
@ValidationRule(
        value = "self.metadata.name.matches('^[a-z]([-a-z0-9]{0,38}[a-z0-9])?$')",
        message =
                "metadata.name is used in the names of other objects; use at most 40 lower-case letters, digits and '-', "
                        + "starting with a letter")
public class ExternalRedis extends CustomResource<ExternalRedisSpec, ExternalRedisStatus> implements Namespaced {

    private static final long serialVersionUID = 1;

    @Required
    @JsonPropertyDescription("The addresses and credentials of the external Redis.")
    @Override
    public ExternalRedisSpec getSpec() {
        return super.getSpec();
    }

    @JsonPropertyDescription("The state of the external Redis, as last observed by the operator.")
    @Override
    public ExternalRedisStatus getStatus() {
        return super.getStatus();
    }
}
