package io.redtier.operator.policy.status;

import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyKind;
import io.redtier.compiler.rules.PublishedNames;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.PolicyConditions.Enforced;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.operator.policy.model.ClusterConnection;
import io.redtier.operator.policy.model.PublishResult;
import java.util.Collection;
import java.util.Optional;

/** Builds the status of a CachePolicy with only a key prefix, whose clients send no reports. Pure. */
public final class PrefixOnlyStatus {

    private PrefixOnlyStatus() {}

    /** Returns whether the published version of a policy is prefix-only. After a rejected edit, the spec may differ. */
    static boolean appliesTo(Policy policy, Collection<PublishResult> results) {
        return policy.id().kind() == PolicyKind.CACHE
                && !results.isEmpty()
                && results.stream().allMatch(result -> result.document()
                        .filter(document ->
                                document.prefixes().containsKey(policy.id().source()))
                        .isPresent());
    }

    /** Returns the condition for results without problems, which means that every primary has accepted the user. */
    static StatusCondition enforced(Policy policy, Collection<PublishResult> results) {
        return Enforced.CREDENTIALS_READY.with("the credentials for the key prefix \""
                + policy.options().keyPrefix() + "\" are in "
                + results.stream()
                        .map(result -> "Secret " + PublishedNames.bindingSecret(result.workload()))
                        .collect(Listing.names()));
    }

    /** Returns a warning if the Redis of a prefix-only policy cannot restrict workloads to their prefixes. */
    public static Optional<String> warning(Policy policy, ClusterConnection redis) {
        // Whether an ExternalRedis has users is unknown until the operator has reached it.
        return policy.part().prefixes().isEmpty()
                        || redis.passwordSecret() != null
                        || redis.primaries().isEmpty()
                ? Optional.empty()
                : Optional.of("spec.keyPrefix: " + redis.id().described()
                        + " has no user per workload, so clients can access all keys; change its spec.auth, or use"
                        + " another Redis");
    }
}
