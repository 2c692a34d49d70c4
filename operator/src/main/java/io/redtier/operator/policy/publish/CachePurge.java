package io.redtier.operator.policy.publish;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.redtier.compiler.requests.PurgeRequest;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyPart;
import io.redtier.compiler.rules.Resolution.InForce;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.PolicyConditions.CachesNotEmptied;
import io.redtier.crds.conditions.Reason;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.policy.EmptiedStatus;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.operator.policy.model.ClusterEndpoint;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.operator.policy.redis.RedisDocuments;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.operator.status.Brief;
import io.redtier.runtime.contract.TagNames;
import io.redtier.runtime.document.CacheEntry;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Empties caches when a person asks for it, in the library's way: values of an earlier generation count as absent, in
 * every process that uses the cache. Only what is in force is touched: a refused policy may name keys of others.
 * Thread-safe.
 */
@ApplicationScoped
public class CachePurge {

    public static final Duration RETRY = Duration.ofSeconds(5);

    /** Of values from before a suspension, of which the document does not say how long they live. */
    private static final Duration LONGEST_TTL = Duration.ofDays(30);

    private final ClusterEndpoints endpoints;
    private final RedisDocuments redis;
    private final Clock clock;

    public CachePurge(PolicyWatch watch, KubernetesClient client, RedisDocuments redis, Clock clock) {
        this.endpoints = new ClusterEndpoints(watch, client);
        this.redis = redis;
        this.clock = clock;
    }

    /**
     * What came of the request that a policy has.
     *
     * @param emptied for the status: what was done last; null if there was never anything
     * @param isNew whether that was now
     * @param trouble what keeps it from being done
     * @param again when to try again
     */
    public record Outcome(
            EmptiedStatus emptied, boolean isNew, Optional<StatusCondition> trouble, Optional<Duration> again) {}

    /** Does what the annotation asks for, unless the status says that it was done. */
    public Outcome emptyIfRequested(Policy policy, Collection<PublishResult> targets, PolicyStatus before) {
        EmptiedStatus last = before == null ? null : before.getEmptied();
        PurgeRequest request = policy.options().emptyRequest();
        if (request.equals(PurgeRequest.NONE) || last != null && request.value().equals(last.getRequest())) {
            return new Outcome(last, false, Optional.empty(), Optional.empty());
        }
        Map<String, CacheEntry> caches = inForce(policy, targets);
        if (caches.isEmpty()) {
            return trouble(
                    last,
                    CachesNotEmptied.NOT_ACCEPTED,
                    "no cache of this policy is in effect; see the Accepted condition");
        }
        if (!request.tags().isEmpty()) {
            return invalidateTags(policy.id().namespace(), request, caches, last);
        }
        Optional<Set<String>> named = request.of(caches.keySet());
        if (named.isEmpty()) {
            String first = caches.keySet().iterator().next();
            return trouble(
                    last,
                    CachesNotEmptied.UNKNOWN_CACHE,
                    "the annotation " + PurgeRequest.ANNOTATION
                            + " names no cache of this policy. Set it to a timestamp to purge all caches, or"
                            + " purge one with: "
                            + PurgeRequest.ANNOTATION + "=" + first + "/$(date +%s)");
        }
        caches.keySet().retainAll(named.get());
        return outcome(request, caches, empty(policy.id().namespace(), caches), last);
    }

    private Outcome invalidateTags(
            String namespace, PurgeRequest request, Map<String, CacheEntry> caches, EmptiedStatus last) {
        Optional<String> invalid = request.tags().stream()
                .flatMap(tag -> TagNames.problem(tag).stream())
                .findFirst();
        if (invalid.isPresent()) {
            return trouble(
                    last,
                    CachesNotEmptied.INVALID_TAG,
                    "the annotation " + PurgeRequest.ANNOTATION + " is invalid: " + invalid.get());
        }
        caches.values().removeIf(cache -> !cache.hasTags());
        if (caches.isEmpty()) {
            return trouble(
                    last,
                    CachesNotEmptied.TAGS_NOT_ENABLED,
                    "the annotation " + PurgeRequest.ANNOTATION
                            + " names tags, but no cache of this policy enables tags; purge whole caches instead");
        }
        long[] hashes = TagNames.hashes(request.tags());
        return outcome(
                request,
                caches,
                inEach(namespace, caches, (endpoint, name) -> {
                    SortedMap<String, CacheEntry> sharing = sharingLog(caches, name);
                    if (sharing.firstKey().equals(name)) {
                        redis.invalidateTags(endpoint, sharing, hashes);
                    }
                }),
                last);
    }

