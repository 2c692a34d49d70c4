package io.redtier.operator.policy.publish;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redtier.compiler.routes.RateLimitService;
import io.redtier.compiler.rules.ClusterFacts;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.DocumentClaims;
import io.redtier.compiler.rules.KeyClaim;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.Resolution;
import io.redtier.compiler.rules.WorkloadInputs;
import io.redtier.operator.acl.PrefixGrants;
import io.redtier.operator.acl.WorkloadUser;
import io.redtier.operator.policy.model.ClusterObject;
import io.redtier.operator.policy.model.PolicySettings;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.operator.policy.ratelimitservice.RateLimitServices;
import io.redtier.operator.policy.redis.DocumentSigner;
import io.redtier.operator.policy.redis.EndpointBackoff;
import io.redtier.operator.policy.redis.RedisDocumentSync;
import io.redtier.operator.policy.redis.RedisDocuments;
import io.redtier.operator.policy.status.PolicyReporter;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.operator.policy.watch.PublishedDocuments;
import io.redtier.operator.policy.watch.RecentResults;
import io.redtier.operator.policy.watch.TenantAccess;
import io.redtier.operator.policy.watch.UserSecrets.OrphanedUser;
import io.redtier.operator.status.ServerRefusal;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.Workload;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Publishes the policies of a workload: its ConfigMap, its binding Secret and its keys in Redis. Leaves alone what is
 * up to date. Thread-safe: one workload is published by one thread at a time.
 */
@ApplicationScoped
public class WorkloadPublisher {

    private final PolicyWatch watch;
    private final RedisDocuments redis;
    private final DocumentWriter writer;
    private final RateLimitServices services;
    private final Bindings bindings;
    private final DocumentConfigMaps configMaps;
    private final EndpointBackoff backoff;
    private final PolicySettings settings;
    private final Clock clock;
    private final Map<Workload, PublishedState> states = new ConcurrentHashMap<>();

    /** One lock for each workload, so that a slow Redis delays only the workloads that use it. */
    private final Cache<String, Object> locks =
            Caffeine.newBuilder().weakValues().build();

    public WorkloadPublisher(
            PolicyWatch watch,
            KubernetesClient client,
            RedisDocuments redis,
            PolicyReporter reporter,
            SuspendedCaches suspended,
            RateLimitServices services,
            PolicySettings settings,
            Clock clock) {
        this.watch = watch;
        this.redis = redis;
        this.writer = new DocumentWriter(watch, client, redis, reporter, suspended, settings, clock);
        this.services = services;
        this.bindings = new Bindings(watch);
        this.configMaps = new DocumentConfigMaps(watch);
        this.backoff = new EndpointBackoff(clock, settings.retryFirst(), settings.retryMax());
        this.settings = settings;
        this.clock = clock;
    }

    /**
     * Publishes, or withdraws what was published when nothing is to be in force any more.
     *
     * @throws KubernetesClientException if a write fails in a way that may pass by itself
     */
    public PublishResult publish(Workload workload) {
        synchronized (lock(workload)) {
            try (RecentResults.Attempt attempt = watch.recentResults().begin(workload)) {
                PublishedState state = states.computeIfAbsent(workload, this::recall);
                WorkloadInputs inputs = new WorkloadInputsReader(watch)
                        .read(workload, state.document())
                        .withoutPublished(state.unproven());
                PublishResult result =
                        decide(inputs, state).unchanged(state.unchanged().generations());
                attempt.share(inputs.policies(), result, clock.instant());
                return result;
            }
        }
    }

    /** As {@link #publish(Workload)}, unless that has just been done for another of the workload's policies. */
    public PublishResult publishFor(Policy policy, Workload workload) {
        synchronized (lock(workload)) {
            return watch.recentResults().find(workload, policy, clock.instant()).orElseGet(() -> publish(workload));
        }
    }

    private PublishResult decide(WorkloadInputs inputs, PublishedState state) {
        Workload workload = inputs.workload();
        Resolution resolution = watch.keyOwnership().decide(inputs);
        PublishResult result;
        try {
            result = resolution.document().isPresent()
                    ? publish(inputs, resolution, state)
                    : withdraw(inputs, resolution, state);
        } catch (KubernetesClientException e) {
            if (!ServerRefusal.is(e)) {
                throw e;
            }
            return PublishResult.refused(
                    workload, resolution.decisions(), state.document(), ServerRefusal.advice(e), settings.retryMax());
        }
        if (result.document().isPresent()) {
            watch.inForce(workload, result.document());
        } else if (result.problems().isEmpty()) {
            forget(workload);
        }
        return result;
    }

