package io.redtier.crds.externalredis;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.redtier.crds.SecretRef;
import lombok.Data;

/** Encryption of all connections. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class ExternalTls {

    @JsonPropertyDescription("Whether connections to the servers use TLS. Default: true.")
    @Default("true")
    private Boolean enabled;

    @JsonPropertyDescription(
            "A Secret with ca.crt, the CA of the server certificates. If the servers require client certificates "
                    + "(mTLS), add tls.crt and tls.key. With this Secret, every server certificate must be valid for the host "
                    + "of the first endpoint. Workloads receive all three files. Default: public CAs are trusted, as needed for"
                    + " ElastiCache.")
    private SecretRef secretRef;
}
