package io.redtier.crds.externalredis;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import lombok.Data;

/** How to log in. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class ExternalAuth {

    @JsonPropertyDescription("The credentials that the operator connects with.")
    @Required
    private LoginSecretRef secretRef;

    @JsonPropertyDescription(
            "Whether each workload gets a dedicated ACL user that can access only the workload's keys. IfPossible: "
                    + "dedicated users if the server allows the credentials in secretRef to create users; otherwise all "
                    + "workloads share those credentials. Always: workloads never get those credentials. Never: all workloads "
                    + "share those credentials. Default: IfPossible.")
    @Default("IfPossible")
    private OwnUsers ownUsers;
}
