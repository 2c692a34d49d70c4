package io.redtier.operator.rediscluster.tls;

import io.redtier.crds.rediscluster.ClientCertificates;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import java.util.Map;
import java.util.Optional;

/** A kind of connection that {@code spec.tls} forbids and a server still accepts. */
public enum TlsGap {
    PLAINTEXT("unencrypted connections"),
    NO_CLIENT_CERTIFICATE("clients without a certificate"),
    TLS_1_2("TLS 1.2");

    private final String accepted;

    TlsGap(String accepted) {
        this.accepted = accepted;
    }

    /** Returns what the server accepts, for a message. */
    public String accepted() {
        return accepted;
    }

    /** Returns the most serious gap of a Redis node with these directives; empty if it has none. */
    public static Optional<TlsGap> of(RedisCluster cluster, Map<String, String> directives) {
        return of(
                cluster,
                TlsDirectives.areOn(directives),
                "yes".equals(directives.get(TlsDirectives.CLIENTS)),
                TlsPolicy.read(directives).onlyTls13());
    }

    /** Returns the most serious gap of a server with these settings; empty if it has none. */
    public static Optional<TlsGap> of(
            RedisCluster cluster, boolean tls, boolean requiresCertificate, boolean onlyTls13) {
        if (!ClusterSpec.wantsTls(cluster)) {
            return Optional.empty();
        }
        if (!tls) {
            return Optional.of(PLAINTEXT);
        }
        if (!requiresCertificate && ClusterSpec.clientCertificates(cluster) == ClientCertificates.Required) {
            return Optional.of(NO_CLIENT_CERTIFICATE);
        }
        return !onlyTls13 && TlsPolicy.of(cluster.getSpec().getTls()).onlyTls13()
                ? Optional.of(TLS_1_2)
                : Optional.empty();
    }
}
