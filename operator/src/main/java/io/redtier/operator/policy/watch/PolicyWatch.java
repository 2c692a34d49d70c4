package io.redtier.operator.policy.watch;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.KeyPrefixOwnership;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyId;
import io.redtier.compiler.rules.PolicyIndex;
import io.redtier.compiler.rules.PolicyKind;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.operator.Labels;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.externalredis.ExternalAccess;
import io.redtier.operator.namespaces.WatchedNamespaces;
import io.redtier.operator.policy.model.ClusterObject;
import io.redtier.operator.policy.model.PolicySettings;
import io.redtier.operator.policy.model.PublishedObjects;
import io.redtier.operator.policy.watch.Informers.WatchedObjects;
import io.redtier.operator.policy.watch.PublishedDocuments.Recalled;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.Workload;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Watches the Kubernetes objects that decide about policies, once for both controllers: two views of their own would
 * differ for moments and publish in turns. Thread-safe.
 */
@ApplicationScoped
public class PolicyWatch {

    private final KubernetesClient client;
    private final PolicySettings settings;
    private final PolicyIndex book = new PolicyIndex();
    private final WatchedPolicies policyObjects;
    private final KeyPrefixOwnership keyPrefixOwnership = new KeyPrefixOwnership();
    private final DeclaredCaches declaredCaches = new DeclaredCaches();
    private final RecentResults recentResults = new RecentResults();
    private final AffectedPolicies affectedPolicies = new AffectedPolicies(book, recentResults, keyPrefixOwnership);
    private final Workloads workloads;
    private final InjectedPods injectedPods;
    private final SelectedPods selectedPods;
    private final WatchedRoutes routes;
    private final ServiceObjects serviceObjects;

    private volatile boolean complete;
    private Informers informers;
    private WatchedClusters clusters;
    private WatchedObjects<ConfigMap> publishedObjects;
    private WatchedObjects<Secret> ownSecrets;
    private UserSecrets userSecrets;
    private PublishedMaps publishedMaps;
    private final ReadAfterWriteCache<ConfigMap> configMaps;
    private final ReadAfterWriteCache<Secret> secrets;
    private final UserGrants userGrants;
    private final WatchScope scope;
    private final NamespaceLabels namespaceLabels;
    private final Installation installation;

    public PolicyWatch(KubernetesClient client, PolicySettings settings, OperatorConfig operator) {
        this(client, settings, new WatchedNamespaces(operator));
    }

    @Inject
    public PolicyWatch(KubernetesClient client, PolicySettings settings, WatchedNamespaces namespaces) {
        this.client = client;
        this.settings = settings;
        this.scope = new WatchScope(namespaces);
        this.namespaceLabels = new NamespaceLabels(client, scope);
        this.installation = new Installation(client, scope.isEverywhere());
        this.workloads = new Workloads(client, scope, affectedPolicies::tell);
        this.injectedPods = new InjectedPods(client, scope, affectedPolicies::tell);
        this.selectedPods = new SelectedPods(client, affectedPolicies::tell, this::isSelected);
        this.routes = new WatchedRoutes(client, scope, settings, affectedPolicies::tell);
        this.serviceObjects = new ServiceObjects(client, scope, affectedPolicies::publishedChanged);
        this.policyObjects = new WatchedPolicies(
                book,
                settings,
                affectedPolicies,
                selectedPods::release,
                (namespace, name) -> clusters.allowedSecret(namespace, name));
        this.configMaps = new ReadAfterWriteCache<>(client, (namespace, name) -> publishedObjects.get(namespace, name));
        this.secrets = new ReadAfterWriteCache<>(client, (namespace, name) -> ownSecrets.get(namespace, name));
        this.userGrants = new UserGrants(
                secrets,
                keyPrefixOwnership,
                affectedPolicies::released,
                Runtime.getRuntime().maxMemory() / 12);
    }

    /**
     * Names who is told of each change of a policy, and whether it is gone; from the watching threads, also before all
     * is known.
     */
    public void onPolicy(BiConsumer<HasMetadata, Boolean> listener) {
        policyObjects.onPolicy(listener);
    }

