package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.redtier.crds.Names;
import lombok.Data;

/** An issuer of cert-manager. Every property is explained by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class IssuerRef {

    @JsonPropertyDescription(
            "Name of the issuer. The issuer must provide the root CA as ca.crt, unless caSecretRef is set.")
    @Required
    @Size(min = 1, max = 253)
    @ValidationRule(value = Names.ALONE, message = Names.ALONE_MESSAGE)
    private String name;

    @JsonPropertyDescription("Issuer, ClusterIssuer, or the kind of an external issuer. Default: Issuer.")
    @Default("Issuer")
    @Size(min = 1, max = 63)
    private String kind;

    @JsonPropertyDescription("API group of the issuer's kind. Default: cert-manager.io.")
    @Default("cert-manager.io")
    @Size(min = 1, max = 253)
    private String group;
}
