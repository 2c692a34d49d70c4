package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.redtier.crds.SecretRef;
import java.util.List;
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
@ValidationRule(
        value = "!has(self.cipherSuites) || !has(self.minVersion) || self.minVersion != 'TLSv1.3' ||"
                + " !self.cipherSuites.exists(s, s.startsWith('TLS_ECDHE_'))",
        message =
                "the TLS_ECDHE cipher suites are for TLS 1.2, and have no effect with minVersion TLSv1.3; remove them",
        fieldPath = ".cipherSuites")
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

    @JsonPropertyDescription("The oldest protocol version that the TLS ports of this RedisCluster"
            + " accept: TLSv1.2 or TLSv1.3. Changing it does not restart Redis. Default: TLSv1.2.")
    private TlsVersion minVersion;

    @JsonPropertyDescription("The only cipher suites that the TLS ports of this RedisCluster"
            + " accept, by their IANA names. At least one must be for TLS 1.3. Without a TLS_ECDHE suite, TLS 1.2 is"
            + " rejected. Changing them does not restart Redis. Default: the cipher suites of the image.")
    @Size(max = 9)
    @ValidationRule(
            value = "self.exists(s, !s.startsWith('TLS_ECDHE_'))",
            message = "add a cipher suite for TLS 1.3, such as TLS_AES_256_GCM_SHA384, because the operator, Redis"
                    + " nodes and sentinels connect with TLS 1.3")
    private List<CipherSuite> cipherSuites;
}
