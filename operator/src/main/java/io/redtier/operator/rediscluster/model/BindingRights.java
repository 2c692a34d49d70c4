package io.redtier.operator.rediscluster.model;

import static io.redtier.operator.status.StatusCondition.isFalse;
import static io.redtier.operator.status.StatusCondition.isTrue;

import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.crds.rediscluster.BindingUser;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.acl.ClientUser;
import io.redtier.operator.status.Conditions;
import io.redtier.operator.status.StatusCondition;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Chooses the user in the binding Secret of a RedisCluster. Where the spec does not say, a new one has the user for
 * apps, and all others stay as they are: who uses that Secret may need every right. The Secret, and else the condition,
 * remembers which it is. Pure.
 */
public final class BindingRights {

    public static final String TYPE = "BindingRestricted";
    /** Also the reason of an Event. */
    public static final String UNRESTRICTED = "BindingUnrestricted";

    private static final String ADMINISTRATOR = "Administrator";

    private BindingRights() {}

    /**
     * Whether it is the user for apps.
     *
     * @param bound the user in the binding Secret now, empty text for none; empty while there is no Secret
     */
    public static boolean isClient(RedisCluster cluster, Optional<String> bound) {
        List<Condition> before = Optional.ofNullable(cluster.getStatus())
                .map(RedisClusterStatus::getConditions)
                .orElse(List.of());
        return Optional.ofNullable(cluster.getSpec().getAuth().getBindingUser())
                .map(BindingUser.Client::equals)
                .or(() -> bound.map(user -> !user.equals(Passwords.DEFAULT_USER)))
                .orElseGet(() -> Conditions.find(before, TYPE)
                        .map(condition -> !Set.of(UNRESTRICTED, ADMINISTRATOR).contains(condition.getReason()))
                        .orElse(before.isEmpty()));
    }

    /** @param bound see {@link #isClient} */
    public static StatusCondition condition(RedisCluster cluster, Optional<String> bound) {
        String secret = "the Secret " + ClusterNames.bindingSecret(cluster);
        if (isClient(cluster, bound)) {
            return bound.filter(ClientUser.NAME::equals).isPresent()
                    ? isTrue(TYPE, "Client", secret + " holds an application user that cannot reconfigure the server")
                    : isFalse(
                            TYPE,
                            "NotApplied",
                            secret + " does not hold the application user yet; if this persists, "
                                    + "see the condition ConfigurationApplied");
        }
        return cluster.getSpec().getAuth().getBindingUser() != null
                ? isFalse(
                        TYPE,
                        ADMINISTRATOR,
                        secret + " holds the default user with full permissions, as the spec requests")
                : isFalse(
                        TYPE,
                        UNRESTRICTED,
                        secret + " holds the default user with full permissions. Set spec.auth.bindingUser to "
                                + "Client if only apps use it, or else to Administrator");
    }
}
