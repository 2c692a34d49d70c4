package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.LIMIT;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.status.Conditions;
import io.redtier.runtime.tls.NodeSocketFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** One RedisCluster in a namespace of its own, with what tests ask of it. It is deleted when this is closed. */
public final class ClusterUnderTest implements AutoCloseable {

    private static final int REPLY_MILLIS = 20_000;
    private static final Pattern QUERY_CALLS = Pattern.compile("cmdstat_(?:time|client\\|setname):calls=(\\d+)");

    private final EmbeddedCluster kubernetes;
    private final KubernetesClient client;
    private final String namespace;
    private final CachedReads<RedisCluster> clusters;
    private final CachedReads<Pod> pods;
    private final CachedReads<Event> events;
    private final CachedReads<Secret> secrets;

    /** Applies the RedisCluster {@code shop}, which is {@code spec} and nothing that the API server fills in. */
    public ClusterUnderTest(EmbeddedCluster kubernetes, String namespace, String spec) {
        this.kubernetes = kubernetes;
        this.client = kubernetes.client();
        this.namespace = namespace;
        this.clusters = new CachedReads<>(kubernetes, RedisCluster.class, namespace);
        this.pods = new CachedReads<>(kubernetes, Pod.class, namespace);
        this.events = new CachedReads<>(kubernetes, Event.class, namespace);
        this.secrets = new CachedReads<>(kubernetes, Secret.class, namespace);
        client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(namespace)
                        .endMetadata()
                        .build())
                .serverSideApply();
        apply(spec);
    }

    public void apply(String spec) {
        String indented = spec.indent(2);
        String yaml = "apiVersion: redtier.io/v1alpha1\nkind: RedisCluster\nmetadata: {name: shop, namespace: "
                + namespace + "}\nspec:\n" + indented;
        client.resource(yaml).serverSideApply();
    }

    /** As {@code kubectl scale} and autoscalers do, which know nothing of the spec. */
    public void scale(int replicas) {
        resource().scale(replicas);
    }

    /** Sets an annotation of the RedisCluster. */
    public void annotate(String name, String value) {
        resource()
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        Serialization.asJson(Map.of("metadata", Map.of("annotations", Map.of(name, value)))));
    }

    /** Waits until the current generation of the spec is applied and all nodes are healthy. */
    public void awaitApplied() {
        eventually("the spec of " + namespace + " is applied")
                .atMost(LIMIT.multipliedBy(2))
                .untilAsserted(() -> {
                    RedisCluster cluster = clusters.get("shop");
                    assertThat(Conditions.find(cluster.getStatus().getConditions(), "ConfigurationApplied"))
                            .get()
                            .extracting(Condition::getObservedGeneration, Condition::getReason)
                            .containsExactly(cluster.getMetadata().getGeneration(), "Applied");
                    assertThat(cluster.getStatus().getPhase())
                            .as("%s", cluster.getStatus().getConditions())
                            .hasToString("Ready");
                });
    }

    public KubernetesClient client() {
        return client;
    }

    public String namespace() {
        return namespace;
    }

    private Resource<RedisCluster> resource() {
        return client.resources(RedisCluster.class).inNamespace(namespace).withName("shop");
    }

    public RedisClusterStatus status() {
        return Optional.ofNullable(clusters.get("shop").getStatus()).orElseGet(RedisClusterStatus::new);
    }

    public Optional<Condition> condition(String type) {
        return Conditions.find(status().getConditions(), type);
    }

    public void awaitCondition(String type, String status, String reason) {
        eventually(type + " becomes " + status + " " + reason + " in " + namespace)
                .untilAsserted(() -> assertThat(condition(type))
                        .get()
                        .extracting(Condition::getStatus, Condition::getReason)
                        .containsExactly(status, reason));
    }

    /** Waits until everything is there: not only ready, but complete. */
    public void awaitHealthy() {
        awaitHealthy(LIMIT);
    }

    /** The same for {@code patience}, which is longer where an operator has to be started first. */
    public void awaitHealthy(Duration patience) {
        eventually("all nodes of " + namespace + " have their place")
                .atMost(patience)
                .untilAsserted(() -> assertThat(status().getPhase())
                        .as("%s", status().getConditions())
                        .hasToString("Ready"));
    }

    /** Waits until there is an Event of each of these reasons. */
    public void awaitEvents(String... reasons) {
        eventually("the Events of " + namespace)
                .untilAsserted(() -> assertThat(events()).contains(reasons));
    }

    List<String> events() {
        return events.list().stream()
                .filter(event -> "RedisCluster".equals(event.getInvolvedObject().getKind()))
                .map(Event::getReason)
                .toList();
    }

    /** Returns the reason and the message of each Warning Event. */
    List<String> warnings() {
        return events.list().stream()
                .filter(event -> "RedisCluster".equals(event.getInvolvedObject().getKind()))
                .filter(event -> "Warning".equals(event.getType()))
                .map(event -> event.getReason() + ": " + event.getMessage())
                .toList();
    }

    public List<Pod> pods(String component) {
        return pods.list().stream()
                .filter(pod -> pod.getMetadata()
                        .getLabels()
                        .entrySet()
                        .containsAll(Labels.selector("shop", component).entrySet()))
                .toList();
    }

    public List<PersistentVolumeClaim> claims() {
        return client.persistentVolumeClaims().inNamespace(namespace).list().getItems();
    }

    /**
     * Waits until the selector of the scale subresource, by which an autoscaler finds pods, finds as many as are said
     * to be there.
     */
    void awaitSelected(int replicas) {
        eventually("the selector of " + namespace + " finds its replicas").untilAsserted(() -> {
            RedisClusterStatus status = status();
            assertThat(status.getReplicas()).isEqualTo(replicas);
            assertThat(client.pods()
                            .inNamespace(namespace)
                            .withLabelSelector(status.getSelector())
                            .list()
                            .getItems())
                    .as(status.getSelector())
                    .hasSize(replicas);
        });
    }

    public String role(String pod) {
        return pods.get(pod).getMetadata().getLabels().get(Labels.ROLE);
    }

    /** Counts the operator's queries to a pod's Redis. Each has a TIME in Cluster mode, and a CLIENT SETNAME in other modes. */
    public long operatorQueries(String pod) {
        try (Jedis jedis = open(pods.get(pod).getStatus().getPodIP())) {
            return QUERY_CALLS
                    .matcher(jedis.info("commandstats"))
                    .results()
                    .mapToLong(calls -> Long.parseLong(calls.group(1)))
                    .sum();
        }
    }

    /** kill -9 of the pod's Redis. */
    public void kill(String pod) {
        kubernetes.processes(namespace, pod).forEach(ProcessHandle::destroyForcibly);
    }

    /** Through the Service, as an app would; waits until the Service leads somewhere, which follows readiness. */
    public Jedis connect(String service) {
        String address = address(service);
        return eventually("the Service " + service + " of " + namespace + " leads to a Redis")
                .ignoreExceptionsInstanceOf(JedisException.class)
                .until(() -> open(address), jedis -> "PONG".equals(jedis.ping()));
    }

    /** The address of a Service. */
    public String address(String service) {
        return client.services()
                .inNamespace(namespace)
                .withName(service)
                .get()
                .getSpec()
                .getClusterIP();
    }

    public Jedis connectTo(NodeStatus node) {
        return open(node.getIp());
    }

    private Jedis open(String address) {
        return new Jedis(
                new HostAndPort(address, 6379),
                configuration().password(administratorPassword()).build());
    }

    /** How clients connect, without a login. */
    @SuppressWarnings("deprecation") // SslOptions compares certificates with the address alone
    public DefaultJedisClientConfig.Builder configuration() {
        Map<String, String> binding = binding();
        DefaultJedisClientConfig.Builder config =
                DefaultJedisClientConfig.builder().serverDefaultProtocol().timeoutMillis(REPLY_MILLIS);
        return "true".equals(binding.get("tls"))
                ? config.ssl(true)
                        .sslSocketFactory(new NodeSocketFactory(() -> binding.get("ca.crt"), binding.get("host")))
                        .sslParameters(NodeSocketFactory.verification())
                : config;
    }

    /** Of the user with all rights; null where there is none. */
    public String administratorPassword() {
        return secrets.get("shop-users") == null ? null : secret("shop-users").get("default");
    }

    public Map<String, String> binding() {
        return secret("shop-binding");
    }

    /** The same for clients outside Kubernetes. */
    public Map<String, String> externalBinding() {
        return secret("shop-external");
    }

    private Map<String, String> secret(String name) {
        Map<String, String> data = new LinkedHashMap<>(secrets.get(name).getData());
        data.replaceAll((key, value) -> new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8));
        return data;
    }

    /** Writes {@code count} keys, each acknowledged by {@code replicas} replicas. */
    public void write(int count, int replicas) {
        try (Jedis jedis = connect("shop")) {
            IntStream.range(0, count).forEach(i -> jedis.set("key-" + i, "value-" + i));
            assertThat(jedis.waitReplicas(replicas, REPLY_MILLIS / 2)).isGreaterThanOrEqualTo(replicas);
        }
    }

    /** Waits until every node has every one of those keys. The status may name previous addresses for a while. */
    public void awaitData(int count) {
        eventually("every node of " + namespace + " has all " + count + " keys")
                .ignoreExceptionsInstanceOf(JedisException.class)
                .untilAsserted(
                        () -> assertThat(status().getNodes()).isNotEmpty().allSatisfy(node -> {
                            try (Jedis jedis = connectTo(node)) {
                                assertThat(IntStream.range(0, count)
                                                .filter(i -> !("value-" + i).equals(jedis.get("key-" + i))))
                                        .as("keys that %s lacks", node.getPod())
                                        .isEmpty();
                            }
                        }));
    }

    @Override
    public void close() {
        resource().delete();
        eventually("the pods of " + namespace + " are gone").until(pods::list, List::isEmpty);
    }
}
