package io.redtier.operator.rediscluster.tls;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redtier.crds.rediscluster.ExternalAccessSpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.status.Brief;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Applies the Certificates of cert-manager, if their issuer is allowed. Thread-safe. */
final class CertManagerRequests {

    private final AllowedIssuers allowed;

    /** The Certificate that was applied last, by the UID of the RedisCluster. */
    private final Slot<GenericKubernetesResource> requested;

    CertManagerRequests(ClusterMemory memory, OperatorConfig config) {
        this.allowed =
                new AllowedIssuers(config.rediscluster().allowedClusterIssuers().orElse(List.of()));
        this.requested = memory.slot();
    }

    boolean wasRequested(RedisCluster cluster) {
        return requested.get(cluster.getMetadata().getUid()) != null;
    }

    void forget(RedisCluster cluster) {
        requested.remove(cluster.getMetadata().getUid());
    }

    /** Requests a certificate for these hosts and addresses, and returns why that is not possible; empty if it is. */
    Optional<String> apply(RedisCluster cluster, Collection<String> names, KubernetesClient client) {
        GenericKubernetesResource wanted = CertificateRequest.of(cluster, names);
        String uid = cluster.getMetadata().getUid();
        if (wanted.equals(requested.get(uid))) {
            return Optional.empty();
        }
        try {
            Optional<String> objection = allowed.objection(wanted)
                    .filter(any -> !hasSameIdentity(client.resource(wanted).get(), wanted, cluster));
            if (objection.isEmpty()) {
                client.resource(wanted).forceConflicts().serverSideApply();
                requested.put(uid, wanted);
            }
            return objection;
        } catch (KubernetesClientException e) {
            return Optional.of(
                    e.getCode() == 404
                            ? "cert-manager is not installed; install it, or remove certManager"
                            : "cannot request a certificate from cert-manager: " + Brief.quote(e.getMessage()));
        }
    }

    /** An existing Certificate keeps its issuer and follows the pods, but gets no other name that the spec chooses. */
    private static boolean hasSameIdentity(
            GenericKubernetesResource actual, GenericKubernetesResource wanted, RedisCluster cluster) {
        return actual != null
                && Stream.of("issuerRef", "commonName")
                        .allMatch(field -> Objects.equals(actual.get("spec", field), wanted.get("spec", field)))
                && Optional.ofNullable(cluster.getSpec().getExternalAccess())
                        .map(ExternalAccessSpec::getHost)
                        .map(host -> hasName(actual, CertificateNames.canonical(host)))
                        .orElse(true);
    }

    private static boolean hasName(GenericKubernetesResource certificate, String host) {
        return Stream.of("dnsNames", "ipAddresses")
                .flatMap(field -> Stream.ofNullable(certificate.<List<String>>get("spec", field)))
                .flatMap(List::stream)
                .anyMatch(name -> CertificateNames.canonical(name).equals(host));
    }
}
