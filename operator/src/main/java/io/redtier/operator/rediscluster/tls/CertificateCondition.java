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
                    "the certificate " + (end.isBefore(now) ? "ended" : "ends") + " at " + end + "; "
                            + remedy(cluster.getSpec().getTls()));
        }
        if (files.awaitsTrust()) {
            return isFalse(
                    TYPE,
                    "ChangingCa",
                    "the current certificates stay in use until the new CA is trusted by "
                            + (distrusting.isEmpty()
                                    ? "the clients, which get it with their binding"
                                    : String.join(", ", distrusting)));
        }
        return outdated.isEmpty()
                ? isTrue(TYPE, "Valid", "until " + end)
                : isFalse(
                        TYPE,
                        "Renewing",
                        "a newer certificate is on its way to " + String.join(", ", outdated)
                                + "; pods get it within two minutes");
    }

    private static String remedy(TlsSpec tls) {
        return tls != null && tls.getSecretRef() != null
                ? "write a new one into the Secret " + tls.getSecretRef().getName()
                : "look at the operator's log for why it is not renewed";
    }
}
