package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import io.redtier.operator.PasswordEntry;
import io.redtier.operator.acl.PasswordRotation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** Tries each rotated password at the moment when it appears in a Secret. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class PasswordOrderIT {

    private static final String SPEC = "version: \"7.0\"\nmemory: {maxMemory: 64Mi}\n";
    private static final String WORKLOAD_BINDING = "deployment-catalog-redtier-binding";
    private static final String WORKLOAD = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: catalog}
            spec:
              replicas: 0
              selector: {matchLabels: {app: catalog}}
              template: {metadata: {labels: {app: catalog}}, spec: {containers: [{name: app, image: "redis:7.0"}]}}
            ---
            apiVersion: redtier.io/v1
            kind: CachePolicy
            metadata: {name: catalog}
            spec:
              clusterRef: {name: shop}
              targetRefs: [{kind: Deployment, name: catalog}]
              keyPrefix: "catalog:"
              caches: {products: {ttl: 1h}}
            """;

    EmbeddedCluster kubernetes;

    private final List<Jedis> servers = new ArrayList<>();

    @AfterEach
    void close() {
        servers.forEach(Jedis::close);
        ChartRights.assertSufficient(kubernetes);
    }

    @Test
    void redisAcceptsAPasswordBeforeTheSecretsOfTheRedisClusterHaveIt() {
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "order-binding", SPEC + "mode: Standalone")) {
            shop.awaitHealthy();
            connect(shop, Labels.REDIS, 6379, "");

            assertThat(rotateAndLogIn(shop, "shop-binding", "shop-auth"))
                    .isEqualTo(Map.of("shop-binding", List.of("OK"), "shop-auth", List.of("OK")));
        }
    }

    @Test
    void reachableNodesAndSentinelsAcceptAPasswordBeforeTheWorkloadHasIt() {
        String frozen = "shop-sentinel-2";
        try (ClusterUnderTest shop =
                new ClusterUnderTest(kubernetes, "order-workload", SPEC + "mode: Sentinel\nreplicas: 1")) {
            Stream.of(WORKLOAD.split("---\n", -1)).forEach(manifest -> shop.client()
                    .resource(manifest)
                    .inNamespace(shop.namespace())
                    .create());
            shop.awaitHealthy();
            connect(shop, Labels.REDIS, 6379, frozen);
            connect(shop, Labels.SENTINEL, 26379, frozen);
            eventually("the workload can log in").untilAsserted(() -> assertThat(logIn(secret(shop, WORKLOAD_BINDING)))
                    .containsOnly("OK"));
            kubernetes.faults().freeze(shop.namespace(), frozen);
            try {
                assertThat(rotateAndLogIn(shop, WORKLOAD_BINDING).get(WORKLOAD_BINDING))
                        .containsExactly("OK", "OK", "OK", "OK");
            } finally {
                kubernetes.faults().resume(shop.namespace(), frozen);
            }
            assertThat(shop.client()
                            .v1()
                            .events()
                            .inNamespace(shop.namespace())
                            .list()
                            .getItems())
                    .extracting(Event::getMessage)
                    .noneMatch(message -> message.contains("WRONGPASS"));
        }
    }

    private void connect(ClusterUnderTest shop, String component, int port, String except) {
        shop.pods(component).stream()
                .filter(pod -> !pod.getMetadata().getName().equals(except))
                .forEach(pod -> servers.add(new Jedis(pod.getStatus().getPodIP(), port, 20_000)));
    }

    /** Returns the replies to the first use of each Secret's new password. The previous passwords must still work. */
    private Map<String, List<String>> rotateAndLogIn(ClusterUnderTest shop, String... names) {
        Map<String, Secret> before = new ConcurrentHashMap<>();
        Stream.of(names).forEach(name -> before.put(name, secret(shop, name)));
        before.values().forEach(secret -> assertThat(logIn(secret)).containsOnly("OK"));
        Map<String, List<String>> replies = new ConcurrentHashMap<>();
        try (SharedIndexInformer<Secret> informer =
                shop.client().secrets().inNamespace(shop.namespace()).runnableInformer(0)) {
            // An indexer sees each version immediately.
            informer.addIndexers(Map.of("login", secret -> {
                        String name = secret.getMetadata().getName();
                        if (before.containsKey(name) && !password(secret).equals(password(before.get(name)))) {
                            replies.computeIfAbsent(name, any -> logIn(secret));
                        }
                        return List.of();
                    }))
                    .run();
            shop.annotate(PasswordRotation.ANNOTATION, "now");
            eventually("all passwords are new").until(replies::keySet, seen -> seen.size() == names.length);
        }
        shop.awaitEvents("PasswordsRotated");
        before.values().forEach(secret -> assertThat(logIn(secret)).containsOnly("OK"));
        return replies;
    }

    private List<String> logIn(Secret secret) {
        String user = PasswordEntry.read(secret, "username").orElse("default");
        List<String> replies = new ArrayList<>();
        for (Jedis server : servers) {
            try {
                replies.add(server.auth(user, password(secret)));
            } catch (JedisException e) {
                replies.add(e.getMessage());
            }
        }
        return replies;
    }

    private static String password(Secret secret) {
        return PasswordEntry.read(secret, "password").orElse("");
    }

    private static Secret secret(ClusterUnderTest shop, String name) {
        return shop.client()
                .secrets()
                .inNamespace(shop.namespace())
                .withName(name)
                .get();
    }
}
