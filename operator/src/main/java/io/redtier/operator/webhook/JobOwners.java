package io.redtier.operator.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redtier.compiler.injection.InjectedPod;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.operator.threads.SharedExecutor;
import jakarta.inject.Singleton;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Finds the CronJob of a pod through the owner of its Job. Reads from the API server, because the first pod follows its Job
 * sooner than an informer may, and because only the leader watches policies. Thread-safe.
 */
@Singleton
public class JobOwners {

    private static final Logger LOG = Logger.getLogger(JobOwners.class);

    /** Half of the time for which the API server waits for the webhook. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final String BATCH = "batch/v1";
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9.-]{0,252}");
    private static final int THREADS = 16;

    /** Includes the caller, so that no caller waits in the queue of another. */
    private record JobId(String caller, String namespace, String name, String uid) {}

    private final KubernetesClient client;
    private final SharedExecutor readers = new SharedExecutor("job-owner", THREADS);

    /** The pods of a parallel Job share a lookup. */
    private final Map<JobId, CompletableFuture<JobOwner>> running = new ConcurrentHashMap<>();

    public JobOwners(KubernetesClient client) {
        this.client = client;
    }

    /** Returns the owner for the pod of an admission request. Does not block, and does not complete exceptionally. */
    CompletableFuture<JobOwner> find(String caller, JsonNode request) {
        return request.at("/object/metadata/ownerReferences")
                .valueStream()
                .filter(owner -> owner.path("controller").asBoolean()
                        && owner.path("apiVersion").asText().equals(BATCH)
                        && owner.path("kind").asText().equals("Job"))
                .findFirst()
                .map(job -> new JobId(
                        caller,
                        request.path("namespace").asText(),
                        job.path("name").asText(),
                        job.path("uid").asText()))
                .filter(job -> Stream.of(job.namespace(), job.name(), job.uid()).allMatch(NAME.asMatchPredicate()))
                .map(this::lookUp)
                .orElseGet(() -> CompletableFuture.completedFuture(JobOwner.NONE));
    }

    private CompletableFuture<JobOwner> lookUp(JobId job) {
        running.values().removeIf(CompletableFuture::isDone);
        return running.computeIfAbsent(job, id -> readers.submit(id.caller(), id.namespace(), () -> read(id))
                .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(failure -> failed(id, failure)));
    }

    private JobOwner read(JobId id) {
        Job job = client.batch()
                .v1()
                .jobs()
                .inNamespace(id.namespace())
                .withName(id.name())
                .get();
        if (job == null || !id.uid().equals(job.getMetadata().getUid())) {
            return JobOwner.NONE;
        }
        // Older versions of kubectl create job --from do not mark the owner as the controller.
        return job.getMetadata().getOwnerReferences().stream()
                .filter(owner -> BATCH.equals(owner.getApiVersion()) && InjectedPod.CRON_JOB.equals(owner.getKind()))
                .findFirst()
                .filter(owner -> !isTargeted(id))
                .map(owner -> new JobOwner(owner.getName(), null))
                .orElse(JobOwner.NONE);
    }

    private boolean isTargeted(JobId job) {
        return Stream.concat(
                        client.resources(CachePolicy.class).inNamespace(job.namespace()).list().getItems().stream()
                                .map(policy -> policy.getSpec().getTargetRefs()),
                        client.resources(RateLimitPolicy.class).inNamespace(job.namespace()).list().getItems().stream()
                                .map(policy -> policy.getSpec().getTargetRefs()))
                .flatMap(List::stream)
                .anyMatch(target -> "Job".equals(target.getKind()) && job.name().equals(target.getName()));
    }

    private static JobOwner failed(JobId job, Throwable failure) {
        if (failure.getCause() instanceof KubernetesClientException denied
                && denied.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
            // The operator publishes no policies in a namespace that it cannot access.
            return JobOwner.NONE;
        }
        String problem = "cannot look up the owner of Job " + job.namespace() + "/" + job.name()
                + ", so its pod cannot get the policies of a CronJob; check the operator's connection to the API server";
        LOG.warn(problem, failure);
        return new JobOwner(null, problem);
    }
}
