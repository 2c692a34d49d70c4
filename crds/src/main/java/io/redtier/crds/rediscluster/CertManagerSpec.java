package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.redtier.crds.SecretRef;
import lombok.Data;

/** Certificates from cert-manager. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class CertManagerSpec {

    @JsonPropertyDescription("The cert-manager issuer that signs the certificates.")
    @Required
    private IssuerRef issuerRef;

    @JsonPropertyDescription(
            "Common name of the certificate, for issuers that require one, such as SelfSigned, Vault and Venafi. Default: none.")
    @Size(min = 1, max = 64)
    private String commonName;

    @JsonPropertyDescription(
            "Algorithm and size of the private key, for issuers that restrict key types. Default: ECDSA-256.")
    private CertificateKeyType keyType;

    @JsonPropertyDescription("A Secret with the root CA as ca.crt, for issuers that provide only an intermediate CA or"
            + " no CA. It is trusted in addition to the issuer's ca.crt. Default: none.")
    private SecretRef caSecretRef;
}
