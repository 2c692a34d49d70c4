package io.redtier.operator.rediscluster.tls;

import static io.redtier.operator.status.StatusCondition.isFalse;
import static io.redtier.operator.status.StatusCondition.isTrue;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.TlsSpec;
import io.redtier.operator.status.StatusCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Condition CertificatesValid: whether clients can verify the nodes, and will be able to for a while. Pure. */
public final class CertificateCondition {

    public static final String TYPE = "CertificatesValid";
    public static final String EXPIRING = "Expiring";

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
            return isFalse(TYPE, "Invalid", problem.get());
        }
        Instant end = files.notAfter();
        if (end.minus(WARNING).isBefore(now)) {
            return isFalse(
                    TYPE,
                    EXPIRING,
                    "the certificate " + (end.isBefore(now) ? "expired" : "expires") + " at " + end + "; "
                            + remedy(cluster.getSpec().getTls()));
        }
        if (files.awaitsTrust()) {
            return isFalse(
                    TYPE,
                    "ChangingCa",
                    "the current certificates stay in use until the new CA is trusted by "
                            + (distrusting.isEmpty()
                                    ? "the clients, which receive it in their binding"
                                    : String.join(", ", distrusting)));
        }
        return outdated.isEmpty()
                ? isTrue(TYPE, "Valid", "the certificate is valid until " + end)
                : isFalse(
                        TYPE,
                        "Renewing",
                        "a renewed certificate is being distributed to " + String.join(", ", outdated)
                                + "; pods receive it within two minutes");
    }

    private static String remedy(TlsSpec tls) {
        return tls != null && tls.getSecretRef() != null
                ? "store a new certificate in the Secret " + tls.getSecretRef().getName()
                : "check the operator's log to see why it is not renewed";
    }
}
