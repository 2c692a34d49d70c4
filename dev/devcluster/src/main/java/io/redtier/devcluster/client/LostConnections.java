package io.redtier.devcluster.client;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.utils.HttpClientUtils;
import io.vertx.core.http.HttpClosedException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * HTTP clients that send a request again when its connection ended before the answer. Those of fabric8 do so after each {@link
 * java.io.IOException}, and the one on Vert.x does not fail with one (kubernetes-client issue 7450).
 */
public final class LostConnections implements HttpClient.Factory {

    private static final int TRIES = 3;
    private static final Set<String> REQUESTS = Set.of("sendAsync", "consumeBytes");

    private final HttpClient.Factory factory = HttpClientUtils.getHttpClientFactory();

    @Override
    public HttpClient.Builder newBuilder() {
        return wrap(HttpClient.Builder.class, factory.newBuilder());
    }

    @Override
    public HttpClient.Builder newBuilder(Config config) {
        return wrap(HttpClient.Builder.class, factory.newBuilder(config));
    }

    /** The same object, whose clients and builders are wrapped, too. */
    @SuppressWarnings("ReferenceEquality") // Identity is intended.
    private static <T> T wrap(Class<T> type, Object target) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (REQUESTS.contains(method.getName())) {
                return send(() -> (CompletableFuture<?>) call(target, method, arguments), TRIES);
            }
            Object result = call(target, method, arguments);
            if (result == target) {
                return proxy;
            }
            return method.getReturnType().getEnclosingClass() == HttpClient.class
                            || method.getReturnType() == HttpClient.class
                    ? wrap(method.getReturnType(), result)
                    : result;
        };
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static <T> CompletableFuture<T> send(Supplier<CompletableFuture<T>> request, int tries) {
        return request.get()
                .exceptionallyCompose(error ->
                        tries > 1 && isLost(error) ? send(request, tries - 1) : CompletableFuture.failedFuture(error));
    }

    private static boolean isLost(Throwable error) {
        return error instanceof HttpClosedException
                || error instanceof CompletionException && error.getCause() instanceof HttpClosedException;
    }

    private static Object call(Object target, Method method, Object[] arguments) {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw new IllegalStateException(e.getCause());
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
