package io.redtier.operator.rediscluster.tls;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.redtier.crds.rediscluster.CertManagerSpec;
import io.redtier.crds.rediscluster.CertificateKeyType;
import io.redtier.crds.rediscluster.IssuerRef;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.OwnerReferences;
import io.redtier.operator.rediscluster.metadata.AddedMetadata;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What cert-manager is asked for: its object Certificate. Pure. */
final class CertificateRequest {

    private CertificateRequest() {}

    /** The name of the object, and of the Secret that cert-manager makes. */
    static String name(RedisCluster cluster) {
        return cluster.getMetadata().getName() + "-cert-manager";
    }

    /** Whether cert-manager has made the Secret for the request of its name, by the note that it leaves. */
    static boolean made(Secret secret) {
        return secret.getMetadata().getAnnotations() != null
                && secret.getMetadata()
                        .getName()
                        .equals(secret.getMetadata().getAnnotations().get("cert-manager.io/certificate-name"));
    }

    /**
     * The request.
     *
     * @param names hosts and addresses
     */
    static GenericKubernetesResource of(RedisCluster cluster, Collection<String> names) {
        CertManagerSpec wanted = cluster.getSpec().getTls().getCertManager();
        IssuerRef issuer = wanted.getIssuerRef();
        List<String> hosts = names.stream()
                .filter(name -> !CertificateIssuer.isAddress(name))
                .toList();
        List<String> addresses =
                names.stream().filter(CertificateIssuer::isAddress).toList();
        Map<String, Object> spec = new TreeMap<>();
        spec.put("secretName", name(cluster));
        spec.put("dnsNames", hosts);
        spec.put("ipAddresses", addresses);
        spec.put("usages", List.of("server auth", "client auth"));
        spec.put(
                "privateKey",
                privateKey(wanted.getKeyType() == null ? CertificateKeyType.ECDSA_256 : wanted.getKeyType()));
        spec.put(
                "issuerRef",
                Map.of(
                        "name",
                        issuer.getName(),
                        "kind",
                        issuer.getKind() == null ? "Issuer" : issuer.getKind(),
                        "group",
                        issuer.getGroup() == null ? "cert-manager.io" : issuer.getGroup()));
        if (wanted.getCommonName() != null) {
            spec.put("commonName", wanted.getCommonName());
        }
        AddedMetadata common = AddedMetadata.of(cluster);
        return new GenericKubernetesResourceBuilder()
                .withApiVersion("cert-manager.io/v1")
                .withKind("Certificate")
                .withMetadata(common.addTo(new ObjectMetaBuilder()
                        .withName(name(cluster))
                        .withNamespace(cluster.getMetadata().getNamespace())
                        .withLabels(Labels.of(cluster.getMetadata().getName(), Labels.REDIS))
                        .withOwnerReferences(OwnerReferences.to(cluster))
                        .build()))
                .addToAdditionalProperties("spec", spec)
                .build();
    }

    private static Map<String, Object> privateKey(CertificateKeyType type) {
        String[] parts = type.name().split("_", -1);
        return Map.of("algorithm", parts[0], "size", Integer.valueOf(parts[1]), "rotationPolicy", "Always");
    }
}
