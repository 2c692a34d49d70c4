package io.redtier.operator.apiclient;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.dsl.MixedOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.impl.KubernetesClientImpl;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.function.UnaryOperator;

/** A client that limits the size of responses, and gives the SDK's informers a {@link BoundedStore}. Thread-safe. */
public final class BoundedClient extends KubernetesClientImpl {

    /** The calls with which the SDK selects the objects of an informer. */
    private static final Set<String> SELECTIONS = Set.of("inNamespace", "inAnyNamespace", "withLabelSelector");

    /** A response is on the heap about three times while it is parsed. */
    private static final long RESPONSE_BYTES_PER_NAMESPACE =
            Runtime.getRuntime().maxMemory() / 10;

    public BoundedClient(HttpClient.Builder http, Config config, KubernetesSerialization serialization) {
        this(http, config, serialization, RESPONSE_BYTES_PER_NAMESPACE);
    }

    BoundedClient(HttpClient.Builder http, Config config, KubernetesSerialization serialization, long responseBytes) {
        super(
                new AdaptivePages(http.addOrReplaceInterceptor("response-limits", new ResponseLimits(responseBytes))
                        .build()),
                config,
                DEFAULT_EXECUTOR_SUPPLIER,
                serialization);
    }

    /**
     * The SDK's own setting for a store cannot be used: the informers of all watched namespaces would share one instance,
     * and each would delete the objects of the others.
     */
    @Override
    @SuppressWarnings("unchecked")
    public <T extends HasMetadata> MixedOperation<T, KubernetesResourceList<T>, Resource<T>> resources(Class<T> type) {
        return (MixedOperation<T, KubernetesResourceList<T>, Resource<T>>) withBoundedInformers(super.resources(type));
    }

    private Object withBoundedInformers(Object operation) {
        return Proxy.newProxyInstance(
                MixedOperation.class.getClassLoader(),
                new Class<?>[] {MixedOperation.class},
                (proxy, method, arguments) -> invoke(operation, method, arguments));
    }

    @SuppressWarnings("unchecked")
    private Object invoke(Object operation, Method method, Object[] arguments) throws Throwable {
        if (method.getName().equals("runnableInformer")) {
            return BoundedStore.informer(
                    (Informable<HasMetadata>) operation, getKubernetesSerialization(), UnaryOperator.identity());
        }
        try {
            Object result = method.invoke(operation, arguments);
            return SELECTIONS.contains(method.getName()) ? withBoundedInformers(result) : result;
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
