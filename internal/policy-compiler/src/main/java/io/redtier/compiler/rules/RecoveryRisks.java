package io.redtier.compiler.rules;

import io.redtier.compiler.rules.Policy.ClusterUse;
import java.util.List;
import java.util.Optional;

/** Warns of entries whose data cannot be reloaded, on a RedisCluster that may give up data to restore writes. Pure. */
final class RecoveryRisks {

    private RecoveryRisks() {}

    /** Returns one warning per entry of an accepted policy. */
    static List<String> warnings(Policy policy, WorkloadInputs inputs) {
        return policy.uses().stream()
                .filter(use -> inputs.clusters().get(use.cluster()).server().autoRecovery())
                .flatMap(use -> risk(use, policy.part()).stream()
                        .map(risk -> use.field() + ": " + use.cluster().described()
                                + " may recover automatically with older or no data, which can " + risk
                                + "; disable its spec.autoRecovery, or change the clusterRef"))
                .toList();
    }

    private static Optional<String> risk(ClusterUse use, PolicyPart part) {
        return switch (use.purpose()) {
            case LOCK -> Optional.of("give the lock to two holders");
            case QUEUE -> Optional.of("lose or repeat jobs");
            case WRITE_BEHIND -> Optional.of("lose changes or write outdated ones");
            case CACHE, ONLY_COPY ->
                Optional.ofNullable(part.caches().get(name(use)))
                        .filter(cache -> cache.holdsOnlyCopy())
                        .map(cache -> "lose values or bring back deleted ones");
            case LIMIT ->
                Optional.ofNullable(part.limits().get(name(use)))
                        .filter(ServerRequirements::isQuota)
                        .map(limit -> "lose the usage of the quota");
            case DEFAULT, PREFIX -> Optional.empty();
        };
    }

    private static String name(ClusterUse use) {
        return use.field().split("\\.", 3)[2];
    }
}
