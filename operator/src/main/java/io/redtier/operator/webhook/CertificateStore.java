package io.redtier.operator.webhook;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhook;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhookConfiguration;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redtier.operator.SecretData;
import io.redtier.operator.rediscluster.tls.StandaloneCertificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jboss.logging.Logger;

/**
 * Keeps the webhook's certificate in its Secret, and the CAs in the webhook configuration. Every operator pod does so,
 * because the leader may be an older version that waits for this pod to become ready. Each write is conditional on the
 * resource version, so concurrent pods agree on one certificate. Not thread-safe.
 */
final class CertificateStore {

    /** The name of the webhook configuration, and of the Service. */
    static final String NAME = "redtier-operator";

    static final String SECRET = NAME + "-certificate";

    /** Keeps the pods that an upgrade replaces from overwriting a user-provided CA. */
    static final String INJECT_CA = "redtier.io/inject-ca";

    private static final Logger LOG = Logger.getLogger(CertificateStore.class);

    private final KubernetesClient client;
    private final String namespace;
    private Optional<StandaloneCertificate> presented = Optional.empty();

    CertificateStore(KubernetesClient client, String namespace) {
        this.client = client;
        this.namespace = namespace;
    }

    /**
     * Updates both objects if necessary, and returns the certificate to present.
     *
     * @throws io.fabric8.kubernetes.client.KubernetesClientException with code 409 if another pod was faster
     */
    StandaloneCertificate synchronize(Instant now) {
        // Read first, so that CAs from an outdated Secret cannot replace those of a newer one.
        MutatingWebhookConfiguration configuration = client.admissionRegistration()
                .v1()
                .mutatingWebhookConfigurations()
                .withName(NAME)
                .get();
        boolean injects = configuration != null
                && "true".equals(configuration.getMetadata().getAnnotations().get(INJECT_CA));
        Secret found = client.secrets().inNamespace(namespace).withName(SECRET).get();
        if (found == null && !injects && presented.isPresent()) {
            // The operator is being uninstalled, or gets its certificate from another source.
            return presented.get();
        }
        Secret secret = found == null ? createSecret() : found;
        String host = NAME + "." + namespace + ".svc";
        Predicate<StandaloneCertificate> trusted = certificate -> injects && trusts(configuration, certificate);
        CertificateRotation rotation = CertificateRotation.restartIfStalled(secret.getData(), trusted, host, now)
                .orElseGet(() -> CertificateRotation.next(secret.getData(), presented, host, now));
        if (!rotation.data().equals(secret.getData())) {
            ArrayNode patch = JsonNodeFactory.instance.arrayNode();
            ObjectNode data = add(patch, "/data").putObject("value");
            rotation.data().forEach(data::put);
            patch(secret, patch);
            LOG.infof(
                    "Updated the webhook certificate in Secret %s; it expires at %s",
                    SECRET, rotation.current().notAfter());
        }
        if (trusted.test(rotation.presented(now))) {
            presented = Optional.of(rotation.presented(now));
        }
        if (injects) {
            inject(configuration, rotation.caBundle());
        }
        presented = Optional.of(rotation.presented(now));
        return presented.get();
    }

    /** Returns the certificate to present after {@link #synchronize} has failed, if API servers have trusted one. */
    Optional<StandaloneCertificate> presented() {
        return presented;
    }

    private static boolean trusts(MutatingWebhookConfiguration configuration, StandaloneCertificate certificate) {
        return configuration.getWebhooks().stream()
                .map(webhook -> webhook.getClientConfig().getCaBundle())
                .allMatch(bundle -> bundle != null && SecretData.decode(bundle).contains(certificate.ca()));
    }

    /** Recreates a deleted Secret by server-side apply, because RBAC can restrict only that kind of creation to a name. */
    private Secret createSecret() {
        return client.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withNamespace(namespace)
                        .withName(SECRET)
                        .endMetadata()
                        .build())
                .fieldManager(NAME)
                .serverSideApply();
    }

    private void inject(MutatingWebhookConfiguration configuration, String caBundle) {
        ArrayNode patch = JsonNodeFactory.instance.arrayNode();
        List<MutatingWebhook> webhooks = configuration.getWebhooks();
        for (int i = 0; i < webhooks.size(); i++) {
            if (!caBundle.equals(webhooks.get(i).getClientConfig().getCaBundle())) {
                add(patch, "/webhooks/" + i + "/clientConfig/caBundle").put("value", caBundle);
            }
        }
        if (!patch.isEmpty()) {
            patch(configuration, patch);
        }
    }

    private void patch(HasMetadata object, ArrayNode patch) {
        add(patch, "/metadata/resourceVersion")
                .put("value", object.getMetadata().getResourceVersion());
        client.resource(object)
                .patch(
                        new PatchContext.Builder()
                                .withPatchType(PatchType.JSON)
                                .withFieldManager(NAME)
                                .build(),
                        patch.toString());
    }

    private static ObjectNode add(ArrayNode patch, String path) {
        return patch.addObject().put("op", "add").put("path", path);
    }
}
