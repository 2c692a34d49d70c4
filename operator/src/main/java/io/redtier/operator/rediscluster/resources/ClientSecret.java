package io.redtier.operator.rediscluster.resources;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.BooleanWithUndefined;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.KubernetesDependent;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.SecretData;
import io.redtier.operator.acl.ClientUser;
import io.redtier.operator.acl.UserSecret;
import io.redtier.operator.rediscluster.inputs.WorkflowInput;
import io.redtier.operator.rediscluster.model.ClusterNames;
import java.util.Map;
import java.util.TreeMap;

/**
 * Secret with the user for apps and its password, whichever user the binding Secret has. It is laid out like those of
 * workloads: an earlier operator that takes over knows them, and keeps the user on all nodes.
 */
@KubernetesDependent(useSSA = BooleanWithUndefined.TRUE)
public class ClientSecret extends OwnedResource<Secret> {

    public ClientSecret() {
        super(Secret.class, ClusterNames::clientSecret);
    }

    @Override
    protected Secret desired(RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context) {
        return desired(cluster, input.access().userFiles().clientPassword());
    }

    public static Secret desired(RedisCluster cluster, String password) {
        Map<String, String> data = new TreeMap<>(UserSecret.data(ClientUser.withPassword(password)));
        data.put(ClusterNames.PASSWORD_KEY, SecretData.encode(password));
        return new SecretBuilder()
                .withMetadata(OwnedMetadata.of(cluster, ClusterNames.clientSecret(cluster), UserSecret.COMPONENT))
                .withType("Opaque")
                .withData(data)
                .build();
    }
}
