package io.redtier.operator.rediscluster.adoption;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.resources.BindingSecret;
import io.redtier.operator.rediscluster.resources.ConfigurationMap;
import io.redtier.operator.rediscluster.resources.NodeConfig;
import io.redtier.operator.rediscluster.resources.RedisStatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The objects that the operator wrote for an earlier RedisCluster, without owners. */
record EarlierObjects(RedisCluster earlier, ConfigMap configMap, StatefulSet set, Secret binding) {

    static final String NEW_UID = "new-uid";

    static EarlierObjects of(RedisCluster earlier) {
        return new EarlierObjects(
                earlier,
                ConfigurationMap.desired(earlier, 3, NodeConfig.initial(earlier)),
                RedisStatefulSet.desired(earlier, "redis", 3, NodeConfig.initial(earlier)),
                BindingSecret.desired(earlier, Optional.empty(), false, Map.of()));
    }

    /** Returns the same RedisCluster as it is created again in a namespace. */
    RedisCluster successor(String namespace) {
        RedisCluster cluster = Serialization.clone(earlier);
        cluster.getMetadata().setUid(NEW_UID);
        cluster.getMetadata().setNamespace(namespace);
        cluster.setStatus(null);
        return cluster;
    }

    FoundObjects foundBy(RedisCluster cluster) {
        return new FoundObjects(cluster, List.<HasMetadata>of(configMap, set, binding), List.of());
    }
}
