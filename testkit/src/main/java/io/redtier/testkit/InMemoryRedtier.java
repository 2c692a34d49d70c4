package io.redtier.testkit;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.testkit.manifests.ManifestSupport;
import io.redtier.testkit.redis.MemoryRedis;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/**
 * A {@link Redtier} for tests: the library itself, on an in-memory Redis. It needs no server, its clock moves only when
 * the test advances it, and its Redis can be stopped. Thread-safe; to be closed.
 *
 * <pre>{@code
 * try (InMemoryRedtier kit = InMemoryRedtier.start(document)) {
 *     Shop shop = new Shop(kit.redtier());
 *     shop.product("42");
 *     kit.time().advance(Duration.ofHours(1));
 *     kit.stopRedis();
 * }
 * }</pre>
 *
 * <p>What waits, such as {@code acquire} of a lock that another has, waits in real time. So do the library's own
 * threads: a job that has become due is taken within about a second.
 */
public final class InMemoryRedtier implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final ManualTime time = new ManualTime(Instant.parse("2026-01-01T00:00:00Z"));
    private final Map<String, MemoryRedis> servers = new TreeMap<>();
    private final Binding binding = new Binding();
    private final boolean tls;
    private final Redtier redtier;

    /** @param certificate of all Redis; null without TLS */
    private InMemoryRedtier(
            PolicyDocument document, UnaryOperator<Redtier.Builder> settings, LoopbackCertificate certificate) {
        this.tls = certificate != null;
        document.clusters()
                .keySet()
                .forEach(cluster -> servers.put(
                        cluster,
                        tls ? new MemoryRedis(time.clock(), certificate.sockets()) : new MemoryRedis(time.clock())));
        servers.forEach((name, redis) -> binding.add(name, redis.address(), tls ? certificate.authority() : null));
        // Otherwise a rate limit would notice forgetEverything() and stopRedis() only when the test advances the time.
        Redtier.Builder builder = settings.apply(
                        Redtier.builder().instanceName("test").limitsInMemory(false))
                .time(time)
                .document(onMemory(document, 1));
        this.redtier = (tls ? builder.bindingDirectory(binding.mount()) : builder).build();
    }

    /**
     * Starts.
     *
     * @param document the policies; where its Redis clusters are does not matter
     * @throws io.redtier.runtime.document.InvalidDocumentException with all errors if anything is wrong with it
     */
    public static InMemoryRedtier start(PolicyDocument document) {
        return start(document, settings -> settings);
    }

    /**
     * Starts with other settings than the default ones.
     *
     * @param settings such as {@code builder -> builder.objectMapper(mapper)}; its document and time are the kit's
     */
    public static InMemoryRedtier start(PolicyDocument document, UnaryOperator<Redtier.Builder> settings) {
        return connected(new InMemoryRedtier(document, settings, null));
    }

    private static InMemoryRedtier connected(InMemoryRedtier kit) {
        try {
            // Else the first calls would go without Redis.
            await("the client is connected to the in-memory Redis", kit::isConnected);
            return kit;
        } catch (IllegalStateException e) {
            kit.close();
            throw e;
        }
    }

    /**
     * Starts with the policies of a text. That is a policy document, such as {@code policies.json} of a ConfigMap that the
     * operator has published, or the {@linkplain PolicyManifests Kubernetes manifests} of one workload.
     *
     * @throws io.redtier.runtime.document.InvalidDocumentException with all errors if anything is wrong with it
     */
    public static InMemoryRedtier start(String json) {
        return start(read(json));
    }

    private static PolicyDocument read(String text) {
        return ManifestSupport.isManifest(text)
                ? PolicyManifests.parse(text).document()
                : PolicyDocuments.read(text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * As {@link #start(PolicyDocument)}, with TLS as a RedisCluster with {@code spec.tls.enabled} has it: connections
     * without TLS fail, and the library verifies Redis by {@code ca.crt} of its binding. The authority is made for this
     * process, by {@code keytool} of Java; the first start takes a second longer.
     */
    public static InMemoryRedtier startWithTls(PolicyDocument document) {
        return startWithTls(document, settings -> settings);
    }

    /**
     * As {@link #start(PolicyDocument, UnaryOperator)}, with TLS.
     *
     * @param settings such as {@code builder -> builder.objectMapper(mapper)}; its document, binding and time are the kit's
     */
    public static InMemoryRedtier startWithTls(PolicyDocument document, UnaryOperator<Redtier.Builder> settings) {
        return connected(new InMemoryRedtier(document, settings, LoopbackCertificate.shared()));
    }

    /** As {@link #start(String)}, with TLS. */
    public static InMemoryRedtier startWithTls(String json) {
        return startWithTls(read(json));
    }

    /** What the application under test is given. */
    public Redtier redtier() {
        return redtier;
    }

    /**
     * What the workload's binding Secret has for these Redis: {@code host}, {@code port}, {@code uri}, with TLS {@code
     * ca.crt}; of each as {@code <namespace>.<cluster>.<entry>}. For other clients of the app.
     */
    public Map<String, String> binding() {
        return binding.entries();
    }

    /** Of Redis and of the library alike. */
    public ManualTime time() {
        return time;
    }

    /** From now on no Redis answers, until {@link #startRedis}. What is stored stays. */
    public void stopRedis() {
        servers.values().forEach(MemoryRedis::stop);
    }

    /** Redis answers again; returns when the library has noticed. */
    public void startRedis() {
        servers.values().forEach(MemoryRedis::start);
        await("the client has reconnected to the in-memory Redis", this::isConnected);
    }

    /** Redis forgets all that is stored, as after a restart without persistence. */
    public void forgetEverything() {
        servers.values().forEach(MemoryRedis::clear);
    }

    /**
     * Puts other policies in force, as the operator does; returns when they are.
     *
     * @param document of the same workload and the same Redis clusters; its generation does not matter
     */
    public void apply(PolicyDocument document) {
        long generation = redtier.generation() + 1;
        String json = new String(PolicyDocuments.write(onMemory(document, generation)), StandardCharsets.ISO_8859_1);
        String key = KeySchema.policyKey(document.workload());
        servers.values().forEach(redis -> {
            redis.run(List.of("SET", key, json));
            redis.run(List.of("PUBLISH", KeySchema.policyChannel(document.workload()), Long.toString(generation)));
        });
        await("the policies are in effect", () -> redtier.generation() == generation);
    }

    private PolicyDocument onMemory(PolicyDocument document, long generation) {
        try {
            ObjectNode tree = (ObjectNode) JSON.readTree(PolicyDocuments.write(document));
            tree.put("generation", generation).remove("revision");
            ObjectNode clusters = tree.putObject("clusters");
            servers.forEach((name, redis) -> clusters.putObject(name)
                    .put("mode", "Standalone")
                    .put("tls", tls)
                    .put("bindingPath", tls ? Binding.path(name) : "")
                    .putArray("endpoints")
                    .add(redis.address()));
            return PolicyDocuments.read(JSON.writeValueAsBytes(tree));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean isConnected() {
        return !redtier.health().clusters().containsValue(false);
    }

    private static void await(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        try {
            while (!condition.getAsBoolean()) {
                if (System.nanoTime() - deadline >= 0) {
                    throw new IllegalStateException("timed out after " + PATIENCE + " waiting until " + what);
                }
                Thread.sleep(1);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting until " + what, e);
        }
    }

    @Override
    public void close() {
        redtier.close();
        servers.values().forEach(MemoryRedis::close);
        binding.close();
    }
}
