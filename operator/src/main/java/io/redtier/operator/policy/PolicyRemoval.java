package io.redtier.operator.policy;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PublishedNames;
import io.redtier.operator.DaemonThreads;
import io.redtier.operator.apiclient.Placeholder;
import io.redtier.operator.policy.model.PolicySettings;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.operator.policy.publish.WorkloadPublisher;
import io.redtier.operator.policy.status.PolicyReporter;
import io.redtier.operator.policy.watch.PolicyIndexer;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.operator.threads.SharedExecutor;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.Workload;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/**
 * Removes deleted policies from the documents of their workloads. Nobody waits for it: a policy has no finalizer, which
 * would keep it, and its namespace, for as long as there is no operator. What is left to do can be told from what is
 * published. Thread-safe.
 */
@ApplicationScoped
public class PolicyRemoval {

    private static final Logger LOG = Logger.getLogger(PolicyRemoval.class);
    private static final int THREADS = 16;

    private final PolicyWatch watch;
    private final WorkloadPublisher publisher;
    private final KubernetesClient client;
    private final PolicyReporter reporter;
    private final PolicySettings settings;
    private final Clock clock;
    private ScheduledThreadPoolExecutor executor;
    private SharedExecutor workers;

    public PolicyRemoval(
            PolicyWatch watch,
            WorkloadPublisher publisher,
            KubernetesClient client,
            PolicyReporter reporter,
            PolicySettings settings,
            Clock clock) {
        this.watch = watch;
        this.publisher = publisher;
        this.client = client;
        this.reporter = reporter;
        this.settings = settings;
        this.clock = clock;
    }

    /**
     * What is to be done.
     *
     * @param object the policy; null if nothing is known of it but what it has left behind
     * @param since when it was heard of
     */
    private record Withdrawal(HasMetadata object, Workload workload, Instant since) {}

    /** To be called before {@link PolicyWatch#start}; does nothing the second time. */
    synchronized void listen() {
        if (executor == null) {
            workers = new SharedExecutor("withdrawals", THREADS);
            executor = new ScheduledThreadPoolExecutor(1, new DaemonThreads("withdrawal-timer"));
            executor.setKeepAliveTime(1, TimeUnit.MINUTES);
            executor.allowCoreThreadTimeOut(true);
            watch.onPolicy(this::changed);
        }
    }

    /** Looks for what was deleted while no operator acted; to be called when everything is known. */
    void lookBack() {
        watch.leftBehind().forEach(workload -> begin(null, workload));
    }

    /** Stops; what is not done by then is found by {@link #lookBack}. */
    void stop() {
        ScheduledThreadPoolExecutor running;
        ExecutorService working;
        synchronized (this) {
            running = executor;
            working = workers == null ? null : workers.pool();
            executor = null;
        }
        // Outside the lock, which the tasks need to schedule their retries.
        BackgroundTasks.end(running);
        BackgroundTasks.end(working);
    }

    private void changed(HasMetadata object, boolean gone) {
        if (gone || object.isMarkedForDeletion()) {
            workloads(object).forEach(workload -> begin(object, workload));
        }
        if (!gone && hasFinalizer(object)) {
            schedule(object.getMetadata().getNamespace(), () -> release(object), Duration.ZERO);
        }
    }

    private Set<Workload> workloads(HasMetadata object) {
        Policy policy = PolicyIndexer.identify(object);
        Set<Workload> workloads = new LinkedHashSet<>(policy.targets().workloads());
        // Those that it was attached to before must lose its part.
        workloads.addAll(watch.publishedWith(policy));
        return workloads;
    }

    private void release(HasMetadata object) {
        if (!watch.isComplete()) {
            schedule(object.getMetadata().getNamespace(), () -> release(object), settings.retryFirst());
            return;
        }
        if (object.isMarkedForDeletion()) {
            // What an earlier operator has published belongs to the policy alone and goes with it.
            workloads(object).forEach(publisher::remember);
        }
        removeFinalizer(object);
    }

    private void begin(HasMetadata object, Workload workload) {
        Withdrawal withdrawal =
                new Withdrawal(object == null ? null : Placeholder.standIn(object), workload, clock.instant());
        schedule(workload.namespace(), () -> tryTo(withdrawal), Duration.ZERO);
    }

    private synchronized void schedule(String namespace, Runnable task, Duration after) {
        if (executor != null) {
            Executor share = workers.of(namespace);
            Future<?> unused = executor.schedule(() -> share.execute(task), after.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /** Nothing may escape: it would be done never again. */
    private void tryTo(Withdrawal withdrawal) {
        boolean done = false;
        try {
            // With half of the policies known it would take the others for deleted, too.
            done = watch.isComplete() && withdraw(withdrawal);
        } catch (RuntimeException e) {
            LOG.warnf(
                    e,
                    "The policy document of %s may still contain a deleted policy; will retry",
                    PublishedNames.text(withdrawal.workload()));
        }
        if (!done) {
            schedule(
                    withdrawal.workload().namespace(),
                    () -> tryTo(withdrawal),
                    isOverdue(withdrawal) ? settings.retryMax() : settings.retryFirst());
        }
    }

    private boolean withdraw(Withdrawal withdrawal) {
        Workload workload = withdrawal.workload();
        HasMetadata object = withdrawal.object();
        PublishResult result = publisher.publish(workload);
        if (result.refusal().isPresent()) {
            if (!isOverdue(withdrawal)) {
                return false;
            }
            if (object != null) {
                reporter.notRemoved(
                        object,
                        workload,
                        settings.giveUpAfter(),
                        result.refusal().get());
            }
            return true;
        }
        boolean last = result.document().isEmpty();
        if (last && !result.problems().isEmpty()) {
            if (!isOverdue(withdrawal)) {
                return false;
            }
            publisher.abandon(workload);
            if (object != null) {
                reporter.gaveUp(object, KeySchema.policyKey(workload), settings.giveUpAfter(), result.problems());
            }
        } else if (object != null) {
            reporter.removed(object, workload, last);
        }
        return true;
    }

    private boolean isOverdue(Withdrawal withdrawal) {
        return !clock.instant().isBefore(withdrawal.since().plus(settings.giveUpAfter()));
    }

    /** Earlier operators put a finalizer on policies: it would keep them from going when no operator is there. */
    private static boolean hasFinalizer(HasMetadata policy) {
        return policy.getMetadata().getFinalizers().contains(finalizer(policy));
    }

    /** Keeps the finalizers of others. If the policy was changed meanwhile, it is reconciled again. */
    private void removeFinalizer(HasMetadata policy) {
        try {
            HasMetadata whole = Placeholder.resolve(policy, client);
            if (whole == null) {
                return;
            }
            List<String> others = whole.getMetadata().getFinalizers().stream()
                    .filter(finalizer -> !finalizer.equals(finalizer(policy)))
                    .toList();
            String patch = Serialization.asJson(List.of(
                    Map.of(
                            "op", "test",
                            "path", "/metadata/resourceVersion",
                            "value", policy.getMetadata().getResourceVersion()),
                    Map.of("op", "replace", "path", "/metadata/finalizers", "value", others)));
            client.resource(policy).patch(PatchContext.of(PatchType.JSON), patch);
        } catch (KubernetesClientException e) {
            LOG.debugf(
                    e,
                    "Will check the finalizer of %s again",
                    policy.getMetadata().getName());
        }
    }

    private static String finalizer(HasMetadata policy) {
        return HasMetadata.getFullResourceName(policy.getClass()) + "/finalizer";
    }
}
