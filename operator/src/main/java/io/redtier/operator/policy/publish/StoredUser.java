package io.redtier.operator.policy.publish;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.operator.acl.AclUser;
import io.redtier.operator.acl.PrefixGrants;
import io.redtier.operator.acl.UserSecret;
import io.redtier.operator.acl.WorkloadUser;
import io.redtier.operator.policy.model.ClusterObject;
import io.redtier.operator.policy.model.PublishedObjects;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.runtime.document.Workload;
import java.time.Instant;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Reads and writes the Secret of a workload's user on one Redis. A key prefix is in the Secret from before its grant until all
 * Redis nodes have confirmed its revocation. Writes need the workload's lock.
 */
record StoredUser(PolicyWatch watch, Workload workload, ClusterId cluster) {

    private static final int HTTP_UNPROCESSABLE = 422;

    private Optional<Secret> stored() {
        return Optional.ofNullable(watch.secrets().get(cluster.namespace(), UserSecret.name(cluster.name(), workload)));
    }

    /** Returns the Secret, unless the user was removed. */
    Optional<Secret> secret() {
        return stored().filter(secret -> !UserSecret.isRemoved(secret));
    }

    Optional<AclUser> user() {
        return secret().flatMap(UserSecret::read);
    }

    PrefixGrants grants() {
        return stored().map(UserSecret::grants).orElse(PrefixGrants.NONE);
    }

    /** Writes the Secret with the deadlines of {@code grants}, unless it is up to date. */
    void write(Secret desired, PrefixGrants grants) {
        PrefixGrants before = grants();
        if (!grants.fits() && !before.accessible().containsAll(grants.permitted())) {
            throw new KubernetesClientException(new StatusBuilder()
                    .withCode(HTTP_UNPROCESSABLE)
                    .withMessage("the workload has too many current and previous key prefixes on " + cluster.described()
                            + "; use fewer policies, or wait until the previous prefixes are revoked")
                    .build());
        }
        if (!watch.userGrants().hasRoom(cluster.namespace())
                && !before.accessible().containsAll(grants.permitted())) {
            throw new KubernetesClientException(new StatusBuilder()
                    .withCode(HTTP_UNPROCESSABLE)
                    .withMessage("the Redis servers in namespace " + cluster.namespace()
                            + " have too many key prefixes; delete policies, or raise -Xmx in the chart's javaOptions")
                    .build());
        }
        UserSecret.setDeadlines(desired, grants);
        Secret actual = stored().orElse(null);
        if (!PublishedObjects.isAsDesired(desired, actual)
                || !grants.equals(before)
                || !UserSecret.leave(desired).equals(UserSecret.leave(actual))) {
            watch.userGrants().changed(watch.secrets().apply(desired));
        }
    }

    /** Revokes prefixes or confirms revocations, and keeps the rest of the user. */
    void reduce(UnaryOperator<PrefixGrants> change) {
        Secret secret = stored().orElse(null);
        ClusterObject owner = watch.cluster(cluster).orElse(null);
        if (secret == null || owner == null) {
            return;
        }
        PrefixGrants before = UserSecret.grants(secret);
        PrefixGrants after = change.apply(before);
        Optional<AclUser> user = UserSecret.read(secret);
        if (user.isEmpty()) {
            keepOnly(after);
        } else if (!after.equals(before)) {
            Secret desired =
                    UserSecret.of(owner.object(), workload, WorkloadUser.restrictedTo(user.get(), after.permitted()));
            secret.getMetadata().getAnnotations().forEach((name, value) -> {
                if (name.startsWith("redtier.io/")) {
                    desired.getMetadata().getAnnotations().putIfAbsent(name, value);
                }
            });
            write(desired, after);
        }
    }

    /** Removes the user. */
    void remove(Instant now) {
        keepOnly(grants().revoking(any -> true, now));
    }

    private void keepOnly(PrefixGrants revoked) {
        Optional<ClusterObject> owner = watch.cluster(cluster).filter(found -> !found.isOpen());
        if (owner.isEmpty() || revoked.deadlines().isEmpty()) {
            stored().ifPresent(watch.secrets()::delete);
        } else {
            write(UserSecret.ofRemoved(owner.get().object(), workload), revoked);
        }
    }
}
