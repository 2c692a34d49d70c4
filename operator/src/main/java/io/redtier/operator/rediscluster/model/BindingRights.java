package io.redtier.operator.rediscluster.model;

import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.crds.conditions.FeatureConditions.BindingRestricted;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.BindingUser;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.acl.ClientUser;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the user in the binding Secret of a RedisCluster. Where the spec does not say, a new one has the user for
 * apps, and all others stay as they are: who uses that Secret may need every right. The Secret, and else the condition,
 * remembers which it is. Pure.
 */
public final class BindingRights {

    /**
     * Whether it is the user for apps.
     *
     * @param bound the user in the binding Secret now, empty text for none; empty while there is no Secret
     */
    private BindingRights() {}

    public static boolean isClient(RedisCluster cluster, Optional<String> bound) {
        List<Condition> before = ClusterSpec.conditions(cluster);
        return Optional.ofNullable(cluster.getSpec().getAuth().getBindingUser())
                .map(BindingUser.Client::equals)
                .or(() -> bound.map(user -> !user.equals(Passwords.administrator(cluster))))
                .orElseGet(() -> BindingRestricted.TYPE
                        .findIn(before)
                        .map(condition -> !BindingRestricted.BINDING_UNRESTRICTED.matches(condition)
                                && !BindingRestricted.ADMINISTRATOR.matches(condition))
                        .orElse(before.isEmpty()));
    }

    /** @param bound see {@link #isClient} */
    public static StatusCondition condition(RedisCluster cluster, Optional<String> bound) {
        String secret = "the Secret " + ClusterNames.bindingSecret(cluster);
        if (isClient(cluster, bound)) {
            return bound.filter(ClientUser.NAME::equals).isPresent()
                    ? BindingRestricted.CLIENT.with(
                            secret + " holds an application user that cannot reconfigure the server")
                    : BindingRestricted.NOT_APPLIED.with(
                            secret + " does not hold the application user yet; if this persists, "
                                    + "see the condition ConfigurationApplied");
        }
        return cluster.getSpec().getAuth().getBindingUser() != null
                ? BindingRestricted.ADMINISTRATOR.with(secret + " holds the " + Passwords.administrator(cluster)
                        + " user with full permissions, as the spec requests")
                : BindingRestricted.BINDING_UNRESTRICTED.with(
                        secret + " holds the default user with full permissions. Set spec.auth.bindingUser to "
                                + "Client if only apps use it, or else to Administrator");
    }
}