    /** Names who shows the problems of policies; told as {@link #onPolicy} says. */
    public void onProblem(BiConsumer<HasMetadata, Boolean> metrics) {
        policyObjects.onProblem(metrics);
    }

    /** Names who is told that a policy of {@code kind} should be looked at again; called from the watching threads. */
    public void onAffected(PolicyKind kind, Consumer<PolicyId> listener) {
        affectedPolicies.listen(kind, listener);
    }

    /**
     * Starts watching, if that has not happened yet, and returns when all objects are known.
     *
     * @throws IllegalStateException if they aren't within the configured time
     */
    public synchronized void start() {
        if (informers != null) {
            return;
        }
        Informers added = new Informers(client, settings.startTimeout());
        // Asks the API server, which may not answer: then the next one who starts begins anew.
        clusters = new WatchedClusters(added, client, scope, affectedPolicies, policyObjects::keysChanged);
        informers = added;
        policyObjects.addTo(informers, client, scope);
        namespaceLabels.addTo(
                informers,
                name -> affectedPolicies.tell(book.ofNamespace(name).stream().map(Policy::id)));
        publishedObjects = informers.add(
                scope.all(client.configMaps(), maps -> maps.withLabels(PublishedObjects.labels())), (before, after) -> {
                    if (after == null) {
                        configMaps.gone(before);
                    }
                    affectedPolicies.publishedChanged(before == null ? after : before);
                });
        publishedMaps = new PublishedMaps(publishedObjects);
        ownSecrets = informers.add(
                scope.all(client.secrets(), all -> all.withLabel("app.kubernetes.io/managed-by", Labels.MANAGER)),
                (before, after) -> {
                    if (after == null) {
                        secrets.gone(before);
                    }
                    userGrants.changed(before == null ? after : before);
                    affectedPolicies.secretChanged(before == null ? after : before);
                });
        userSecrets = new UserSecrets(ownSecrets);
        workloads.addTo(informers);
        injectedPods.addTo(informers);
        serviceObjects.addTo(informers);
        try {
            informers.start();
            readCaches();
        } catch (RuntimeException e) {
            // Who asks next must not take half of the objects for all.
            stop();
            throw e;
        }
        complete = true;
    }

    private void readCaches() {
        policyObjects.fillIndex();
        userGrants.fill(ownSecrets.all());
        declaredCaches.clear();
        published()
                // Those without a policy, too: their instances use the keys until the document is withdrawn.
                .forEach(this::recall);
        userSecrets.claims(workload -> isHidden(workload.namespace())).forEach(keyPrefixOwnership::recall);
    }

    private void recall(Workload workload) {
        Optional<Recalled> recalled = PublishedDocuments.load(workload, this);
        keyPrefixOwnership.recall(workload, recalled.map(Recalled::claims).orElse(Set.of()));
        declaredCaches.published(workload, recalled.map(Recalled::document).map(keyPrefixOwnership::ownedPart));
    }

    /** Whether a watched namespace is inaccessible, so that its objects are unknown. */
    public boolean isHidden(String namespace) {
        return scope.namespaces().isHidden(namespace);
    }

    /** Whether it watches, and all objects are known. */
    public boolean isComplete() {
        return complete;
    }

    /** The workloads that have something published, and no policy any more. */
    public List<Workload> leftBehind() {
        return published()
                .filter(workload -> book.ofWorkload(workload).isEmpty())
                .toList();
    }

    private Stream<Workload> published() {
        return publishedObjects.all().flatMap(map -> PublishedObjects.workloadOf(map).stream());
    }

    private boolean isSelected(Workload workload, LabelSelector selector) {
        return book.ofWorkload(workload).stream()
                .anyMatch(policy -> selector.equals(policy.targets().selectors().get(workload)));
    }

    /** Stops watching. */
    public synchronized void stop() {
        complete = false;
        if (informers != null) {
            informers.stop();
            selectedPods.stop();
            routes.stop();
            informers = null;
        }
    }

