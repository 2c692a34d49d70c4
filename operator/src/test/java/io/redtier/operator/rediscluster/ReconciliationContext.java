package io.redtier.operator.rediscluster;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.inputs.ClusterAccess;
import io.redtier.operator.rediscluster.model.ExternalHost;
import io.redtier.operator.rediscluster.model.PasswordSources;
import io.redtier.operator.rediscluster.tls.PreparedTls;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A reconciliation that sees given objects, and has no API server to ask. */
public final class ReconciliationContext {

    private ReconciliationContext() {}

    public static Context<RedisCluster> with(RedisCluster cluster, HasMetadata... objects) {
        return with(Optional.empty(), cluster, objects);
    }

    /** Returns a reconciliation that can use an API server, if there is a client. */
    @SuppressWarnings("unchecked")
    public static Context<RedisCluster> with(
            Optional<KubernetesClient> client, RedisCluster cluster, HasMetadata... objects) {
        return (Context<RedisCluster>) Proxy.newProxyInstance(
                Context.class.getClassLoader(), new Class<?>[] {Context.class}, (proxy, method, arguments) -> {
                    if (method.isDefault()) {
                        return InvocationHandler.invokeDefault(proxy, method, arguments);
                    }
                    return switch (method.getName()) {
                        case "getSecondaryResources" -> of((Class<?>) arguments[0], objects);
                        case "getSecondaryResourcesAsStream" -> of((Class<?>) arguments[0], objects).stream();
                        case "getPrimaryResource" -> cluster;
                        case "getClient" ->
                            client.orElseThrow(() -> new UnsupportedOperationException(method.toString()));
                        default -> throw new UnsupportedOperationException(method.toString());
                    };
                });
    }

    /** Returns the access of a RedisCluster without users or certificates. */
    public static ClusterAccess access(RedisCluster cluster, Context<RedisCluster> context) {
        return new ClusterAccess(
                PasswordSources.NONE, Optional.empty(), PreparedTls.NONE, ExternalHost.of(cluster, context));
    }

    private static Set<Object> of(Class<?> type, HasMetadata... objects) {
        return List.of(objects).stream().filter(type::isInstance).collect(Collectors.toSet());
    }
}