    /** {@return the caches that share the tag log of a cache} */
    private static SortedMap<String, CacheEntry> sharingLog(Map<String, CacheEntry> caches, String name) {
        CacheEntry own = caches.get(name);
        SortedMap<String, CacheEntry> sharing = new TreeMap<>(caches);
        sharing.values()
                .removeIf(cache -> !cache.cluster().equals(own.cluster())
                        || !cache.keyPrefix().equals(own.keyPrefix()));
        return sharing;
    }

    private Outcome outcome(
            PurgeRequest request, Map<String, CacheEntry> caches, Map<String, String> problems, EmptiedStatus last) {
        if (!problems.isEmpty()) {
            Outcome failed = trouble(
                    last,
                    CachesNotEmptied.CLUSTER_NOT_READY,
                    problems.entrySet().stream()
                                    .map(problem -> problem.getKey() + ": " + problem.getValue())
                                    .collect(Listing.clauses())
                            + ". The operator retries automatically");
            return new Outcome(last, false, failed.trouble(), Optional.of(RETRY));
        }
        EmptiedStatus emptied = new EmptiedStatus();
        emptied.setRequest(request.value());
        emptied.setTime(clock.instant().truncatedTo(ChronoUnit.SECONDS).toString());
        emptied.setCaches(List.copyOf(caches.keySet()));
        return new Outcome(emptied, true, Optional.empty(), Optional.empty());
    }

    private static Outcome trouble(EmptiedStatus last, Reason reason, String message) {
        return new Outcome(last, false, Optional.of(reason.with(message)), Optional.empty());
    }

    /** {@return the caches of a policy that some workload has now, by name} */
    static Map<String, CacheEntry> inForce(Policy policy, Collection<PublishResult> targets) {
        Map<String, CacheEntry> caches = new TreeMap<>();
        byWorkload(policy, targets).forEach(caches::putAll);
        return caches;
    }

    /** Returns the caches in effect for each workload. They differ while a workload keeps an earlier version of the policy. */
    static Stream<Map<String, CacheEntry>> byWorkload(Policy policy, Collection<PublishResult> targets) {
        return targets.stream()
                .filter(target -> Optional.ofNullable(target.decisions().get(policy.id()))
                        .filter(decision -> decision.inForce() != InForce.NOTHING)
                        .isPresent())
                .flatMap(target -> target.document().stream())
                .map(document -> PolicyPart.of(policy.id(), document).caches());
    }

    /** {@return why some are not empty, by cache} */
    Map<String, String> empty(String namespace, Map<String, CacheEntry> caches) {
        return inEach(namespace, caches, (endpoint, name) -> {
            CacheEntry cache = caches.get(name);
            redis.startGeneration(endpoint, cache.keyPrefix(), name, cache.suspended() ? LONGEST_TTL : cache.ttl());
        });
    }

    /** {@return why the action failed, by cache} */
    private Map<String, String> inEach(
            String namespace, Map<String, CacheEntry> caches, BiConsumer<ClusterEndpoint, String> action) {
        Set<ClusterId> clusters = caches.values().stream()
                .map(cache -> ClusterId.parse(cache.cluster()))
                .collect(Collectors.toSet());
        ClusterEndpoints.Known known = endpoints.find(namespace, clusters);
        Map<String, String> problems = new TreeMap<>();
        caches.forEach((name, cache) -> {
            ClusterId cluster = ClusterId.parse(cache.cluster());
            ClusterEndpoint endpoint = known.endpoints().get(cluster);
            if (endpoint == null) {
                problems.put(name, cluster.described() + ": " + known.problems().get(cluster));
                return;
            }
            try {
                action.accept(endpoint, name);
            } catch (JedisException e) {
                problems.put(name, cluster.described() + ": " + Brief.quote(e.getMessage()));
            }
        });
        return problems;
    }
}
