package io.redtier.operator.policy.rules;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.redtier.operator.policy.routes.Attachment;
import io.redtier.operator.policy.rules.Acceptance.Reason;
import io.redtier.runtime.document.Workload;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A policy of either kind as the rules see it. Immutable.
 *
 * @param id which policy
 * @param uid identity of the object, for owner references
 * @param generation of its spec
 * @param created when; decides who of two yields
 * @param deleted whether it is being deleted and counts no more
 * @param targets the workloads that it is attached to, without repetition
 * @param selectors labels of the pods of those targets that are of a kind which is not watched itself
 * @param topKeys whether its status may name whom its limits reject
 * @param keyPrefix of its caches, locks and queues; null for a RateLimitPolicy
 * @param uses every place that names a RedisCluster
 * @param part what it contributes; empty if there are {@code errors}
 * @param refusal why it is not read; {@link Reason#ACCEPTED} if there are no {@code errors}
 * @param errors what is wrong with it for itself, each with field, value and remedy
 * @param doubts values that were taken earlier and are hardly meant, each with field and remedy
 * @param suspended whether its limits let all through for now, or its caches ask the loader at every read
 * @param emptyRequest whose caches a person wants to be empty
 * @param attachment its routes; if it has any, {@code targets} includes the rate limit service of its namespace
 * @param quotaRequest the value of the annotation of {@link QuotaRequest}, or an empty string
 */
public record Policy(
        PolicyId id,
        String uid,
        long generation,
        Instant created,
        boolean deleted,
        List<Workload> targets,
        Map<Workload, LabelSelector> selectors,
        boolean topKeys,
        String keyPrefix,
        List<ClusterUse> uses,
        PolicyPart part,
        Reason refusal,
        List<String> errors,
        List<String> doubts,
        boolean suspended,
        EmptyRequest emptyRequest,
        Attachment attachment,
        String quotaRequest) {

    /** Oldest first, then by name: the earlier one of two that collide wins. */
    public static final Comparator<Policy> BY_AGE =
            Comparator.comparing(Policy::created).thenComparing(Policy::id);

    public Policy {
        targets = List.copyOf(targets);
        selectors = Map.copyOf(selectors);
        uses = List.copyOf(uses);
        errors = List.copyOf(errors);
        doubts = List.copyOf(doubts);
    }

    /** Creates a policy that targets no routes. */
    public Policy(
            PolicyId id,
            String uid,
            long generation,
            Instant created,
            boolean deleted,
            List<Workload> targets,
            Map<Workload, LabelSelector> selectors,
            boolean topKeys,
            String keyPrefix,
            List<ClusterUse> uses,
            PolicyPart part,
            Reason refusal,
            List<String> errors,
            List<String> doubts,
            boolean suspended,
            EmptyRequest emptyRequest) {
        this(
                id,
                uid,
                generation,
                created,
                deleted,
                targets,
                selectors,
                topKeys,
                keyPrefix,
                uses,
                part,
                refusal,
                errors,
                doubts,
                suspended,
                emptyRequest,
                Attachment.NONE,
                "");
    }

    /** The RedisClusters that it names, sorted. */
    public Set<ClusterId> clusters() {
        return uses.stream().map(ClusterUse::cluster).collect(Collectors.toCollection(TreeSet::new));
    }

    /** The keys that it wants; one without a prefix, or with one that is wrong for itself, wants none. */
    List<KeyClaim> keyClaims() {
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
            CACHE,
            /** A cache whose changes are written later. */
            WRITE_BEHIND,
            LOCK,
            QUEUE,
            LIMIT
        }
    }
}
