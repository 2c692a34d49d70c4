package io.redtier.operator.admission;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.redtier.operator.status.Brief;
import io.redtier.operator.status.ServerRefusal;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Optional;

/** Asks the API server whether it would admit a pod of a StatefulSet. Creates nothing. Stateless. */
public final class PodAdmission {

    /** A dry run delays the repairs of the same reconciliation. The next reconciliation repeats it anyway. */
    private static final int TIMEOUT_MILLIS = 5_000;

    private PodAdmission() {}

    /**
     * Returns why pods of {@code template} could not replace the given pods; empty if they could.
     *
     * @param former the template from which the given pods were created
     * @param replaced at least one pod of {@code set}, in the order of replacement
     */
    public static Optional<String> ofReplacing(
            KubernetesClient client,
            StatefulSet set,
            PodTemplateSpec template,
            PodTemplateSpec former,
            List<Pod> replaced) {
        Pod next = pod(set, template, replaced.get(0).getMetadata().getName());
        try {
            return QuotaRoom.rejection(
                    NamespaceLimits.read(client, set.getMetadata().getNamespace()),
                    QuotaRoom.withDefaultClass(
                            next.getSpec(), former.getSpec(), replaced.get(0).getSpec()),
                    replaced.stream().map(Pod::getSpec).toList(),
                    dryRun(impatient(client), next));
        } catch (KubernetesClientException e) {
            return Optional.of("the admission check failed: " + Brief.quote(ServerRefusal.words(e)));
        }
    }

    /** Returns why the StatefulSet cannot create a pod that it lacks; empty if no rejection is known. */
    public static Optional<String> ofMissing(KubernetesClient client, StatefulSet set, String name) {
        KubernetesClient impatient = impatient(client);
        Optional<String> rejection;
        try {
            rejection = dryRun(impatient, pod(set, set.getSpec().getTemplate(), name));
        } catch (KubernetesClientException e) {
            rejection = Optional.empty();
        }
        // Events are rate-limited and may be outdated. But only they show a rejected claim, a webhook that is slower
        // than the timeout, or a policy that depends on who creates the pod.
        return rejection.or(() -> FailedCreates.of(impatient, set, " " + name + " "));
    }

    /** Returns whether a rejection means that a webhook is unavailable, which says nothing about the pod. */
    public static boolean isOutage(String rejection) {
        return rejection.contains("failed calling webhook");
    }

    /** Returns a client without retries that shares the connections and interceptors of the given one; do not close it. */
    private static KubernetesClient impatient(KubernetesClient client) {
        return client.newClient(
                        new RequestConfigBuilder(client.getConfiguration().getRequestConfig())
                                .withRequestRetryBackoffLimit(0)
                                .withRequestTimeout(TIMEOUT_MILLIS)
                                .build())
                .adapt(KubernetesClient.class);
    }

    /** Returns the rejection; empty if the pod is admitted, or if the operator lacks the permission to ask. */
    private static Optional<String> dryRun(KubernetesClient client, Pod pod) {
        try {
            client.pods()
                    .inNamespace(pod.getMetadata().getNamespace())
                    .resource(pod)
                    .dryRun()
                    .create();
            return Optional.empty();
        } catch (KubernetesClientException e) {
            // The API server notices that the name is taken only after the pod has passed admission.
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT
                    || ServerRefusal.missingRight(e).isPresent()) {
                return Optional.empty();
            }
            if (ServerRefusal.is(e) || ServerRefusal.words(e).contains("webhook")) {
                return Optional.of(Brief.quote(ServerRefusal.words(e)));
            }
            throw e;
        }
    }

    /** Returns the pod as the StatefulSet controller would submit it. */
    public static Pod pod(StatefulSet set, PodTemplateSpec template, String name) {
        PodBuilder pod = new PodBuilder()
                .withNewMetadataLike(template.getMetadata())
                .withName(name)
                .withGenerateName(set.getMetadata().getName() + "-")
                .withNamespace(set.getMetadata().getNamespace())
                .addToLabels("statefulset.kubernetes.io/pod-name", name)
                .addToLabels("apps.kubernetes.io/pod-index", name.substring(name.lastIndexOf('-') + 1))
                .addNewOwnerReference()
                .withApiVersion(set.getApiVersion())
                .withKind(set.getKind())
                .withName(set.getMetadata().getName())
                .withUid(set.getMetadata().getUid())
                .withController(true)
                .endOwnerReference()
                .endMetadata()
                .withNewSpecLike(template.getSpec())
                .withHostname(name)
                .withSubdomain(set.getSpec().getServiceName())
                .endSpec();
        set.getSpec().getVolumeClaimTemplates().stream()
                .map(claim -> claim.getMetadata().getName())
                .forEach(claim -> pod.editSpec()
                        .removeMatchingFromVolumes(volume -> claim.equals(volume.getName()))
                        .addToVolumes(new VolumeBuilder()
                                .withName(claim)
                                .withNewPersistentVolumeClaim()
                                .withClaimName(claim + "-" + name)
                                .endPersistentVolumeClaim()
                                .build())
                        .endSpec());
        return pod.build();
    }
}
