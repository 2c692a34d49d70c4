package io.redtier.operator.rediscluster.resources;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.dependent.GarbageCollected;
import io.javaoperatorsdk.operator.processing.dependent.Creator;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.KubernetesDependent;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.KubernetesDependentResource;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.SecretData;
import io.redtier.operator.acl.RandomPassword;
import io.redtier.operator.rediscluster.inputs.WorkflowInput;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.Passwords;

/**
 * Secret with the password that the operator generates when the user names none. It is made once and never written
 * again: after an edit the pods have to be restarted. When it is deleted it comes back with the password that the nodes
 * run with. It is created by a plain POST, which can't replace one that exists.
 */
@KubernetesDependent
public class AuthSecret extends KubernetesDependentResource<Secret, RedisCluster>
        implements Creator<Secret, RedisCluster>, GarbageCollected<RedisCluster> {

    public AuthSecret() {
        super(Secret.class);
    }

    @Override
    protected Secret desired(RedisCluster cluster, Context<RedisCluster> context) {
        return desired(
                cluster,
                Passwords.of(cluster, WorkflowInput.of(context).access().passwords(), context)
                        .orElseGet(RandomPassword::next));
    }

    @Override
    protected ResourceID targetSecondaryResourceID(RedisCluster cluster, Context<RedisCluster> context) {
        return new ResourceID(
                ClusterNames.authSecret(cluster), cluster.getMetadata().getNamespace());
    }

    public static Secret desired(RedisCluster cluster, String password) {
        SecretBuilder secret = new SecretBuilder()
                .withMetadata(OwnedMetadata.of(cluster, ClusterNames.authSecret(cluster), Labels.REDIS))
                .withType("Opaque")
                .addToData(ClusterNames.PASSWORD_KEY, SecretData.encode(password));
        if (ClusterSpec.restrictsDefaultUser(cluster)) {
            secret.addToData(Passwords.USERNAME_KEY, SecretData.encode(Passwords.administrator(cluster)));
        }
        return secret.build();
    }
}
