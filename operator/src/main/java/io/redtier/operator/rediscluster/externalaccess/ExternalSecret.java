package io.redtier.operator.rediscluster.externalaccess;

import io.fabric8.kubernetes.api.model.Secret;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.BooleanWithUndefined;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.KubernetesDependent;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.operator.rediscluster.inputs.WorkflowInput;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.ExternalHost;
import io.redtier.operator.rediscluster.resources.BindingSecret;
import io.redtier.operator.rediscluster.resources.BindingSecret.Entrance;
import io.redtier.operator.rediscluster.resources.OwnedResource;
import io.redtier.operator.rediscluster.tls.TlsDirectives;
import io.redtier.operator.rediscluster.tls.TlsFiles;
import java.util.Map;

/** The binding Secret for clients outside Kubernetes: the same entries, with addresses that they can reach. */
@KubernetesDependent(useSSA = BooleanWithUndefined.TRUE)
public class ExternalSecret extends OwnedResource<Secret> {

    public ExternalSecret() {
        super(Secret.class, ClusterNames::external);
    }

    @Override
    protected boolean isHeldBack(WorkflowInput input, Context<RedisCluster> context) {
        return input.access().withholdsBindings();
    }

    @Override
    protected Secret desired(RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context) {
        String host = input.access().externalHost().orElseThrow();
        Map<Integer, Integer> ports = ExternalGateway.outsidePorts(ExternalHost.service(cluster, context));
        Map<String, String> entries = BindingSecret.entries(
                cluster,
                new Entrance(
                        host,
                        ports.getOrDefault(RedisPorts.REDIS, RedisPorts.REDIS),
                        host,
                        ports.getOrDefault(RedisPorts.SENTINEL, RedisPorts.SENTINEL)),
                BindingSecret.login(cluster, input, context),
                TlsDirectives.areOn(input.state().config().live()),
                input.access().tls().files().map(TlsFiles::clientEntries).orElse(Map.of()));
        if (!ClusterSpec.isSharded(cluster)) {
            entries.put("read-port", String.valueOf(ports.getOrDefault(ExternalPorts.READ, ExternalPorts.READ)));
        }
        return BindingSecret.secret(cluster, ClusterNames.external(cluster), entries);
    }
}
