package io.redtier.operator.policy.watch;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.redtier.compiler.jwt.ResolvedJwt;
import io.redtier.compiler.rules.NamespaceQuota;
import io.redtier.compiler.rules.PolicyId;
import io.redtier.compiler.rules.PolicyIndex;
import io.redtier.compiler.rules.PolicyKind;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.operator.apiclient.Placeholder;
import io.redtier.operator.policy.model.PolicySettings;
import io.redtier.operator.policy.watch.Informers.WatchedObjects;
import io.redtier.runtime.document.Workload;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/** Watches CachePolicies and RateLimitPolicies, and passes their changes to the index and the listeners. Thread-safe. */
final class WatchedPolicies {

    private final PolicyIndex book;
    private final PolicyIndexer indexer;
    private final Set<PolicyId> retried = ConcurrentHashMap.newKeySet();
    private final AffectedPolicies affectedPolicies;
    private WatchedObjects<CachePolicy> cachePolicies;
    private WatchedObjects<RateLimitPolicy> limitPolicies;
    private volatile BiConsumer<HasMetadata, Boolean> policyListener = (policy, gone) -> {};
    private volatile BiConsumer<HasMetadata, Boolean> policyMetrics = (policy, gone) -> {};

    /** See {@link PolicyIndexer} for {@code release} and {@code secrets}. */
    WatchedPolicies(
            PolicyIndex book,
            PolicySettings settings,
            AffectedPolicies affectedPolicies,
            BiConsumer<Workload, LabelSelector> release,
            BiFunction<String, String, Secret> secrets) {
        this.book = book;
        this.affectedPolicies = affectedPolicies;
        this.indexer = new PolicyIndexer(
                book,
                new NamespaceQuota(settings.namespacePolicies(), settings.namespaceBytes()),
                this::whole,
                release,
                secrets);
    }

    void onPolicy(BiConsumer<HasMetadata, Boolean> listener) {
        policyListener = listener;
    }

    void onProblem(BiConsumer<HasMetadata, Boolean> metrics) {
        policyMetrics = metrics;
    }

    void addTo(Informers informers, KubernetesClient client, WatchScope scope) {
        cachePolicies = informers.add(
                scope.all(client.resources(CachePolicy.class)),
                (before, after) -> policyChanged(PolicyKind.CACHE, before, after));
        limitPolicies = informers.add(
                scope.all(client.resources(RateLimitPolicy.class)),
                (before, after) -> policyChanged(PolicyKind.RATE_LIMIT, before, after));
    }

    /** Returns a policy object as last seen or its {@link Placeholder}; null if there is none. */
    HasMetadata get(PolicyId id) {
        return (id.kind() == PolicyKind.CACHE ? cachePolicies : limitPolicies).stored(id.namespace(), id.name());
    }

    private HasMetadata whole(PolicyId id) {
        return id.kind() == PolicyKind.CACHE
                ? cachePolicies.get(id.namespace(), id.name())
                : limitPolicies.get(id.namespace(), id.name());
    }

    /** Handlers run some time after the stores are filled; the index must be complete before anyone reads it. */
    void fillIndex() {
        Set<PolicyId> known = new HashSet<>(book.ids());
        cachePolicies.all().forEach(policy -> known.add(id(PolicyKind.CACHE, policy)));
        limitPolicies.all().forEach(policy -> known.add(id(PolicyKind.RATE_LIMIT, policy)));
        known.forEach(indexer::update);
    }

    private void policyChanged(PolicyKind kind, HasMetadata before, HasMetadata after) {
        HasMetadata last = after == null ? before : after;
        index(id(kind, last));
        policyListener.accept(last, after == null);
        policyMetrics.accept(last, after == null);
    }

    private void index(PolicyId id) {
        try {
            affectedPolicies.tell(indexer.update(id));
        } catch (KubernetesClientException e) {
            // A policy or its Secret had to be read on demand. Without a retry, the change would be lost.
            if (cachePolicies.informers().stream().anyMatch(SharedIndexInformer::isRunning) && retried.add(id)) {
                CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Thread::startVirtualThread)
                        .execute(() -> {
                            retried.remove(id);
                            index(id);
                        });
            }
        }
    }

    /** Indexes the policies again whose token issuers take their keys from this Secret. */
    void keysChanged(Secret secret) {
        limitPolicies
                .all()
                .filter(policy -> Placeholder.is(policy)
                        ? indexer.usesSecret(id(PolicyKind.RATE_LIMIT, policy), secret)
                        : ResolvedJwt.references(policy, secret))
                .forEach(policy -> index(id(PolicyKind.RATE_LIMIT, policy)));
    }

    private static PolicyId id(PolicyKind kind, HasMetadata object) {
        return new PolicyId(
                kind, object.getMetadata().getNamespace(), object.getMetadata().getName());
    }
}
