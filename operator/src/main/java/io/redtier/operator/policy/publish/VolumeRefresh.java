package io.redtier.operator.policy.publish;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redtier.compiler.rules.PublishedNames;
import io.redtier.operator.policy.watch.ReadyPods;
import io.redtier.runtime.document.Workload;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Makes kubelets refresh the volumes of one workload's pods immediately, by changing an annotation of each pod. This
 * delivers a policy document and credentials when the instances have no document yet, their Redis accepts no writes,
 * or the document names a new Redis. Not thread-safe: the workload's lock guards it.
 */
final class VolumeRefresh {

    private static final String ANNOTATION = "redtier.io/policies-refreshed-at";
    private static final Logger LOG = Logger.getLogger(VolumeRefresh.class);

    /** A kubelet may see the pod change before the ConfigMap or the Secret, so one round is not enough. */
    private static final int ROUNDS = 2;

    private static final int MOST_FAILED_ROUNDS = 3;
    private static final Duration INTERVAL = Duration.ofSeconds(3);

    private int roundsLeft;
    private int failedRounds;
    private Instant due = Instant.MIN;

    void request() {
        roundsLeft = ROUNDS;
        failedRounds = 0;
        due = Instant.MIN;
    }

    /** Annotates the pods if a round is due, and returns the time until the next round. */
    Optional<Duration> advance(Workload workload, ReadyPods pods, Instant now) {
        if (roundsLeft > 0 && !now.isBefore(due)) {
            if (annotateAll(workload, pods, now) || ++failedRounds > MOST_FAILED_ROUNDS) {
                roundsLeft--;
            }
            due = now.plus(INTERVAL);
        }
        return roundsLeft > 0 ? Optional.of(Duration.between(now, due)) : Optional.empty();
    }

    private boolean annotateAll(Workload workload, ReadyPods pods, Instant now) {
        try {
            List<Pod> all = pods.all(workload);
            if (all.isEmpty()) {
                // Later pods start with current volumes, so this round is the last.
                roundsLeft = 1;
            }
            boolean complete = true;
            for (Pod pod : all) {
                complete &= annotate(pods.client(), pod, now);
            }
            return complete;
        } catch (KubernetesClientException e) {
            warn("the pods of " + PublishedNames.text(workload), e);
            return false;
        }
    }

    private static boolean annotate(KubernetesClient client, Pod pod, Instant now) {
        try {
            client.pods()
                    .resource(pod)
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            "{\"metadata\":{\"annotations\":{\"" + ANNOTATION + "\":\"" + now + "\"}}}");
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                return true;
            }
            warn(
                    "pod " + pod.getMetadata().getNamespace() + "/"
                            + pod.getMetadata().getName(),
                    e);
            return false;
        }
    }

    private static void warn(String what, KubernetesClientException e) {
        LOG.warnf(
                "Cannot annotate %s, so the policies may arrive only with the kubelet's periodic refresh: %s",
                what, e.getMessage());
    }
}
