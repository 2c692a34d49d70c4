package io.redtier.operator.rediscluster.tls;

import io.redtier.crds.conditions.FeatureConditions.CertificatesValid;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.TlsSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Condition CertificatesValid: whether clients can verify the nodes, and will be able to for a while. Pure. */
public final class CertificateCondition {

    /** One that the operator makes is renewed long before. */
    private static final Duration WARNING = Duration.ofDays(14);

    private CertificateCondition() {}

    /**
     * @param outdated names of pods that serve another certificate than they are to have
     * @param distrusting names of pods that have not loaded the current trust bundle
     */
    public static StatusCondition of(
            RedisCluster cluster, TlsFiles files, List<String> outdated, List<String> distrusting, Instant now) {
        Optional<String> problem = files.problem(now);
        if (problem.isPresent()) {
            return CertificatesValid.INVALID.with(problem.get());
        }
        Instant end = files.notAfter();
        if (end.minus(WARNING).isBefore(now)) {
            return CertificatesValid.EXPIRING.with("the certificate " + (end.isBefore(now) ? "expired" : "expires")
                    + " at " + end + "; " + remedy(cluster.getSpec().getTls()));
        }
        if (files.awaitsTrust()) {
            return CertificatesValid.CHANGING_CA.with(
                    "the current certificates stay in use until the new CA is trusted by "
                            + (distrusting.isEmpty()
                                    ? "the clients, which receive it in their binding"
                                    : Listing.names(distrusting)));
        }
        return outdated.isEmpty()
                ? CertificatesValid.VALID.with("the certificate is valid until " + end + previousCa(files, distrusting))
                : CertificatesValid.RENEWING.with(
                        "a renewed certificate is being distributed to " + Listing.names(outdated)
                                + "; pods receive it within two minutes" + previousCa(files, distrusting));
    }

    private static String previousCa(TlsFiles files, List<String> distrusting) {
        if (files.keepsPreviousCa()) {
            return "; the previous CA is still trusted, at least until "
                    + files.trustChangedAt()
                            .map(at -> at.plus(TrustChange.OVERLAP)
                                    .truncatedTo(ChronoUnit.SECONDS)
                                    .toString())
                            .orElse("all pods present this certificate");
        }
        return distrusting.isEmpty() ? "" : "; the previous CA may still be trusted by " + Listing.names(distrusting);
    }

    private static String remedy(TlsSpec tls) {
        return tls != null && tls.getSecretRef() != null
                ? "store a new certificate in the Secret " + tls.getSecretRef().getName()
                : "check the operator's log to see why it is not renewed";
    }
}