    /** A policy as last seen; null if there is none. */
    public Policy policy(PolicyId id) {
        return book.get(id);
    }

    /** The policies that are attached to a workload. */
    public List<Policy> policiesOf(Workload workload) {
        return book.ofWorkload(workload);
    }

    /** Returns all policies. */
    public List<Policy> policies() {
        return book.all();
    }

    /** The policies of any workload that claim keys which one of these claims. */
    public Collection<Policy> overlapping(Collection<Policy> policies) {
        return book.overlapping(policies);
    }

    /** Whose keys are whose. */
    public KeyPrefixOwnership keyOwnership() {
        return keyPrefixOwnership;
    }

    /** Returns the caches of the published documents. */
    public DeclaredCaches declaredCaches() {
        return declaredCaches;
    }

    /** What came of publishing workloads, as long as nothing has changed for them. */
    public RecentResults recentResults() {
        return recentResults;
    }

    /** Notes what is in force for a workload; who waits for keys that it has no longer is looked at again. */
    public void inForce(Workload workload, Optional<PolicyDocument> document) {
        keyPrefixOwnership.published(workload, document).forEach(affectedPolicies::released);
        declaredCaches.published(workload, document.map(keyPrefixOwnership::ownedPart));
    }

    /** Whether a workload exists. */
    public boolean exists(Workload workload) {
        return workloads.exists(workload);
    }

    /** See {@link ReadyPods#version}. The selector is for kinds that are not watched. */
    String podsVersion(Workload workload, Optional<LabelSelector> selector) {
        return workloads
                .version(workload)
                .or(() -> selector.map(labels -> selectedPods.version(workload, labels)))
                .orElse("");
    }

    /** Returns the selector of a workload's pods; empty if it is of a kind that is not watched. */
    Optional<LabelSelector> podSelector(Workload workload) {
        return workloads.selector(workload);
    }

    boolean isScaledToZero(Workload workload) {
        return workloads.isScaledToZero(workload);
    }

    /** Whether a workload of a kind that is not watched has a pod. */
    public boolean hasPods(Workload workload, LabelSelector selector) {
        return selectedPods.any(workload, selector);
    }

    /** The pods that ask for the sidecar. */
    public InjectedPods injectedPods() {
        return injectedPods;
    }

    /** Returns the routes that policies target. */
    public WatchedRoutes routes() {
        return routes;
    }

    /** Returns the Kubernetes objects of the rate limit services. */
    public ServiceObjects serviceObjects() {
        return serviceObjects;
    }

    /** A RedisCluster or ExternalRedis. */
    public Optional<ClusterObject> cluster(ClusterId id) {
        return clusters.get(id);
    }

    /** How an ExternalRedis is logged in to. */
    public ExternalAccess access(ExternalRedis external) {
        return clusters.access(external);
    }

    /** The labels of a namespace; empty if it isn't known. */
    public Map<String, String> namespaceLabels(String name) {
        return namespaceLabels.of(name);
    }

    /** Whose what is published is besides the policies. */
    public Installation installation() {
        return installation;
    }

    /** The ConfigMaps with the documents. */
    public ReadAfterWriteCache<ConfigMap> configMaps() {
        return configMaps;
    }

    /** The Secrets that the operator made, for workloads and for RedisClusters. */
    public ReadAfterWriteCache<Secret> secrets() {
        return secrets;
    }

    /** The users of workloads. */
    public UserSecrets userSecrets() {
        return userSecrets;
    }

    /** Returns the key prefixes of the users of workloads. */
    public UserGrants userGrants() {
        return userGrants;
    }

    /** A policy object as last seen; null if there is none. */
    public HasMetadata object(PolicyId id) {
        return policyObjects.get(id);
    }

    /** The workloads for whose document a policy was an owner when it was published last. */
    public List<Workload> publishedWith(Policy policy) {
        return publishedMaps.workloads(policy);
    }
}
