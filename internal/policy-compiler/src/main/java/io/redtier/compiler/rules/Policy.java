package io.redtier.compiler.rules;

import io.redtier.compiler.requests.PurgeRequest;
import io.redtier.compiler.requests.QueueRequest;
import io.redtier.compiler.requests.QuotaRequest;
import io.redtier.compiler.requests.RecordRequest;
import io.redtier.compiler.routes.Attachment;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.Reason;
import io.redtier.crds.conditions.StatusCondition;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A policy of either kind as the rules see it. Immutable.
 *
 * @param id which policy
 * @param uses every place that names a RedisCluster
 * @param part what it contributes; empty if {@code validation} has errors
 * @param attachment its routes; if it has any, {@code targets} includes the rate limit service of its namespace
 */
public record Policy(
        PolicyId id,
        Metadata metadata,
        Targets targets,
        Attachment attachment,
        List<ClusterUse> uses,
        PolicyPart part,
        Validation validation,
        Options options) {

    /** Oldest first, then by name: the earlier one of two that collide wins. */
    public static final Comparator<Policy> BY_AGE =
            Comparator.comparing((Policy policy) -> policy.metadata().created()).thenComparing(Policy::id);

    public Policy {
        uses = List.copyOf(uses);
    }

    /** The RedisClusters that it names, sorted. */
    public Set<ClusterId> clusters() {
        return uses.stream().map(ClusterUse::cluster).collect(Collectors.toCollection(TreeSet::new));
    }

    /** The keys that it wants; one without a prefix, or with one that is wrong for itself, wants none. */
    List<KeyClaim> keyClaims() {
        String keyPrefix = options.keyPrefix();
        return keyPrefix == null || KeyPrefixes.check(keyPrefix).isPresent()
                ? List.of()
                : uses.stream()
                        .filter(use -> use.purpose() != ClusterUse.Purpose.DEFAULT)
                        .map(use -> new KeyClaim(id.source(), use.cluster(), keyPrefix))
                        .distinct()
                        .toList();
    }

    /** Whether it wins against {@code other} where the two collide. */
    public boolean isOlderThan(Policy other) {
        return BY_AGE.compare(this, other) < 0;
    }

    /**
     * The metadata of a policy's Kubernetes object.
     *
     * @param uid identity of the object, for owner references
     * @param generation of its spec
     * @param created when; decides who of two yields
     * @param deleted whether it is being deleted and counts no more
     */
    public record Metadata(String uid, long generation, Instant created, boolean deleted) {}

    /**
     * The result of validating a policy in isolation.
     *
     * @param refusal why it is not read; the reason of acceptance if there are no {@code errors}
     * @param errors what is wrong with it for itself, each with field, value and remedy
     * @param doubts values that were taken earlier and are hardly meant, each with field and remedy
     */
    public record Validation(Reason refusal, List<String> errors, List<String> doubts) {

        public Validation {
            errors = List.copyOf(errors);
            doubts = List.copyOf(doubts);
        }

        /** Returns the condition {@code Accepted} of a policy that has errors. */
        public StatusCondition condition() {
            return refusal.with(Listing.clauses(errors));
        }
    }

    /**
     * The fields and annotations that apply to a policy as a whole.
     *
     * @param topKeys whether its status may name whom its limits reject
     * @param keyPrefix of its caches, locks and queues; null for a RateLimitPolicy
     * @param suspended whether its limits let all through for now, or its caches ask the loader at every read
     * @param emptyRequest whose caches a person wants to be empty
     * @param request the annotation of a RateLimitPolicy's {@link QuotaRequest} or a CachePolicy's {@link QueueRequest}, or an
     *     empty string
     * @param recording the annotation of a {@link RecordRequest}, or an empty string
     */
    public record Options(
            boolean topKeys,
            String keyPrefix,
            boolean suspended,
            PurgeRequest emptyRequest,
            String request,
            String recording) {}

    /**
     * One place in a policy that names a RedisCluster.
     *
     * @param field where, such as {@code spec.locks.payment}
     * @param cluster which
     * @param purpose what for
     */
    public record ClusterUse(String field, ClusterId cluster, Purpose purpose) {

        /** What a cluster is used for. */
        public enum Purpose {
            /** The policy's own {@code clusterRef}, for whatever names no other. */
            DEFAULT,
            /** The keys of a CachePolicy that has no caches, locks or queues. */
            PREFIX,
            CACHE,
            /** A cache whose changes are written later. */
            WRITE_BEHIND,
            /** Any other cache with {@code onlyCopy}. */
            ONLY_COPY,
            LOCK,
            QUEUE,
            LIMIT
        }
    }
}
