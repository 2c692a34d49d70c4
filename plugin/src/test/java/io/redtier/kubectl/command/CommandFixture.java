package io.redtier.kubectl.command;

import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.devcluster.apiserver.ApiServer;
import io.redtier.devcluster.apiserver.ApiServerConfig;
import io.redtier.kubectl.kube.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Runs an API server with Redtier's CRDs and the RedisCluster {@code shop}, for one test class at a time. */
abstract class CommandFixture {

    static final String SHOP = """
        apiVersion: redtier.io/v1alpha1
        kind: RedisCluster
        metadata: {name: shop, namespace: default}
        spec: {mode: Sentinel, version: "7.2", replicas: 1, memory: {maxMemory: 64Mi}}
        status:
          phase: Ready
          nodes:
            - {pod: shop-0, role: Primary, ready: true, lagBytes: 0}
            - {pod: shop-1, role: Replica, ready: true, lagBytes: 0}
          conditions:
            - {type: Ready, status: "True", reason: Serving, message: all serve, lastTransitionTime: "2026-01-01T00:00:00Z"}
        """;

    @TempDir
    static Path folder;

    static ApiServer server;

    final Program kubectl = new Program(server.kubeconfig());

    @BeforeAll
    static void start() throws IOException {
        Program.assumeKubectl();
        server = ApiServer.start(ApiServerConfig.in(folder));
        for (Kind kind : Kind.values()) {
            try (InputStream definition = Files.newInputStream(Path.of("../crds", kind.resource() + "-v1.yml"))) {
                server.client().load(definition).create();
            }
        }
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
    }

    @BeforeEach
    void apply() {
        client().resource(read(SHOP, RedisCluster.class)).create();
        report(SHOP, RedisCluster.class);
    }

    @AfterEach
    void delete() {
        client().resource(read(SHOP, RedisCluster.class)).delete();
    }

    static KubernetesClient client() {
        return server.client();
    }

    static <T> T read(String yaml, Class<T> type) {
        return Serialization.unmarshal(yaml, type);
    }

    static <T extends CustomResource<?, ?>> void report(String yaml, Class<T> type) {
        client().resource(read(yaml, type)).patchStatus();
    }
}
