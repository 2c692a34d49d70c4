package io.redtier.operator.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.namespaces.WatchedNamespaces;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.operator.status.Conditions;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.document.Workload;
import io.redtier.testredis.RedisProcess;
import io.redtier.testredis.Waits;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.awaitility.core.ThrowingRunnable;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * The policy controllers on an API server without nodes, and one real Redis that plays the primary of every
 * RedisCluster: their reconciler does not run, tests write the status.
 */
public final class PolicyWorld implements AutoCloseable {

    public static final String PASSWORD = "a+b c";

    /** What one namespace may have here; more than any other test needs. */
    static final int MOST_POLICIES = 40;

    static final int MOST_OF_REPORTS = 1 << 20;

    /** Excludes the fallbacks after two minutes: the operator then shows any change of usage, and ignores silent pods. */
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final RedisProcess redis;
    private final EmbeddedCluster cluster;
    private final KubernetesClient client;
    private final RecordingClient operatorClient;
    private final Map<String, Integer> publications = new ConcurrentHashMap<>();
    private final Map<String, Integer> bindingChecks = new ConcurrentHashMap<>();
    private WatchedNamespaces namespaces =
            new WatchedNamespaces(Settings.with(Map.of()).operator());
    private Clock reportClock = Clock.systemUTC();
    private final Map<String, String> overrides = new HashMap<>();
    private PolicyOperator operator;
    private final MeterRegistry metrics = new SimpleMeterRegistry();

    public PolicyWorld(Path directory) {
        redis = RedisProcess.withPassword(directory, PASSWORD);
        cluster = EmbeddedCluster.builder()
                .directory(directory.resolve("cluster"))
                .plainClient()
                .crds(Path.of("..", "crds"))
                .nodes(false)
                .controllers(false)
                .start();
        client = cluster.client();
        ChartRights.createRole(cluster);
        operatorClient = new RecordingClient(cluster);
        operator = start(operatorClient.client());
    }

    private PolicyOperator start(KubernetesClient kubernetes) {
        Map<String, String> properties = new HashMap<>(Map.of(
                "redtier.redis.connect-timeout",
                "10s",
                "redtier.redis.read-timeout",
                "10s",
                "redtier.policy.verify-every",
                "1s",
                "redtier.policy.move-grace",
                "2s",
                "redtier.policy.crd-check",
                "200ms",
                "redtier.policy.retry-first",
                "100ms",
                "redtier.policy.retry-max",
                "2s",
                "redtier.policy.give-up-after",
                "2s",
                "redtier.policy.namespace-policies",
                Integer.toString(MOST_POLICIES),
                "redtier.policy.namespace-reports",
                Integer.toString(MOST_OF_REPORTS)));
        properties.put("redtier.policy.backlog-every", "500ms");
        properties.putAll(overrides);
        return new PolicyOperator(
                kubernetes,
                Settings.with(properties),
                namespaces,
                metrics,
                reportClock,
                workload -> publications.merge(workload.namespace(), 1, Integer::sum),
                workload -> bindingChecks.merge(workload.namespace(), 1, Integer::sum));
    }

    /** Another operator takes over, which knows only what the API server has. */
    public void restartOperator() {
        restartOperator(() -> {});
    }

    /** Restarts the operator with another clock for the reports of instances. */
    void restartOperator(Clock clock) {
        restartOperator(() -> reportClock = clock);
    }

    /** Restarts the operator with another setting, which stays for the rest of the test class. */
    void restartOperator(String property, String value) {
        restartOperator(() -> overrides.put(property, value));
    }

    /** The same when something happens while there is none. */
    void restartOperator(Runnable meanwhile) {
        operator.stop();
        meanwhile.run();
        operator = start(operatorClient.client());
    }

    /** Another operator takes over, with these {@code watchNamespaces}, of which it can access only some. */
    public void restartOperator(List<String> watched, List<String> accessible) {
        restartOperator(() -> {
            namespaces =
                    new WatchedNamespaces(Settings.with(Map.of("redtier.watch-namespaces", String.join(",", watched)))
                            .operator());
            namespaces.activate(accessible);
        });
    }

    /** Restarts the operator with an informer that receives no object of this resource. */
    public void restartOperatorWithout(String resource) {
        restartOperator(() -> operatorClient.silence(resource));
    }

    public PolicyWatch watch() {
        return operator.watch();
    }

    public KubernetesClient client() {
        return client;
    }

    /** Looks only when it is told to. */
    SidecarEvictions evictions() {
        return operator.evictions();
    }

    MeterRegistry metrics() {
        return metrics;
    }

    public RedisProcess redis() {
        return redis;
    }

    /** Fails if the controllers have done anything that the chart does not grant the operator. */
    public void assertRightsSuffice() {
        assertThat(operatorClient.readsOfAllSecrets())
                .as("reads of Secrets that are not the operator's, without their name")
                .isEmpty();
        ChartRights.assertSufficient(cluster);
    }

    /** What the operator has written. */
    List<String> writes(String part) {
        return operatorClient.writes(part);
    }

    /** How often the operator has made documents for workloads of a namespace, whether or not they were new. */
    int publications(String namespace) {
        return publications.getOrDefault(namespace, 0);
    }

