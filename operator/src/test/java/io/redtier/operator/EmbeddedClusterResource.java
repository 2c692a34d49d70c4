package io.redtier.operator;

import io.fabric8.kubernetes.client.Config;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import io.redtier.devcluster.EmbeddedCluster;
import java.io.File;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Starts an embedded Kubernetes before the operator under test and points the operator to it, as the service account that
 * the chart gives it. Test classes that have a
 * field of type {@link EmbeddedCluster} or {@link WebhookFiles} get it. One cluster serves all test classes: each works in a namespace of its
 * own.
 */
public class EmbeddedClusterResource implements QuarkusTestResourceLifecycleManager {

    /** The namespace whose pods can be partitioned. */
    public static final String PARTITIONED = "partitioned";

    private static final Path EXPORTER = Path.of("../.redtier/tools/redis-exporter/redis_exporter");

    private EmbeddedCluster cluster;
    private WebhookFiles webhook;

    @Override
    public Map<String, String> start() {
        cluster = EmbeddedCluster.builder()
                .plainClient()
                .crds(Path.of("../crds"))
                .images(Path.of("src/test/resources/images.json"))
                // As many as a RedisCluster with shards has pods, and fewer zones.
                .nodes(6)
                .zones("a", "b", "c")
                .volumeRefresh(Duration.ofSeconds(1))
                .ownNetworks(pod -> pod.getMetadata().getNamespace().equals(PARTITIONED))
                .start();
        ChartRights.createRole(cluster);
        Config config = Config.fromKubeconfig(new File(cluster.kubeconfig().toString()));
        Map<String, String> properties = new HashMap<>();
        // Without TLS, too. JsonLogIT starts an operator that uses TLS.
        put(properties, "api-server-url", cluster.client().getConfiguration().getMasterUrl());
        put(properties, "ca-cert-data", config.getCaCertData());
        put(properties, "client-cert-data", config.getClientCertData());
        put(properties, "client-key-data", config.getClientKeyData());
        put(properties, "token", ChartRights.token(cluster));
        webhook = WebhookFiles.create();
        properties.putAll(webhook.settings());
        return properties;
    }

    /** Whether there is a program behind the image of the exporter. */
    public static boolean hasExporter() {
        return Files.isExecutable(EXPORTER);
    }

    private static void put(Map<String, String> properties, String name, String value) {
        if (value != null) {
            properties.put("quarkus.kubernetes-client." + name, value);
        }
    }

    @Override
    public void inject(Object test) {
        for (Field field : test.getClass().getDeclaredFields()) {
            if (field.getType().equals(EmbeddedCluster.class)) {
                set(test, field, cluster);
            } else if (field.getType().equals(WebhookFiles.class)) {
                set(test, field, webhook);
            }
        }
    }

    private static void set(Object test, Field field, Object value) {
        try {
            field.setAccessible(true);
            field.set(test, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void stop() {
        if (cluster != null) {
            System.out.println("Granted by the chart, not used in this run: " + ChartRights.unused(cluster));
            cluster.close();
        }
    }
}
