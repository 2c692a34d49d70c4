package io.redtier.operator.policy;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redtier.compiler.rules.PublishedNames;
import io.redtier.operator.DaemonThreads;
import io.redtier.operator.PasswordEntry;
import io.redtier.operator.acl.UserRemoval;
import io.redtier.operator.policy.model.ClusterEndpoint;
import io.redtier.operator.policy.model.PolicySettings;
import io.redtier.operator.policy.publish.ClusterEndpoints;
import io.redtier.operator.policy.publish.Revocations;
import io.redtier.operator.policy.publish.WorkloadPublisher;
import io.redtier.operator.policy.redis.RedisDocuments;
import io.redtier.operator.policy.status.PolicyReporter;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.operator.policy.watch.TenantAccess;
import io.redtier.operator.policy.watch.UserGrants.GrantedUser;
import io.redtier.operator.policy.watch.UserSecrets.OrphanedUser;
import io.redtier.operator.threads.SharedExecutor;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.Workload;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Removes orphaned ACL users of workloads, and their credentials: when no live instance runs by a document that needs
 * them or has something to end there, after a time in any case, and at once where the RedisCluster does not admit them
 * any more. Also runs the {@link Revocations}.
 * Costs a look into memory as long as there are none. Thread-safe.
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
    private final Duration interval;
    private final Revocations revocations;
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
        this.interval = Collections.min(List.of(MOST_BETWEEN, settings.verifyEvery()));
        this.revocations = new Revocations(watch, publisher, endpoints, redis, settings, interval.dividedBy(2), clock);
    }

    /** Starts looking, if that has not happened yet. */
    synchronized void start() {
        if (executor == null) {
            executor = Executors.newSingleThreadScheduledExecutor(new DaemonThreads("leaving-users"));
            SharedExecutor pool = new SharedExecutor("orphaned-users", THREADS);
            workers = pool;
            Set<String> busy = ConcurrentHashMap.newKeySet();
            long between = interval.toMillis();
            Future<?> unused = executor.scheduleWithFixedDelay(
                    () -> checkAll(pool, busy), between, between, TimeUnit.MILLISECONDS);
        }
    }

    /** Stops looking. */
    synchronized void stop() {
        BackgroundTasks.end(executor);
        BackgroundTasks.end(workers == null ? null : workers.pool());
        executor = null;
    }

    /** Nothing may escape: the executor would not look again. */
    private void checkAll(SharedExecutor pool, Set<String> busy) {
        try {
            Map<String, List<OrphanedUser>> orphans = watch.userSecrets()
                    .orphaned()
                    .collect(Collectors.groupingBy(user -> user.cluster().namespace()));
            // The servers of one namespace get one thread, so that silent servers delay no other namespace.
            watch.userGrants().all().stream()
                    .collect(Collectors.groupingBy(user -> user.cluster().namespace()))
                    .forEach((namespace, users) -> {
                        if (busy.add(namespace)) {
                            pool.of(namespace).execute(() -> {
                                try {
                                    check(users, orphans.getOrDefault(namespace, List.of()), pool.pool());
                                } finally {
                                    busy.remove(namespace);
                                }
                            });
                        }
                    });
            watch.userSecrets().leftBindings().forEach(this::tryToTrim);
        } catch (RuntimeException e) {
            LOG.warn("Cannot list the Redis users that workloads no longer need; will retry", e);
        }
    }

    private void check(List<GrantedUser> users, List<OrphanedUser> orphans, ExecutorService pool) {
        orphans.stream().takeWhile(any -> !pool.isShutdown()).forEach(this::tryToLook);
        users.stream().collect(Collectors.groupingBy(GrantedUser::cluster)).forEach((cluster, ofCluster) -> {
            try {
                if (!pool.isShutdown()) {
                    revocations.advance(cluster, ofCluster);
                }
            } catch (RuntimeException e) {
                LOG.warnf(e, "Cannot revoke key prefixes on %s; will retry", cluster.described());
            }
        });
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
            if (isInBinding(user)) {
                reporter.userTaken(user, most);
            }
            publisher.removeUser(user);
        } else if (removal.isOver(now, least, List.of())) {
            Optional<List<InstanceReport>> reports = reports(user);
            if (reports.filter(all -> removal.isOver(now, least, all)).isPresent()) {
                publisher.removeUser(user);
            } else if (moved && reports.isPresent() && isInBinding(user)) {
                reporter.userStays(user, removal.since().plus(most));
            }
        }
    }

    /** Whether its RedisCluster, if it is there, admits the workload's namespace still. */
    private boolean isAdmitted(OrphanedUser user) {
        return watch.cluster(user.cluster()).isEmpty()
                || new TenantAccess(watch, user.workload().namespace()).allows(user.cluster());
    }

    /** Any namespace can create a Secret that names a workload, and must not cause Events for that workload's policies. */
    private boolean isInBinding(OrphanedUser user) {
        Secret binding =
                watch.secrets().get(user.workload().namespace(), PublishedNames.bindingSecret(user.workload()));
        return PasswordEntry.read(binding, user.cluster().bindingPath() + "username")
                .isPresent();
    }

    /** What the live instances say that report there; empty if that can't be found out now. */
    private Optional<List<InstanceReport>> reports(OrphanedUser user) {
        ClusterEndpoint endpoint = endpoints
                .find(user.workload().namespace(), List.of(user.cluster()))
                .endpoints()
                .get(user.cluster());
        return endpoint == null
                ? Optional.empty()
                : redis.readHash(endpoint, KeySchema.reportsKey(user.workload()))
                        .map(reports -> reports.values().stream()
                                .flatMap(json -> InstanceReport.read(json).stream())
                                .toList());
    }
}
