package io.redtier.operator.rediscluster.tls;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.UseConsent;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.TlsSpec;
import io.redtier.operator.OwnerReferences;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.ReferencedSecrets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jboss.logging.Logger;

/**
 * Makes sure that the Certificate of a RedisCluster, and the Secret with its key, do not outlive their use. By default,
 * cert-manager never deletes a Secret. A failure does not block the spec, and is retried. Thread-safe.
 */
final class CertManagerCleanup {

    private static final Logger LOG = Logger.getLogger(CertManagerCleanup.class);
    private static final Duration RETRY = Duration.ofMinutes(1);
    private static final ResourceDefinitionContext CERTIFICATES = new ResourceDefinitionContext.Builder()
            .withGroup("cert-manager.io")
            .withVersion("v1")
            .withKind("Certificate")
            .withPlural("certificates")
            .withNamespaced(true)
            .build();

    private final ReferencedSecrets secrets;
    private final Clock clock;

    /** Set while a RedisCluster is known to have no Certificate. */
    private final Slot<Boolean> clean;

    private final Slot<Instant> retryAt;
    private final Slot<PodUse> podUse;

    private record PodUse(boolean used, Instant validUntil) {}

    CertManagerCleanup(ClusterMemory memory, ReferencedSecrets secrets, Clock clock) {
        this.clean = memory.slot();
        this.retryAt = memory.slot();
        this.podUse = memory.slot();
        this.secrets = secrets;
        this.clock = clock;
    }

    /**
     * Makes the RedisCluster an owner of the issued Secret, or deletes both objects if nothing uses them any more.
     *
     * @param hadCertificates whether the RedisCluster has used TLS recently; otherwise no request is sent
     */
    void apply(RedisCluster cluster, boolean hadCertificates, KubernetesClient client) {
        String uid = cluster.getMetadata().getUid();
        boolean requested =
                ClusterSpec.wantsTls(cluster) && cluster.getSpec().getTls().getCertManager() != null;
        if (requested) {
            clean.remove(uid);
        }
        if (ClusterSpec.isPaused(cluster) || clock.instant().isBefore(retryAt.getOrDefault(uid, Instant.MIN))) {
            return;
        }
        try {
            if (requested) {
                Secret secret = secrets.get(cluster, CertificateRequest.name(cluster));
                if (secret != null && CertificateRequest.made(secret)) {
                    boolean used = UseConsent.isGiven(secret) || wasRecentlyUsedByPod(uid, secret, client);
                    setOwner(cluster, secret, !used, client);
                }
            } else if (hadCertificates && !clean.getOrDefault(uid, false)) {
                if (deleteUnlessUsed(cluster, client)) {
                    clean.put(uid, true);
                } else {
                    retryAt.put(uid, clock.instant().plus(RETRY));
                }
            }
        } catch (KubernetesClientException e) {
            retryAt.put(uid, clock.instant().plus(RETRY));
            LOG.warnf(
                    "cannot manage the cert-manager Certificate and Secret %s/%s, and will retry: %s",
                    cluster.getMetadata().getNamespace(), CertificateRequest.name(cluster), e.getMessage());
        }
    }

    /** cert-manager keeps the owner references of other field managers. */
    private void setOwner(RedisCluster cluster, Secret secret, boolean owned, KubernetesClient client) {
        if (secret.hasOwnerReferenceFor(cluster) == owned) {
            return;
        }
        String uid = cluster.getMetadata().getUid();
        List<OwnerReference> owners = new ArrayList<>(secret.getMetadata().getOwnerReferences());
        owners.removeIf(owner -> uid.equals(owner.getUid()));
        if (owned) {
            owners.add(OwnerReferences.to(cluster));
        }
        Map<String, Object> metadata =
                Map.of("resourceVersion", secret.getMetadata().getResourceVersion(), "ownerReferences", owners);
        secrets.forget(cluster);
        issuedSecret(cluster, client)
                .patch(PatchContext.of(PatchType.JSON_MERGE), Serialization.asJson(Map.of("metadata", metadata)));
    }

    /** Returns false if the Secret is in use. It then keeps its Certificate, and outlives the RedisCluster. */
    private boolean deleteUnlessUsed(RedisCluster cluster, KubernetesClient client) {
        Resource<GenericKubernetesResource> request = client.genericKubernetesResources(CERTIFICATES)
                .inNamespace(cluster.getMetadata().getNamespace())
                .withName(CertificateRequest.name(cluster));
        GenericKubernetesResource certificate = request.get();
        Secret secret = issuedSecret(cluster, client).get();
        // Versions before 1.0.0 owned only the Certificate.
        HasMetadata owned = certificate != null ? certificate : secret;
        if (owned == null || !owned.hasOwnerReferenceFor(cluster)) {
            return true;
        }
        if (secret != null && isUsed(secret, cluster, client)) {
            setOwner(cluster, secret, false, client);
            return false;
        }
        if (certificate != null) {
            request.delete(); // first, because cert-manager would otherwise issue the Secret again
        }
        if (secret != null && CertificateRequest.made(secret)) {
            issuedSecret(cluster, client).delete();
        }
        return true;
    }

    /** Any other resource of Redtier that refers to the Secret needs the opt-in label. */
    private static boolean isUsed(Secret secret, RedisCluster cluster, KubernetesClient client) {
        String name = secret.getMetadata().getName();
        TlsSpec tls = cluster.getSpec().getTls();
        return (tls != null
                        && tls.getSecretRef() != null
                        && tls.getSecretRef().getName().equals(name))
                || UseConsent.isGiven(secret)
                || isUsedByPod(secret, client);
    }

    /** Lists the pods of the namespace at most once a minute. */
    private boolean wasRecentlyUsedByPod(String uid, Secret secret, KubernetesClient client) {
        PodUse use = podUse.getOrDefault(uid, new PodUse(false, Instant.MIN));
        if (clock.instant().isAfter(use.validUntil())) {
            use = new PodUse(isUsedByPod(secret, client), clock.instant().plus(RETRY));
            podUse.put(uid, use);
        }
        return use.used();
    }

    private static boolean isUsedByPod(Secret secret, KubernetesClient client) {
        return client.pods().inNamespace(secret.getMetadata().getNamespace()).list().getItems().stream()
                .anyMatch(pod -> SecretUse.isUsedBy(pod, secret.getMetadata().getName()));
    }

    private static Resource<Secret> issuedSecret(RedisCluster cluster, KubernetesClient client) {
        return client.secrets()
                .inNamespace(cluster.getMetadata().getNamespace())
                .withName(CertificateRequest.name(cluster));
    }
}
