package io.redtier.operator.rediscluster.tls;

import io.fabric8.kubernetes.api.model.Secret;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.TlsSpec;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.Passwords;
import java.util.Map;
import java.util.Optional;

/** Reads the certificates of a RedisCluster from those of its Secrets that exist. Stateless. */
final class StoredCertificates {

    private StoredCertificates() {}

    /**
     * Returns the certificates that the pods have.
     *
     * @param last those of the previous reconciliation, which stand in for deleted Secrets
     */
    static Optional<TlsFiles> read(RedisCluster cluster, Optional<TlsFiles> last, Context<RedisCluster> context) {
        return TlsFiles.read(
                        data(ClusterNames.certificateSecret(cluster), cluster, context),
                        data(ClusterNames.sentinelCertificateSecret(cluster), cluster, context),
                        data(ClusterNames.authoritySecret(cluster), cluster, context))
                .map(found -> found.authorities().isPresent()
                        ? found
                        : found.withIssuer(
                                last.flatMap(TlsFiles::authorities),
                                last.map(TlsFiles::client).orElseGet(() -> boundClient(cluster, context))))
                .or(() -> last);
    }

    static Optional<Authorities> authorities(RedisCluster cluster, Context<RedisCluster> context) {
        return Authorities.read(data(ClusterNames.authoritySecret(cluster), cluster, context));
    }

    /** Returns whether the spec or the stored CA can provide certificates that the pods already trust. */
    static boolean canBeReissued(RedisCluster cluster, Context<RedisCluster> context) {
        TlsSpec tls = cluster.getSpec().getTls();
        return ClusterSpec.wantsTls(cluster)
                && (tls.getSecretRef() != null
                        || tls.getCertManager() != null
                        || authorities(cluster, context).isPresent());
    }

    private static Optional<KeyedCertificate> boundClient(RedisCluster cluster, Context<RedisCluster> context) {
        return Authorities.keyed(data(ClusterNames.bindingSecret(cluster), cluster, context), "tls");
    }

    private static Map<String, String> data(String secret, RedisCluster cluster, Context<RedisCluster> context) {
        return Passwords.owned(secret, context)
                .filter(found ->
                        found.hasOwnerReferenceFor(cluster.getMetadata().getUid()))
                .map(Secret::getData)
                .orElse(Map.of());
    }
}
