package io.redtier.operator.rediscluster.tls;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.redtier.crds.UseConsent;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** A new authority, and a certificate by it for a server at some address, which may be a client as well. */
public record GivenCertificates(String authority, KeyedCertificate server) {

    public static GivenCertificates of(String... addresses) {
        Instant now = Instant.now();
        KeyedCertificate authority = CertificateIssuer.authority("given", now);
        return new GivenCertificates(
                authority.certificate(), CertificateIssuer.node(authority, "redis", List.of(addresses), now));
    }

    /** Returns a Secret for spec.tls.secretRef, with the key in the format that cert-manager writes by default. */
    public Secret secret(String namespace, String name) {
        return new SecretBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(name)
                .addToLabels(UseConsent.LABEL, UseConsent.ALLOWED)
                .endMetadata()
                .withStringData(Map.of(
                        "ca.crt",
                        authority,
                        "tls.crt",
                        server.certificate(),
                        "tls.key",
                        CertManager.traditional(server).key()))
                .build();
    }
}
