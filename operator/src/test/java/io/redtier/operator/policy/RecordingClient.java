package io.redtier.operator.policy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.kubernetes.client.vertx.VertxHttpClientFactory;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.apiclient.BoundedClient;
import io.redtier.operator.apiclient.TolerantSerialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The operator's client of the API server, with the rights that the chart grants; notes what it is used for. */
final class RecordingClient implements AutoCloseable {

    /** Shared, because each new one inspects the model classes again. */
    private static final KubernetesSerialization SERIALIZATION = new TolerantSerialization(new ObjectMapper(), true);

    private final KubernetesClient client;
    private final List<String> writes = new CopyOnWriteArrayList<>();
    private final List<String> readsOfAllSecrets = new CopyOnWriteArrayList<>();
    private volatile String lost;
    private volatile String denied;
    private volatile String silenced;

    RecordingClient(EmbeddedCluster cluster) {
        try {
            Config config = operatorConfig(cluster);
            client = new BoundedClient(
                    new VertxHttpClientFactory()
                            .newBuilder(config)
                            .addOrReplaceInterceptor("writes", new Interceptor() {
                                @Override
                                public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
                                    String path = request.uri().getPath();
                                    if (denied != null && path.endsWith(denied)) {
                                        throw new KubernetesClientException(new StatusBuilder()
                                                .withCode(403)
                                                .withMessage("forbidden")
                                                .build());
                                    }
                                    if (silenced != null && path.endsWith(silenced)) {
                                        builder.uri(selectingNothing(request.uri()));
                                    }
                                    if (request.method().equals("GET")
                                            && path.endsWith("/secrets")
                                            && !String.valueOf(request.uri().getQuery())
                                                    .contains("labelSelector=")) {
                                        readsOfAllSecrets.add(request.method() + " " + path);
                                    }
                                    if (!request.method().equals("GET")) {
                                        writes.add(request.method() + " " + path);
                                        if (lost != null && path.contains(lost)) {
                                            throw new KubernetesClientException("lost by the test: " + path);
                                        }
                                    }
                                }
                            }),
                    config,
                    SERIALIZATION);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Config operatorConfig(EmbeddedCluster cluster) throws IOException {
        Config config = Config.fromKubeconfig(Files.readString(cluster.kubeconfig()));
        // Without TLS, which is slow in a test JVM.
        config.setMasterUrl(cluster.client().getConfiguration().getMasterUrl());
        config.setOauthToken(ChartRights.token(cluster));
        return config;
    }

    private static URI selectingNothing(URI uri) {
        return URI.create(uri.toString().replace("labelSelector=", "labelSelector=never%3Dset%2C"));
    }

    KubernetesClient client() {
        return client;
    }

    /** Every write to the API server so far of which the path holds {@code part}, Events apart. */
    List<String> writes(String part) {
        return writes.stream()
                .filter(write -> write.contains(part) && !write.contains("/events"))
                .toList();
    }

    /** Reads of Secrets without a name or a label. */
    List<String> readsOfAllSecrets() {
        return readsOfAllSecrets;
    }

    /** Lets no write of the operator through of which the path holds {@code part}; null for all again. */
    void lose(String part) {
        lost = part;
    }

    /** Denies requests whose path has this ending, as RBAC would; null for none. */
    void deny(String ending) {
        denied = ending;
    }

    /** Lets the informers that start from now on receive no object of this resource, as if their watch were late. */
    void silence(String resource) {
        silenced = "/" + resource;
    }

    @Override
    public void close() {
        client.close();
    }
}
