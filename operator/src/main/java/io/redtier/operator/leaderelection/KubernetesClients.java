package io.redtier.operator.leaderelection;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.kubernetes.client.vertx.VertxHttpClientFactory;
import io.quarkus.kubernetes.client.KubernetesClientObjectMapper;
import io.quarkus.kubernetes.client.KubernetesResources;
import io.redtier.operator.apiclient.BoundedClient;
import io.redtier.operator.apiclient.TolerantSerialization;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.net.URI;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Makes the clients of the API server. Each has event loops of its own, since answers are parsed on them: a long list
 * would keep admission reviews and probes waiting, and the Lease.
 */
public class KubernetesClients {

    @Produces
    @ApplicationScoped
    KubernetesClient client(KubernetesSerialization serialization, Config config, Fence fence) {
        return new BoundedClient(
                new VertxHttpClientFactory()
                        .newBuilder(config)
                        .addOrReplaceInterceptor("fence", new KubernetesFence(fence))
                        .addOrReplaceInterceptor("fresh-lists", new FreshLists()),
                config,
                serialization);
    }

    @Produces
    @Singleton
    @SuppressWarnings({"rawtypes", "unchecked"}) // Quarkus declares the bean with the raw type.
    KubernetesSerialization serialization(
            @KubernetesClientObjectMapper ObjectMapper mapper, @KubernetesResources Class[] kinds) {
        KubernetesSerialization serialization = new TolerantSerialization(mapper, false);
        Stream.of(kinds).forEach(serialization::registerKubernetesResource);
        return serialization;
    }

    void close(@Disposes KubernetesClient client) {
        client.close();
    }

    /** Returns a client that may write without the Lease, and answers or fails within {@code patience}. The caller closes it. */
    public static KubernetesClient unfenced(Config config, Duration patience) {
        Config impatient = new ConfigBuilder(config)
                .withConnectionTimeout((int) patience.toMillis())
                .withRequestTimeout((int) patience.toMillis())
                .withRequestRetryBackoffLimit(0)
                .build();
        return new KubernetesClientBuilder()
                .withConfig(impatient)
                .withHttpClientFactory(new VertxHttpClientFactory())
                .build();
    }

    /**
     * Fences requests to the API server: refuses changes while this process is not the leader, and has the API server give
     * up on those that it has begun before another one may. Events pass: nobody acts on them, and who stands by answers
     * admission reviews and may have something to tell.
     */
    static final class KubernetesFence implements Interceptor {

        private static final Set<String> READS = Set.of("GET", "HEAD", "OPTIONS");

        private final Fence fence;

        KubernetesFence(Fence fence) {
            this.fence = fence;
        }

        @Override
        public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
            if (READS.contains(request.method()) || isAboutEvents(request.uri())) {
                return;
            }
            if (!fence.isOpen()) {
                throw new KubernetesClientException(
                        request.method() + " " + request.uri().getPath()
                                + " was not sent: this operator is not the leader (it does not hold the Lease)"
                                + " and must not make changes");
            }
            fence.limit().ifPresent(limit -> builder.uri(limited(request.uri(), limit.toSeconds())));
        }

        private static boolean isAboutEvents(URI uri) {
            return uri.getPath().matches(".*/namespaces/[^/]+/events(/[^/]+)?");
        }

        /** The parameter by which clients of Kubernetes say how long the server may work on a request. */
        private static URI limited(URI uri, long seconds) {
            String text = uri.toString();
            return text.matches(".*[?&]timeout=.*")
                    ? uri
                    : URI.create(text + (uri.getRawQuery() == null ? "?" : "&") + "timeout=" + seconds + "s");
        }
    }

    /**
     * Has informers start from the most recent state. They ask for resource version 0, for which an API server answers from
     * a cache that may be behind: who takes over would not know the last that the former operator has written, and remove
     * what seems to belong to nobody.
     */
    static final class FreshLists implements Interceptor {

        private static final String ANY_VERSION = "resourceVersion=0";

        @Override
        public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
            String query = request.uri().getRawQuery();
            if (query != null
                    && !query.contains("watch=true")
                    && ("&" + query + "&").contains("&" + ANY_VERSION + "&")) {
                builder.uri(URI.create(request.uri()
                        .toString()
                        .replaceFirst("([?&])" + ANY_VERSION + "(&|$)", "$1")
                        .replaceFirst("[?&]$", "")));
            }
        }
    }
}