    /** How often the operator has checked a binding Secret without policies in a namespace. */
    int bindingChecks(String namespace) {
        return bindingChecks.getOrDefault(namespace, 0);
    }

    /** Lets no write of the operator through of which the path holds {@code part}; null for all again. */
    public void lose(String part) {
        operatorClient.lose(part);
    }

    /** Denies the operator's requests whose path has this ending; null for none. */
    void deny(String ending) {
        operatorClient.deny(ending);
    }

    /** Makes objects. */
    public PolicyObjects objects() {
        return new PolicyObjects(client, redis.host(), PASSWORD);
    }

    ConfigMap configMap(String namespace) {
        return client.configMaps()
                .inNamespace(namespace)
                .withName("deployment-catalog-redtier")
                .get();
    }

    /** The document in the ConfigMap of Deployment catalog; null if there is none. */
    public PolicyDocument document(String namespace) {
        return read(configMap(namespace));
    }

    private static PolicyDocument read(ConfigMap map) {
        return map == null
                ? null
                : PolicyDocuments.read(map.getData().get("policies.json").getBytes(StandardCharsets.UTF_8));
    }

    /** The document in Redis of Deployment catalog; null if there is none. */
    public PolicyDocument inRedis(String namespace) {
        try (Jedis jedis = redis.connect()) {
            String json = jedis.get(KeySchema.policyKey(new Workload(namespace, "Deployment", "catalog")));
            return json == null ? null : PolicyDocuments.read(json.getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Waits until the ConfigMap and Redis hold the same document. */
    public PolicyDocument published(String namespace) {
        AtomicReference<PolicyDocument> seen = new AtomicReference<>();
        eventually("the same document in ConfigMap and Redis", () -> {
            seen.set(inRedis(namespace));
            assertThat(seen.get()).isNotNull().isEqualTo(document(namespace));
        });
        return seen.get();
    }

    /** Waits until the ConfigMap and Redis hold the same document, of this generation. */
    PolicyDocument published(String namespace, long generation) {
        AtomicReference<ConfigMap> seen = new AtomicReference<>();
        eventually("generation " + generation + " in ConfigMap and Redis", () -> {
            seen.set(configMap(namespace));
            PolicyDocument document = read(seen.get());
            assertThat(document).isNotNull();
            assertThat(document.generation()).isEqualTo(generation);
            assertThat(inRedis(namespace)).isEqualTo(document);
        });
        assertThat(seen.get().getMetadata().getAnnotations())
                .containsEntry("redtier.io/generation", Long.toString(generation));
        return read(seen.get());
    }

    /** Waits for a condition of a CachePolicy and returns its message. */
    public String condition(String namespace, String policy, String type, String reason) {
        return condition(CachePolicy.class, namespace, policy, type, reason);
    }

    /** Waits for a condition and returns its message. */
    public String condition(
            Class<? extends HasMetadata> kind, String namespace, String policy, String type, String reason) {
        AtomicReference<PolicyStatus> seen = new AtomicReference<>();
        eventually(policy + " is " + type + ": " + reason, () -> {
            seen.set(status(kind, namespace, policy));
            assertThat(find(seen.get(), type))
                    .isNotNull()
                    .extracting(Condition::getReason)
                    .isEqualTo(reason);
        });
        return find(seen.get(), type).getMessage();
    }

    private PolicyStatus status(Class<? extends HasMetadata> kind, String namespace, String policy) {
        HasMetadata object =
                client.resources(kind).inNamespace(namespace).withName(policy).get();
        return (PolicyStatus) ((CustomResource<?, ?>) object).getStatus();
    }

    private static Condition find(PolicyStatus status, String type) {
        return status == null
                ? null
                : Conditions.find(status.getConditions(), type).orElse(null);
    }

    /** Waits for an Event about a policy. */
    public void event(String namespace, String policy, String reason, String part) {
        eventually("Event " + reason + " about " + policy, () -> assertThat(
                        client.v1().events().inNamespace(namespace).list().getItems())
                .filteredOn(event -> event.getInvolvedObject().getName().equals(policy)
                        && event.getReason().equals(reason))
                .extracting(Event::getMessage)
                .anyMatch(message -> message.contains(part)));
    }

    /** Changes an object as kubectl edit does: read again and written again where the operator came in between. */
    public <T> void edit(Resource<T> resource, Consumer<T> change) {
        Waits.eventually("the edit meets no other's write").until(() -> {
            try {
                resource.edit(object -> {
                    change.accept(object);
                    return object;
                });
                return true;
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                    throw e;
                }
                return false;
            }
        });
    }

    public void eventually(String what, ThrowingRunnable assertion) {
        await(what)
                .atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(100))
                .ignoreExceptionsInstanceOf(JedisException.class)
                .untilAsserted(assertion);
    }

    /** Of all that any test has made the operator tell. */
    private void assertEventsAreShort() {
        assertThat(client.v1().events().inAnyNamespace().list().getItems())
                .allSatisfy(event -> assertThat(event.getMessage()).hasSizeLessThanOrEqualTo(1024));
    }

    @Override
    public void close() {
        operator.stop();
        assertEventsAreShort();
        operatorClient.close();
        cluster.close();
        redis.close();
    }
}
