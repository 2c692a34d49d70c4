package io.redtier.testkit;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.contract.KeySchema;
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
 * the test advances it, and its Redis can be stopped. Thread-safe. Close it after the test.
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
 * <p>Calls that wait, such as {@code acquire} of a held lock, use real time. So do the library's threads: a job that
 * has become due starts within about a second.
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
        Redtier.Builder builder = settings.apply(Redtier.builder()
                        .instanceName("test")
                        .limitsInMemory(false)
                        .retryFor(Duration.ZERO))
                .time(time)
                .document(onMemory(document, 1));
        this.redtier = (tls ? builder.bindingDirectory(binding.mount()) : builder).build();
    }

    /**
     * Starts the library and an in-memory Redis for each cluster of the document.
     *
     * @param document the policies; the addresses of its Redis clusters are ignored
     * @throws io.redtier.runtime.document.InvalidDocumentException if the document is invalid, with all errors
     */
    public static InMemoryRedtier start(PolicyDocument document) {
        return start(document, settings -> settings);
    }

    /**
     * Starts the kit with custom settings of the library.
     *
     * @param settings such as {@code builder -> builder.objectMapper(mapper)}. The kit sets the document and the time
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
     * Starts the kit with TLS, like a RedisCluster with {@code spec.tls.enabled}. Plaintext connections fail, and the
     * library verifies Redis with the binding's {@code ca.crt}. Java's {@code keytool} creates the CA once per process,
     * so the first start takes a second longer.
     */
    public static InMemoryRedtier startWithTls(PolicyDocument document) {
        return startWithTls(document, settings -> settings);
    }

    /**
     * Starts the kit with TLS and custom settings of the library.
     *
     * @param settings such as {@code builder -> builder.objectMapper(mapper)}. The kit sets the document, the binding
     *     and the time
     */
    public static InMemoryRedtier startWithTls(PolicyDocument document, UnaryOperator<Redtier.Builder> settings) {
        return connected(new InMemoryRedtier(document, settings, LoopbackCertificate.shared()));
    }

    /** Starts the kit like {@link #start(String)}, with TLS. */
    public static InMemoryRedtier startWithTls(String json) {
        return startWithTls(read(json));
    }

    /** Returns the library, to pass to the code under test. */
    public Redtier redtier() {
        return redtier;
    }

    /**
     * Returns the entries of the workload's binding Secret, for the app's other Redis clients. Each cluster has {@code
     * host}, {@code port}, {@code uri}, and with TLS {@code ca.crt}, named {@code <namespace>.<cluster>.<entry>}.
     */
    public Map<String, String> binding() {
        return binding.entries();
    }

    /** Returns the clock that Redis and the library share. */
    public ManualTime time() {
        return time;
    }

    /** Makes every Redis unavailable until {@link #startRedis}. The data is kept. */
    public void stopRedis() {
        servers.values().forEach(MemoryRedis::stop);
    }

    /** Makes every Redis available again, and waits until the library has reconnected. */
    public void startRedis() {
        servers.values().forEach(MemoryRedis::start);
        await("the client has reconnected to the in-memory Redis", this::isConnected);
    }

    /** Deletes all data, as a restart without persistence would. */
    public void forgetEverything() {
        servers.values().forEach(MemoryRedis::clear);
    }

    /**
     * Replaces the policies as the operator does, and waits until they are in effect.
     *
     * @param document policies for the same workload and the same Redis clusters; the generation is ignored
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
