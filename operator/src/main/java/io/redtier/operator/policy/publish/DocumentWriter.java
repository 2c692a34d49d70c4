package io.redtier.operator.policy.publish;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.redtier.compiler.rules.ClusterFacts;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.Generations;
import io.redtier.compiler.rules.Generations.Published;
import io.redtier.compiler.rules.KeyPermissions;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.Resolution;
import io.redtier.compiler.rules.WorkloadInputs;
import io.redtier.operator.policy.model.ClusterEndpoint;
import io.redtier.operator.policy.model.ClusterObject;
import io.redtier.operator.policy.model.PolicySettings;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.operator.policy.redis.RedisDocuments;
import io.redtier.operator.policy.status.PolicyReporter;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.operator.policy.watch.PublishedDocuments;
import io.redtier.operator.policy.watch.ReadyPods;
import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.Workload;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the document of a workload and what its instances need for it, in an order that is safe for them, or withdraws it.
 * Thread-safe, if the caller has the workload's lock.
 */
final class DocumentWriter {

    /** How long an empty document stays in Redis: an instance that can't hear of it for longer must be restarted. */
    private static final Duration FAREWELL = Duration.ofHours(24);

    private final PolicyWatch watch;
    private final ClusterEndpoints endpoints;
    private final ReadyPods pods;
    private final Bindings bindings;
    private final PreviousLocations previousLocations;
    private final RemovedBacklogs removedBacklogs;
    private final DocumentConfigMaps configMaps;
    private final PolicyReporter reporter;
    private final SuspendedCaches suspended;
    private final PolicySettings settings;
    private final Clock clock;

    DocumentWriter(
            PolicyWatch watch,
            KubernetesClient client,
            RedisDocuments redis,
            PolicyReporter reporter,
            SuspendedCaches suspended,
            PolicySettings settings,
            Clock clock) {
        this.watch = watch;
        this.endpoints = new ClusterEndpoints(watch, client);
        this.pods = new ReadyPods(watch, client);
        this.bindings = new Bindings(watch);
        this.configMaps = new DocumentConfigMaps(watch);
        this.previousLocations = new PreviousLocations(watch, endpoints, redis, reporter, settings, clock);
        this.removedBacklogs = new RemovedBacklogs(watch, client, redis, reporter, clock);
        this.reporter = reporter;
        this.suspended = suspended;
        this.settings = settings;
        this.clock = clock;
    }

    /** Publishes the document that {@code resolution} has. */
    PublishResult publish(WorkloadInputs inputs, Resolution resolution, PublishedState state) {
        long started = System.nanoTime();
        Map<ClusterId, String> stillSuspended = new TreeMap<>();
        PolicyDocument content = previousLocations.addTo(
                suspended.emptyOnChange(state.document(), resolution.document().orElseThrow(), stillSuspended),
                inputs,
                state);
        Set<ClusterId> named = PublishedDocuments.clusters(content);
        Map<ClusterId, SortedSet<String>> permissions = KeyPermissions.of(content);
        // One that has appeared since then may be in the document without a right to it.
        ClusterEndpoints.Known accessible =
                endpoints.find(inputs.workload().namespace(), permissions.keySet(), inputs.clusters()::containsKey);
        // The Redis of a previous location has the workload's user, but not its document.
        ClusterEndpoints.Known known = accessible.onlyReaching(named);
        Map<ClusterId, String> problems = new TreeMap<>(known.problems());

        PolicyDocument document = number(content, state, known, problems);
        String json = Generations.json(document);

        watch.declaredCaches().publishing(watch.keyOwnership().ownedPart(document));
        List<Policy> owners = resolution.owners(inputs.policies());
        state.users().revokePreviousLocations(state.document(), document);
        Bindings.Prepared binding =
                bindings.prepare(document, known, owners, state.users(), state.signer(), permissions);
        accessible.endpoints().forEach((id, endpoint) -> {
            if (binding.rotated().contains(id)) {
                state.documents()
                        .addPassword(
                                id,
                                endpoint,
                                endpoints.servers(id, endpoint),
                                binding.users().get(id));
            }
        });
        // Nobody may hear of a key before every node lets it in: not from Redis, nor from a mounted ConfigMap.
        state.documents().allow(accessible.endpoints(), binding.users(), problems);
        // After the nodes accept its passwords, but before the ConfigMap: a pod that starts between the two would
        // have a document and no way to Redis until its kubelet refreshes the volumes.
        bindings.write(binding);
        boolean changed = configMaps.apply(document, owners);
        Set<ClusterId> sources = replacedSources(named, inputs);
        if (document.generation() != state.generation() && !Collections.disjoint(sources, state.clusters())) {
            // A source accepts no writes after the promotion, so its instances cannot get the document from Redis.
            state.volumeRefresh().request();
        }
        if (state.document() == null
                || !PublishedDocuments.clusters(state.document()).containsAll(named)) {
            // Only their volumes can give instances the first document, or the credentials for a new Redis.
            state.volumeRefresh().request();
        }
        Optional<Duration> nextRefresh = state.volumeRefresh().advance(inputs.workload(), pods, clock.instant());
        state.documents().write(known.endpoints(), document, state.signer().sign(json), problems);
        state.documents().invalidate(known.doubtful());
        Set<ClusterId> left = new TreeSet<>(state.clusters());
        left.removeAll(named);
        left.removeAll(sources);
        Map<ClusterId, String> unremoved = remove(inputs.workload(), left, state);
        state.users().release(state.document(), document, document.generation(), inputs);
        state.unchanged().published(resolution.decisions().keySet(), state.document(), document);
        removedBacklogs.report(state.document(), document);
        state.set(document, json, named, unremoved.keySet());
        state.proven().addAll(known.endpoints().keySet());
        state.unproven().removeAll(inputs.clusters().keySet());
        if (changed) {
            reporter.published(
                    document,
                    owners,
                    inputs.published(),
                    named,
                    problems,
                    Duration.ofNanos(System.nanoTime() - started));
        }
        Duration verify = again(known.endpoints(), problems, state);
        Duration again = nextRefresh.filter(wait -> wait.compareTo(verify) < 0).orElse(verify);
        stillSuspended.forEach(problems::putIfAbsent);
        return new PublishResult(
                inputs.workload(),
                resolution.decisions(),
                Optional.of(document),
                problems,
                Optional.of(
                        stillSuspended.isEmpty() || again.compareTo(CachePurge.RETRY) < 0 ? again : CachePurge.RETRY));
    }

