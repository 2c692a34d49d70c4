package io.redtier.operator.rediscluster.tls;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The issuers that RedisClusters may use in addition to the Issuers of their namespace. An external issuer needs an entry
 * too, because its kind may be cluster-scoped. Pure.
 *
 * @param entries names of ClusterIssuers, {@code Kind.group/name} with a name or an asterisk, or an asterisk for all
 */
record AllowedIssuers(List<String> entries) {

    private static final String GROUP = "cert-manager.io";

    /** Returns why the issuer of a Certificate is not allowed; empty if it is. */
    Optional<String> objection(GenericKubernetesResource certificate) {
        Map<String, String> issuer = certificate.get("spec", "issuerRef");
        String type = issuer.get("kind") + "." + issuer.get("group");
        String name = issuer.get("name");
        String entry = type.equals("ClusterIssuer." + GROUP) ? name : type + "/" + name;
        if (type.equals("Issuer." + GROUP) || Stream.of("*", type + "/*", entry).anyMatch(entries::contains)) {
            return Optional.empty();
        }
        return Optional.of(issuer.get("kind") + " " + name + " in issuerRef is not allowed; use an Issuer of this"
                + " namespace, or add " + entry + " to the chart value allowedClusterIssuers");
    }
}
