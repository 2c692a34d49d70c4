package io.redtier.operator.rediscluster.tls;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.interfaces.ECPrivateKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.util.io.pem.PemObject;

/**
 * A stand-in for cert-manager, which cannot run here. Like the real one (pkg/util/pki/generate.go), it generates the key that the
 * Certificate asks for, and writes it in PKCS#1 or SEC 1 unless privateKey.encoding is PKCS8.
 */
public final class CertManager {

    /** As much of cert-manager's definition as takes the object. */
    public static final String DEFINITION = """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: certificates.cert-manager.io}
            spec:
              group: cert-manager.io
              names: {kind: Certificate, listKind: CertificateList, plural: certificates, singular: certificate}
              scope: Namespaced
              versions:
              - name: v1
                served: true
                storage: true
                schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
            """;

    private final KeyedCertificate authority = CertificateIssuer.authority("company", Instant.now());
    private final KubernetesClient client;
    private final String namespace;
    private List<String> issued = List.of();

    public CertManager(KubernetesClient client, String namespace) {
        this.client = client;
        this.namespace = namespace;
    }

    /** Issues the certificate that is asked for, unless it is there. */
    public boolean issue() {
        GenericKubernetesResource request = client.genericKubernetesResources("cert-manager.io/v1", "Certificate")
                .inNamespace(namespace)
                .withName("shop-cert-manager")
                .get();
        List<String> names = new ArrayList<>(request.get("spec", "dnsNames"));
        names.addAll(request.get("spec", "ipAddresses"));
        if (!names.equals(issued)) {
            KeyedCertificate certificate = certificate(request, names);
            client.resource(new SecretBuilder()
                            .withNewMetadata()
                            .withName(request.get("spec", "secretName"))
                            .withNamespace(namespace)
                            .withAnnotations(Map.of("cert-manager.io/certificate-name", "shop-cert-manager"))
                            .endMetadata()
                            .withType("kubernetes.io/tls")
                            .withStringData(Map.of(
                                    "tls.crt", certificate.certificate(),
                                    "tls.key", certificate.key(),
                                    "ca.crt", authority.certificate()))
                            .build())
                    .serverSideApply();
            issued = names;
        }
        return true;
    }

    private KeyedCertificate certificate(GenericKubernetesResource request, List<String> names) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(
                    "RSA".equals(request.get("spec", "privateKey", "algorithm")) ? "RSA" : "EC");
            generator.initialize(request.<Integer>get("spec", "privateKey", "size"));
            KeyPair keys = generator.generateKeyPair();
            String commonName = Objects.requireNonNullElse(request.get("spec", "commonName"), "shop");
            KeyedCertificate pkcs8 = CertificateIssuer.node(authority, commonName, names, keys, Instant.now());
            return "PKCS8".equals(request.get("spec", "privateKey", "encoding")) ? pkcs8 : traditional(pkcs8);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the same with the key in PKCS#1 or SEC 1. */
    public static KeyedCertificate traditional(KeyedCertificate certificate) {
        try {
            PrivateKeyInfo info =
                    PrivateKeyInfo.getInstance(certificate.privateKey().getEncoded());
            PemObject key = certificate.privateKey() instanceof ECPrivateKey ec
                    ? new PemObject(
                            "EC PRIVATE KEY",
                            new org.bouncycastle.asn1.sec.ECPrivateKey(
                                            ec.getParams().getOrder().bitLength(),
                                            ec.getS(),
                                            info.getPrivateKeyAlgorithm().getParameters())
                                    .getEncoded())
                    : new PemObject(
                            "RSA PRIVATE KEY",
                            info.parsePrivateKey().toASN1Primitive().getEncoded());
            return new KeyedCertificate(certificate.certificate(), Pem.write(key));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What the last one names. */
    public List<String> names() {
        return issued;
    }
}
