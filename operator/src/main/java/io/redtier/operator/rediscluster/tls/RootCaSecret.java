package io.redtier.operator.rediscluster.tls;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.redtier.crds.UseConsent;
import io.redtier.crds.rediscluster.CertManagerSpec;
import io.redtier.crds.rediscluster.RedisCluster;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The Secret of {@code spec.tls.certManager.caSecretRef}. An issuer with an offline root provides only its intermediate CA,
 * and cert-manager overwrites every edit of the Secret that it issues. Immutable.
 *
 * @param secret null if it does not exist
 */
record RootCaSecret(String namespace, String name, Secret secret) {

    private static final String KEY = "ca.crt";

    /** Returns the Secret that the spec names; empty if it names none. */
    static Optional<RootCaSecret> of(RedisCluster cluster, Function<String, Secret> secrets) {
        return Optional.ofNullable(cluster.getSpec().getTls().getCertManager())
                .map(CertManagerSpec::getCaSecretRef)
                .map(ref -> new RootCaSecret(
                        cluster.getMetadata().getNamespace(), ref.getName(), secrets.apply(ref.getName())));
    }

    /** Returns why the Secret cannot be used, with the remedy; empty if it can. */
    Optional<String> problem() {
        if (secret == null) {
            return Optional.of("there is no Secret " + name + " in namespace " + namespace
                    + " for caSecretRef; create it with the root CA as ca.crt");
        }
        if (!UseConsent.isGiven(secret)) {
            return Optional.of("the Secret " + name
                    + " has no opt-in label for this use; a user who can edit it can add the label: "
                    + UseConsent.command("secret", name, namespace));
        }
        return hasCertificates(bundle(secret))
                ? Optional.empty()
                : Optional.of("the Secret " + name + " has no PEM certificate in ca.crt; store the root CA there");
    }

    /** Returns a copy of the issued Secret whose ca.crt also has the root CA. Requires that there is no {@link #problem}. */
    Secret addTo(Secret issued) {
        TrustBundle own = bundle(issued);
        Map<String, String> data =
                new TreeMap<>(Optional.ofNullable(issued.getData()).orElse(Map.of()));
        TrustBundle all = (hasCertificates(own) ? own : new TrustBundle("")).with(bundle(secret));
        Authorities.put(data, KEY, all.pem().stripLeading());
        return new SecretBuilder(issued).withData(data).build();
    }

    private static TrustBundle bundle(Secret secret) {
        return new TrustBundle(Authorities.text(secret.getData(), KEY).orElse(""));
    }

    private static boolean hasCertificates(TrustBundle bundle) {
        try {
            return !Pem.certificates(bundle.pem()).isEmpty();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    @Override
    public String toString() {
        return "Secret " + namespace + "/" + name; // the Secret may also hold a key
    }
}
