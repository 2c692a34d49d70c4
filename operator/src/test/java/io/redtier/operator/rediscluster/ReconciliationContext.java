package io.redtier.operator.rediscluster;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.dependent.managed.DefaultManagedWorkflowAndDependentResourceContext;
import io.javaoperatorsdk.operator.api.reconciler.dependent.managed.ManagedWorkflowAndDependentResourceContext;
import io.redtier.crds.rediscluster.RedisCluster;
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
        ManagedWorkflowAndDependentResourceContext workflow =
                new DefaultManagedWorkflowAndDependentResourceContext<>(null, cluster, null);
        return (Context<RedisCluster>) Proxy.newProxyInstance(
                Context.class.getClassLoader(), new Class<?>[] {Context.class}, (proxy, method, arguments) -> {
                    if (method.isDefault()) {
                        return InvocationHandler.invokeDefault(proxy, method, arguments);
                    }
                    return switch (method.getName()) {
                        case "getSecondaryResources" -> of((Class<?>) arguments[0], objects);
                        case "getSecondaryResourcesAsStream" -> of((Class<?>) arguments[0], objects).stream();
                        case "managedWorkflowAndDependentResourceContext" -> workflow;
                        case "getPrimaryResource" -> cluster;
                        case "getClient" ->
                            client.orElseThrow(() -> new UnsupportedOperationException(method.toString()));
                        default -> throw new UnsupportedOperationException(method.toString());
                    };
                });
    }

    private static Set<Object> of(Class<?> type, HasMetadata... objects) {
        return List.of(objects).stream().filter(type::isInstance).collect(Collectors.toSet());
    }
}
