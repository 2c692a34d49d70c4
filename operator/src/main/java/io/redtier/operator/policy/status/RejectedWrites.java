package io.redtier.operator.policy.status;

import io.redtier.compiler.rules.ClusterId;
import io.redtier.crds.conditions.Listing;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LimitEntry.OnRedisFailure;
import java.util.Collection;
import java.util.Map;
import java.util.regex.Pattern;

/** Says what happens to the limits of a policy while their Redis rejects writes. Pure. */
final class RejectedWrites {

    /** The reason of the RedisCluster's condition Ready, or a reply to the operator's own write. */
    private static final Pattern REJECTION = Pattern.compile("\\b(WritesRejected|OOM|MISCONF|NOREPLICAS)\\b");

    private static final Pattern FULL = Pattern.compile("\\bOOM\\b|that need memory");

    private RejectedWrites() {}

    /** Returns the beginning of the message of the condition Enforced; empty if no limit is affected. */
    static String consequence(Collection<LimitEntry> limits, Map<ClusterId, String> problems) {
        String effects = limits.stream()
                .filter(limit -> REJECTION
                        .matcher(problems.getOrDefault(ClusterId.parse(limit.cluster()), ""))
                        .find())
                .map(LimitEntry::onRedisFailure)
                .distinct()
                .sorted()
                .map(RejectedWrites::effect)
                .collect(Listing.names());
        boolean onlyFull =
                problems.values().stream().filter(REJECTION.asPredicate()).allMatch(FULL.asPredicate());
        String when = onlyFull
                ? "once Redis rejects their writes too, at 105% of maxmemory at the latest"
                : "while Redis rejects writes";
        return effects.isEmpty() ? "" : "the limits do not apply " + when + " (" + effects + "); ";
    }

    private static String effect(OnRedisFailure mode) {
        return "onRedisFailure " + mode
                + switch (mode) {
                    case Allow -> " passes all requests";
                    case Deny -> " rejects all requests";
                    case LocalShare -> " counts in each instance";
                };
    }
}
