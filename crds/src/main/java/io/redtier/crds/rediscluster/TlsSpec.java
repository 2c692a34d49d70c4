package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.ValidationRule;
import io.redtier.crds.SecretRef;
import lombok.Data;

/** Encryption of all connections. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "!has(self.secretRef) || !has(self.certManager)",
        message = "secretRef and certManager are mutually exclusive; remove one of them",
        fieldPath = ".secretRef")
@ValidationRule(
        value = "!has(self.clientCertificates) || self.clientCertificates != 'Required' || (!has(self.secretRef) &&"
                + " !has(self.certManager))",
        message = "Required needs client certificates, which only the operator's CA issues; use Optional, or remove "
                + "secretRef and certManager",
        fieldPath = ".clientCertificates")
@Data
public class TlsSpec {

    @JsonPropertyDescription("Whether Redis uses TLS. With TLS, Redis accepts no plaintext connections. Default: true.")
    @Default("true")
    private Boolean enabled;

    @JsonPropertyDescription(
            "A Secret with a user-provided certificate: tls.crt, tls.key and ca.crt. The certificate must be valid "
                    + "for <name>.<namespace>.svc, and with sentinels also for <name>-sentinel.<namespace>.svc. Default: the "
                    + "operator issues and renews certificates.")
    private SecretRef secretRef;

    @JsonPropertyDescription(
            "Requests the certificates from cert-manager. Default: the operator issues the certificates.")
    private CertManagerSpec certManager;

    @JsonPropertyDescription(
            "Whether clients must present a certificate (mTLS). None: client certificates are not used. Optional: a "
                    + "certificate is verified if the client presents one. Required: clients must present the certificate from "
                    + "the binding Secret. Default: None.")
    private ClientCertificates clientCertificates;
}