    /** Returns the ExternalRedis resources whose promoted copies are among the clusters. */
    private static Set<ClusterId> replacedSources(Set<ClusterId> clusters, WorkloadInputs inputs) {
        return clusters.stream()
                .flatMap(cluster -> Stream.ofNullable(inputs.clusters().get(cluster)))
                .flatMap(cluster -> Stream.ofNullable(cluster.source()))
                .filter(ClusterFacts.Source::promoted)
                .map(ClusterFacts.Source::id)
                .collect(Collectors.toSet());
    }

    private PolicyDocument number(
            PolicyDocument content,
            PublishedState state,
            ClusterEndpoints.Known known,
            Map<ClusterId, String> problems) {
        for (ClusterId id : known.endpoints().keySet()) {
            watch.cluster(id).flatMap(ClusterObject::recoveredAt).ifPresent(at -> state.documents()
                    .recovered(id, at));
        }
        List<Published> candidates = new ArrayList<>(
                state.documents().refresh(known.endpoints(), problems).values());
        state.published().ifPresent(candidates::add);
        configMaps.published(content.workload()).ifPresent(candidates::add);
        return Generations.number(content, candidates, clock.instant());
    }

    /** The ConfigMap goes last: as long as it is there, a restarted operator knows what is left to remove. */
    PublishResult withdraw(WorkloadInputs inputs, Resolution resolution, PublishedState state) {
        Workload workload = inputs.workload();
        state.users().revokePreviousLocations(state.document(), null);
        Map<ClusterId, String> problems = state.isInNoRedis() ? Map.of() : empty(state);
        state.users().release(state.document(), null, state.generation(), inputs);
        bindings.withdraw(workload, state.users(), state.signer());
        if (problems.isEmpty()) {
            configMaps.withdraw(workload, state.published(), clock.instant());
            state.clear();
        }
        Optional<Duration> again = problems.isEmpty() ? Optional.empty() : Optional.of(settings.retryMax());
        return new PublishResult(workload, resolution.decisions(), Optional.empty(), problems, again);
    }

    /**
     * Replaces the document in Redis by one without any policy. Its instances ignore a key or a file that is gone, since
     * that may be an accident. It names the clusters on which they are to hear of the next policy.
     */
    private Map<ClusterId, String> empty(PublishedState state) {
        Workload workload = state.document().workload();
        // The previous document may come from a ConfigMap, so none of its text is copied.
        Map<String, ClusterEntry> clusters = new TreeMap<>();
        PublishedDocuments.clusters(state.document()).stream()
                .filter(id -> endpoints.mayWithdraw(workload, id, state))
                .forEach(id -> watch.cluster(id)
                        .ifPresent(cluster ->
                                clusters.put(id.text(), cluster.facts().entry())));
        PolicyDocument content = PolicyDocument.of(workload, clusters, Map.of(), Map.of(), Map.of());
        ClusterEndpoints.Known known = endpoints.findForWithdrawal(workload, state.clusters(), state);
        Map<ClusterId, String> problems = new TreeMap<>(known.problems());
        PolicyDocument document = number(content, state, known, problems);
        String json = Generations.json(document);
        state.documents()
                .writeFor(FAREWELL, known.endpoints(), document, state.signer().sign(json), problems);
        removedBacklogs.report(state.document(), document);
        state.set(document, json, problems.keySet(), Set.of());
        return problems;
    }

    private Map<ClusterId, String> remove(Workload workload, Set<ClusterId> clusters, PublishedState state) {
        ClusterEndpoints.Known known = endpoints.findForWithdrawal(workload, clusters, state);
        Map<ClusterId, String> problems = new TreeMap<>(known.problems());
        known.endpoints().forEach((cluster, endpoint) -> state.documents().remove(cluster, endpoint, problems));
        return problems;
    }

    private Duration again(
            Map<ClusterId, ClusterEndpoint> reachable, Map<ClusterId, String> problems, PublishedState state) {
        Duration verify = settings.verifyEvery();
        Optional<Duration> pause = state.documents().pause(reachable, problems.keySet());
        return pause.filter(wait -> wait.compareTo(verify) < 0).orElse(verify);
    }
}
