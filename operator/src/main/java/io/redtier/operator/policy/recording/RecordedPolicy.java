package io.redtier.operator.policy.recording;

import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyKind;
import io.redtier.compiler.rules.PolicyPart;
import io.redtier.compiler.rules.Resolution.InForce;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.GatewayEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.protocol.Sha256;
import io.redtier.runtime.recording.format.RecordingRequest;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The caches or limits of a policy that are in effect. A rejected policy may name a Redis or keys that are not its own. Pure.
 *
 * @param targets the workloads that have some of them
 */
record RecordedPolicy(Policy policy, PolicyPart part, List<PublishResult> targets) {
    /** For all instances together: about 5 MB in Redis. */
    private static final int EVENTS = 100_000;

    static RecordedPolicy of(Policy policy, Collection<PublishResult> results) {
        List<PublishResult> targets = results.stream()
                .filter(target -> target.document().isPresent()
                        && Optional.ofNullable(target.decisions().get(policy.id()))
                                .filter(decision -> decision.inForce() != InForce.NOTHING)
                                .isPresent())
                .toList();
        Map<String, CacheEntry> caches = new HashMap<>();
        Map<String, LimitEntry> limits = new HashMap<>();
        for (PublishResult target : targets) {
            PolicyPart part = PolicyPart.of(policy.id(), target.document().orElseThrow());
            caches.putAll(part.caches());
            part.limits().forEach((name, limit) -> limits.put(GatewayEntry.plainLimit(name), limit));
        }
        return new RecordedPolicy(policy, new PolicyPart(caches, Map.of(), Map.of(), limits), targets);
    }

    /** Returns the key that receives the uploads. The policy must have an entry. */
    String key() {
        return hasLimits()
                ? RecordingRequest.keyOfLimits(policy.id().source())
                : RecordingRequest.keyOfCaches(
                        part.caches().values().iterator().next().keyPrefix());
    }

    boolean hasLimits() {
        return policy.id().kind() == PolicyKind.RATE_LIMIT;
    }

    List<InstanceReport> reports() {
        return targets.stream()
                .flatMap(target -> target.instances().reports().stream())
                .toList();
    }

    /** The salt is derived, so that it is the same for all workloads and after a restart of the operator. */
    RecordingRequest request(Instant start, Instant end) {
        return new RecordingRequest(
                hasLimits(),
                policy.id().source(),
                start.toEpochMilli(),
                end.toEpochMilli(),
                EVENTS / Math.max(1, reports().size()),
                Sha256.hex(policy.metadata().uid() + " " + start, 16));
    }
}
