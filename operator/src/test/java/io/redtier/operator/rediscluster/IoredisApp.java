package io.redtier.operator.rediscluster;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.ClusterKind;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.testredis.Waits;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import org.awaitility.core.ThrowingRunnable;

/** The Deployment carts, with the policy and the ioredis module of docs/clients.md. */
record IoredisApp(EmbeddedCluster kubernetes, String namespace) implements AutoCloseable {

    private static final Path MODULE = Path.of("../dev/demo/clients/examples/programs/redis.mjs");

    private static final String SERVER = """
            import { readFileSync } from "node:fs";
            import { createServer } from "node:http";
            import { Command, Redis } from "ioredis";
            import { redis } from "./redis.mjs";

            const binding = (entry) => readFileSync(`/binding/${entry}`, "utf8");
            const getWith = (client, key) => client.get(key).finally(() => client.disconnect());
            const actions = {
              status: () => redis.status,
              password: () => (redis.options.redisOptions ?? redis.options).password,
              set: (key, value) => redis.set(key, value),
              get: (key) => redis.get(key),
              unprefixed: (name, ...args) => redis.sendCommand(new Command(name, args, { replyEncoding: "utf8" })),
              uri: (key) => getWith(new Redis(binding("uri")), key),
              sentinels: (key) => getWith(new Redis({
                sentinels: [{ host: binding("sentinel-host"), port: Number(binding("sentinel-port")) }],
                name: binding("primary-name"),
                sentinelUsername: binding("sentinel-username"),
                sentinelPassword: binding("sentinel-password"),
                username: binding("username"),
                password: binding("password"),
              }), key),
            };
            createServer(async (request, response) => {
              const [, action, ...args] = request.url.split("/");
              response.end(String(await Promise.resolve(actions[action](...args)).catch((error) => error.message)));
            }).listen(8080, process.env.POD_IP);
            """;

    private static final String DEPLOYMENT = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: carts}
            spec:
              selector: {matchLabels: {app: carts}}
              template:
                metadata: {labels: {app: carts}}
                spec:
                  terminationGracePeriodSeconds: 0
                  containers:
                  - name: app
                    image: "example/ioredis:1"
                    args: [/opt/app/server.mjs]
                    volumeMounts: [{name: binding, mountPath: /binding}, {name: app, mountPath: /opt/app}]
                  volumes:
                  - {name: binding, secret: {secretName: deployment-carts-redtier-binding}}
                  - {name: app, configMap: {name: carts}}
            """;

    /** Deploys the app for the Redis named shop, and waits until its policy and its client are ready. */
    void start(ClusterKind kind) throws IOException {
        var client = kubernetes.client();
        client.resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace(namespace)
                        .withName("carts")
                        .endMetadata()
                        .withData(Map.of("server.mjs", SERVER, "redis.mjs", Files.readString(MODULE)))
                        .build())
                .create();
        client.resource(DEPLOYMENT).inNamespace(namespace).create();
        CachePolicy policy = Serialization.unmarshal(printedPolicy(), CachePolicy.class);
        policy.getMetadata().setNamespace(namespace);
        policy.getSpec().getClusterRef().setKind(kind);
        client.resource(policy).create();
        eventually(() -> assertThat(client.resource(policy).get().getStatus().getConditions())
                .anyMatch(condition -> condition.getReason().equals("CredentialsReady")));
        awaitReply("status", "ready");
    }

    private static String printedPolicy() throws IOException {
        String section = Files.readString(Path.of("../docs/clients.md")).split("## Credentials for one app\n", 2)[1];
        return section.split("```yaml\n", 2)[1].split("```", 2)[0];
    }

    /** Runs an action, such as {@code get/ann}, and returns its result or error. */
    String call(String action) throws IOException {
        URLConnection connection = URI.create(
                        "http://" + requireNonNull(pod().getStatus().getPodIP()) + ":8080/" + action)
                .toURL()
                .openConnection(Proxy.NO_PROXY);
        connection.setReadTimeout(30_000);
        try (InputStream body = connection.getInputStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    void awaitReply(String action, String reply) {
        eventually(() -> assertThat(call(action)).as(this::log).isEqualTo(reply));
    }

    String binding(String entry) {
        String encoded = kubernetes
                .client()
                .secrets()
                .inNamespace(namespace)
                .withName("deployment-carts-redtier-binding")
                .get()
                .getData()
                .get(entry);
        return new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
    }

    Pod pod() {
        return kubernetes
                .client()
                .pods()
                .inNamespace(namespace)
                .withLabel("app", "carts")
                .list()
                .getItems()
                .get(0);
    }

    String log() {
        return kubernetes.logs(namespace, pod().getMetadata().getName(), "app");
    }

    static void eventually(ThrowingRunnable assertion) {
        Waits.eventually()
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .untilAsserted(assertion);
    }

    @Override
    public void close() {
        kubernetes
                .client()
                .apps()
                .deployments()
                .inNamespace(namespace)
                .withName("carts")
                .delete();
        kubernetes.client().resources(CachePolicy.class).inNamespace(namespace).delete();
    }
}