    /** The pods of a rate limit service mount the document, so the document comes first. */
    private PublishResult publish(WorkloadInputs inputs, Resolution resolution, PublishedState state) {
        PublishResult result = writer.publish(inputs, resolution, state);
        if (RateLimitService.is(inputs.workload())) {
            services.apply(
                    inputs.workload().namespace(),
                    resolution.owners(inputs.policies()),
                    resolution.decided(inputs.policies()));
        }
        return result;
    }

    /** The document goes last, because a restarted operator finds what is left to remove by the ConfigMap. */
    private PublishResult withdraw(WorkloadInputs inputs, Resolution resolution, PublishedState state) {
        if (RateLimitService.is(inputs.workload()) && !watch.serviceObjects().isServing(inputs.workload())) {
            services.remove(inputs.workload().namespace());
        }
        return writer.withdraw(inputs, resolution, state);
    }

    /** Takes note of what is published for a workload before that can go. */
    public void remember(Workload workload) {
        synchronized (lock(workload)) {
            states.computeIfAbsent(workload, this::recall);
        }
    }

    /** Deletes the ConfigMap of a workload without policies, whatever is left in Redis. */
    public void abandon(Workload workload) {
        synchronized (lock(workload)) {
            PublishedState state = states.computeIfAbsent(workload, this::recall);
            WorkloadInputs inputs = new WorkloadInputsReader(watch).read(workload, state.document());
            state.users().release(state.document(), null, state.generation() + 1, inputs);
            bindings.withdraw(workload, state.users(), state.signer());
            configMaps.withdraw(workload, state.published(), clock.instant());
            forget(workload);
            watch.recentResults().forget(workload);
        }
    }

    private void forget(Workload workload) {
        states.remove(workload);
        watch.inForce(workload, Optional.empty());
    }

    /** Takes the user of a workload away from a RedisCluster, unless it is needed again. */
    public void removeUser(OrphanedUser user) {
        synchronized (lock(user.workload())) {
            state(user.workload()).users().removeIfLeaving(user.cluster());
        }
    }

    /** Changes the key prefixes of a workload's user between two publications. */
    void reduceGrants(Workload workload, ClusterId cluster, UnaryOperator<PrefixGrants> change) {
        synchronized (lock(workload)) {
            new StoredUser(watch, workload, cluster).reduce(change);
        }
    }

    /** Applies {@code spec.access} to a user without writing to the workload's namespace, which can reject writes. */
    void enforceAccess(Workload workload, ClusterId id) {
        synchronized (lock(workload)) {
            ClusterFacts cluster = watch.cluster(id).map(ClusterObject::facts).orElse(null);
            if (cluster == null) {
                return;
            }
            PublishedState state = state(workload);
            boolean denied = new TenantAccess(watch, workload.namespace()).isDeniedBy(cluster);
            Predicate<String> lost = prefix -> denied || Revocations.breaksRule(workload, cluster, prefix);
            if (denied) {
                state.users().remove(id);
            } else {
                reduceGrants(workload, id, grants -> grants.revoking(lost, clock.instant()));
            }
            Predicate<KeyClaim> kept = claim -> !claim.cluster().equals(id) || !lost.test(claim.prefix());
            if (!watch.isHidden(workload.namespace())
                    && !watch.keyOwnership().grantedTo(workload).stream().allMatch(kept)) {
                watch.inForce(
                        workload,
                        Optional.ofNullable(state.document()).map(document -> DocumentClaims.retain(document, kept)));
            }
        }
    }

    /** Takes out of the binding of a workload without policies what users log in with that are gone. */
    public void trimBinding(Workload workload) {
        synchronized (lock(workload)) {
            PublishedState state = state(workload);
            if (RateLimitService.is(workload) && state.document() != null && state.isInNoRedis()) {
                // No policy triggers a reconciliation for an idle service.
                publish(workload);
            } else if (state.document() == null && !bindings.isBeingRestored(workload, clock.instant())) {
                bindings.withdraw(workload, state.users(), state.signer());
            }
        }
    }

    private PublishedState state(Workload workload) {
        PublishedState known = states.get(workload);
        return known == null ? recall(workload) : known;
    }

    private PublishedState recall(Workload workload) {
        RedisDocumentSync mirror =
                new RedisDocumentSync(KeySchema.policyKey(workload), redis, backoff, clock, settings.verifyEvery());
        PublishedState state = new PublishedState(
                mirror,
                new WorkloadUsers(workload, watch, clock, settings.moveGrace()),
                new DocumentSigner(workload, bindings.secret(workload)));
        PublishedDocuments.load(workload, watch).ifPresent(state::recall);
        return state;
    }

    /** Kinds that differ only in case have the same user and the same Secrets. */
    private Object lock(Workload workload) {
        return locks.get(WorkloadUser.name(workload), any -> new Object());
    }
}
