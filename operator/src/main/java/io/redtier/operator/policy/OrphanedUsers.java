package io.redtier.operator.policy;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redtier.compiler.rules.PublishedNames;
import io.redtier.operator.DaemonThreads;
import io.redtier.operator.acl.UserRemoval;
import io.redtier.operator.policy.model.ClusterEndpoint;
import io.redtier.operator.policy.model.PolicySettings;
import io.redtier.operator.policy.publish.ClusterEndpoints;
import io.redtier.operator.policy.publish.WorkloadPublisher;
import io.redtier.operator.policy.redis.RedisDocuments;
import io.redtier.operator.policy.status.PolicyReporter;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.operator.policy.watch.UserSecrets.OrphanedUser;
import io.redtier.operator.threads.SharedExecutor;
import io.redtier.runtime.document.InstanceReport;
import io.redtier.runtime.document.KeySchema;
import io.redtier.runtime.document.Workload;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jboss.logging.Logger;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Removes orphaned ACL users of workloads, and their credentials: when no live instance runs by a document that needs
 * them or has something to end there, after a time in any case, and at once where the RedisCluster does not admit them
 * any more. Costs a look into memory as long as there are none. Thread-safe.
 */
@ApplicationScoped
public class OrphanedUsers {

    private static final Logger LOG = Logger.getLogger(OrphanedUsers.class);
    private static final Duration MOST_BETWEEN = Duration.ofSeconds(5);
    private static final int THREADS = 8;

    private final PolicyWatch watch;
    private final WorkloadPublisher publisher;
    private final ClusterEndpoints endpoints;
    private final RedisDocuments redis;
    private final PolicyReporter reporter;
    private final PolicySettings settings;
    private final Clock clock;
    private ScheduledExecutorService executor;
    private SharedExecutor workers;

    public OrphanedUsers(
            PolicyWatch watch,
            WorkloadPublisher publisher,
            KubernetesClient client,
            RedisDocuments redis,
            PolicyReporter reporter,
            PolicySettings settings,
            Clock clock) {
        this.watch = watch;
        this.publisher = publisher;
        this.endpoints = new ClusterEndpoints(watch, client);
        this.redis = redis;
        this.reporter = reporter;
        this.settings = settings;
        this.clock = clock;
    }

    /** Starts looking, if that has not happened yet. */
    synchronized void start() {
        if (executor == null) {
            executor = Executors.newSingleThreadScheduledExecutor(new DaemonThreads("leaving-users"));
            SharedExecutor started = new SharedExecutor("orphaned-users", THREADS);
            workers = started;
            Set<String> inProgress = ConcurrentHashMap.newKeySet();
            long between =
                    Math.min(MOST_BETWEEN.toMillis(), settings.verifyEvery().toMillis());
            Future<?> unused =
                    executor.scheduleWithFixedDelay(() -> dispatch(started, inProgress), between, between, TimeUnit.MILLISECONDS);
        }
    }

    /** Stops looking. */
    synchronized void stop() {
        BackgroundTasks.end(executor);
        BackgroundTasks.end(workers == null ? null : workers.pool());
        executor = null;
    }

    /** Nothing may escape: the executor would not look again. */
    private void dispatch(SharedExecutor threads, Set<String> inProgress) {
        try {
            Stream.concat(watch.userSecrets().orphaned().map(OrphanedUser::workload), watch.userSecrets().leftBindings())
                    .map(Workload::namespace)
                    .distinct()
                    .filter(inProgress::add)
                    .forEach(namespace -> threads.of(namespace).execute(() -> {
                        try {
                            checkNamespace(namespace);
                        } finally {
                            inProgress.remove(namespace);
                        }
                    }));
        } catch (RuntimeException e) {
            LOG.warn("Cannot list the Redis users that workloads no longer need; will retry", e);
        }
    }

    /** Each namespace has its own task, so that its slow Redis delays no revocation in another namespace. */
    private void checkNamespace(String namespace) {
        watch.userSecrets().orphaned()
                .filter(user -> user.workload().namespace().equals(namespace))
                .forEach(this::tryToLook);
        watch.userSecrets().leftBindings()
                .filter(workload -> workload.namespace().equals(namespace))
                .forEach(this::tryToTrim);
    }

    private void tryToLook(OrphanedUser user) {
        try {
            removeUnneeded(user);
        } catch (KubernetesClientException | JedisException e) {
            LOG.debugf(e, "Will check the Redis user of %s on %s again", user.workload(), user.cluster());
        } catch (RuntimeException e) {
            LOG.warnf(
                    e,
                    "Cannot remove the Redis user of %s from %s; will retry",
                    PublishedNames.text(user.workload()),
                    user.cluster().described());
        }
    }

    private void tryToTrim(Workload workload) {
        try {
            publisher.trimBinding(workload);
        } catch (RuntimeException e) {
            LOG.warnf(e, "Cannot update the binding Secret of %s; will retry", PublishedNames.text(workload));
        }
    }

    private void removeUnneeded(OrphanedUser user) {
        Instant now = clock.instant();
        UserRemoval removal = user.removal();
        boolean moved = !removal.moved().isEmpty();
        Duration least = moved ? settings.moveGrace() : settings.verifyEvery();
        Duration most = moved ? settings.moveGraceMax() : settings.userGrace();
        // The labels of an inaccessible namespace are unknown, not absent.
        if (!watch.isHidden(user.workload().namespace()) && !isAdmitted(user)) {
            publisher.removeUser(user);
        } else if (removal.isOverdue(now, most)) {
            reporter.userTaken(user, most);
            publisher.removeUser(user);
        } else if (removal.isOver(now, least, List.of())) {
            Optional<List<InstanceReport>> reports = reports(user);
            if (reports.filter(all -> removal.isOver(now, least, all)).isPresent()) {
                publisher.removeUser(user);
            } else if (moved && reports.isPresent()) {
                reporter.userStays(user, removal.since().plus(most));
            }
        }
    }

    /** Whether its RedisCluster, if it is there, admits the workload's namespace still. */
    private boolean isAdmitted(OrphanedUser user) {
        String namespace = user.workload().namespace();
        return watch.cluster(user.cluster())
                .map(cluster -> cluster.facts().access())
                .map(access -> access.admits(user.cluster().namespace(), namespace, watch.namespaceLabels(namespace)))
                .orElse(true);
    }

    /** What the live instances say that report there; empty if that can't be found out now. */
    private Optional<List<InstanceReport>> reports(OrphanedUser user) {
        ClusterEndpoint endpoint =
                endpoints.find(List.of(user.cluster())).endpoints().get(user.cluster());
        return endpoint == null
                ? Optional.empty()
                : redis.readHash(endpoint, KeySchema.reportsKey(user.workload()))
                        .map(reports -> reports.values().stream()
                                .flatMap(json -> InstanceReport.read(json).stream())
                                .toList());
    }
}
