package io.redtier.operator.externalredis;

import static io.redtier.operator.externalredis.ServiceProfile.ELASTICACHE;
import static io.redtier.operator.externalredis.ServiceProfile.ELASTICACHE_SERVERLESS;
import static io.redtier.operator.externalredis.ServiceProfile.REDIS_CLOUD;
import static io.redtier.operator.externalredis.ServiceProfile.WITHOUT_TIME;
import static io.redtier.operator.externalredis.ServiceUser.CONNECTOR;
import static io.redtier.operator.externalredis.ServiceUser.SAFE;
import static io.redtier.operator.externalredis.ServiceUser.condition;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.compiler.rules.Acceptance;
import io.redtier.compiler.rules.Resolution;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.operator.connection.Transport;
import io.redtier.operator.policy.redis.RedisDocuments;
import io.redtier.runtime.Cache;
import io.redtier.runtime.LockHandle;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.contract.KeySchema;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ServerSocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.Jedis;

/** What happens on simulated services that forbid PUBLISH to another slot, INFO or TIME inside scripts. */
class RestrictedScriptsIT {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final String GENERATION = KeySchema.generationKey("catalog:", "items");
    private static final String CACHE = "caches: {items: {ttl: 1h}}\n";
    private static final String NEAR_CACHE = "caches: {items: {ttl: 1h, nearCache: {ttl: 1h}}}\n";
    private static final String LOCK = "locks: {payment: {lease: 1m, fencing: false}}\n";

    private final RedisDocuments documents = new RedisDocuments(CONNECTOR);

    @TempDir
    Path directory;

    private SimulatedService service;
    private ServiceUser user;

    @AfterEach
    void stop() throws IOException {
        service.close();
    }

    static Stream<ServiceProfile> withAndWithoutPublish() {
        return Stream.of(ELASTICACHE, ELASTICACHE_SERVERLESS);
    }

    static Stream<ServiceProfile> withoutMemory() {
        return Stream.of(REDIS_CLOUD, ELASTICACHE_SERVERLESS);
    }

    @ParameterizedTest
    @MethodSource("withAndWithoutPublish")
    void onlyARefusedMessageTakesASecondCommand(ServiceProfile profile) throws IOException {
        ExternalRedis external = start(profile);
        long expected = profile.equals(ELASTICACHE) ? 1 : 2;
        try (Redtier redtier = library(external, NEAR_CACHE + LOCK)) {
            Cache<String> cache = redtier.cache("items", String.class);
            // Each command is counted by its message.
            Map<String, Runnable> calls = Map.of(
                    "items:stored", () -> cache.put("stored", "value"),
                    "items:removed", () -> cache.invalidate("removed"),
                    "items!", cache::invalidateAll);
            calls.forEach((message, call) ->
                    assertThat(commands(message, call)).as(message).isEqualTo(expected));
            assertThat(commands(
                            "items!",
                            () -> documents.startGeneration(user.endpoint(external), "catalog:", "items", HOUR)))
                    .isEqualTo(expected);
            // The lock's key is in the acquisition, the release and the message.
            assertThat(commands(
                            "payment:{order}",
                            () -> redtier.lock("payment").acquire("order").close()))
                    .isEqualTo(1 + expected);
        }
    }

    /** Counts the second run, for which the server knows the script. */
    private long commands(String text, Runnable call) {
        call.run();
        long before = service.commandsWith(text);
        call.run();
        return service.commandsWith(text) - before;
    }

    @Test
    void aPurgeWhoseMessageIsDeniedIsComplete() throws IOException {
        ExternalRedis external = start(ELASTICACHE);
        try (Jedis backend = service.backend()) {
            backend.aclSetUser("default", "resetchannels");

            documents.startGeneration(user.endpoint(external), "catalog:", "items", HOUR);

            assertThat(backend.exists(GENERATION)).isTrue();
        }
    }

    @Test
    void aChangeThatNearCachesCannotReceiveFails() throws IOException {
        ExternalRedis external = start(ELASTICACHE_SERVERLESS);
        try (Redtier redtier = library(external, NEAR_CACHE);
                Jedis backend = service.backend()) {
            Cache<String> cache = redtier.cache("items", String.class);
            assertThat(cache.put("1", "value")).isTrue();

            backend.aclSetUser("default", "-publish");

            assertThat(cache.put("2", "value")).isFalse();
            assertThat(cache.invalidateAll(List.of("3", "4"))).isFalse();
        }
    }

    @ParameterizedTest
    @MethodSource("withoutMemory")
    void aPurgeSurvivesTheEvictionOfItsRecords(ServiceProfile profile) throws IOException {
        ExternalRedis external = start(profile);
        try (Redtier redtier = library(external, CACHE);
                Jedis backend = service.backend()) {
            Cache<String> cache = redtier.cache("items", String.class);
            cache.get("42", key -> "old");
            eventually("the instance can detect a loss").until(() -> backend.exists(GENERATION));

            documents.startGeneration(user.endpoint(external), "catalog:", "items", HOUR);
            backend.del(GENERATION, KeySchema.generationCopyKey("catalog:", "items"));

            eventually("the value is purged")
                    .until(() -> "new".equals(cache.get("42", key -> "new").value()));
            assertThat(cache.get("42", key -> "newer").value()).isEqualTo("new");
        }
    }

    @ParameterizedTest
    @MethodSource("io.redtier.operator.externalredis.ManagedServicesIT#profiles")
    void theStatusSaysWhetherThereIsAReserve(ServiceProfile profile) throws IOException {
        ExternalRedis external = start(profile);
        Acceptance verdict = ExternalPolicies.verdict(ExternalPolicies.resolve(external, CACHE));

        assertThat(condition(external, "ScriptsSupported").getReason())
                .isEqualTo(profile.hidesMemoryFromScripts() ? "MemoryHidden" : "Supported");
        assertThat(verdict.isAccepted()).isTrue();
        assertThat(verdict.warnings())
                .hasSize(profile.hidesMemoryFromScripts() ? 1 : 0)
                .allMatch(warning -> warning.contains("spec.caches.items") && warning.contains("reserve"));
    }

    @Test
    void withoutTimeEveryEntryThatNeedsItIsRejected() throws IOException {
        ExternalRedis external = start(WITHOUT_TIME);

        Resolution resolution = ExternalPolicies.resolve(external, LibraryWorkout.POLICY, LibraryWorkout.LIMITS);

        assertThat(ExternalPolicies.verdictOnLimits(resolution).isAccepted()).isFalse();
        assertThat(ExternalPolicies.verdictOnLimits(resolution).message()).contains("spec.limits.", "TIME");
        assertThat(ExternalPolicies.verdict(resolution).isAccepted()).isFalse();
        assertThat(ExternalPolicies.verdict(resolution).message())
                .contains("spec.caches.near", "spec.caches.carts", "spec.locks.payment", "spec.queues.mail", "TIME")
                .doesNotContain("spec.caches.items", "spec.caches.through", "spec.caches.pages");
        assertThat(condition(external, "Ready").getStatus()).isEqualTo("True");
        assertThat(condition(external, "ScriptsSupported").getReason()).isEqualTo("NoTime");
    }

    @Test
    void withoutTimeCachesAndLocksWorkAndAPurgeChangesNothing() throws IOException {
        ExternalRedis external = start(WITHOUT_TIME);
        String entries = """
                caches:
                  items: {ttl: 1h, nearCache: {ttl: 1h}, loadLimit: {maxConcurrent: 10}}
                  through: {ttl: 1h, strategy: WriteThrough}
                """ + LOCK;
        assertThat(ExternalPolicies.verdict(ExternalPolicies.resolve(external, entries))
                        .warnings())
                .anySatisfy(warning -> assertThat(warning).contains("TIME", "purge"));

        try (Redtier redtier = library(external, entries);
                Jedis backend = service.backend()) {
            Cache<String> cache = redtier.cache("items", String.class);
            assertThat(cache.get("1", key -> "loaded").source()).isEqualTo(Lookup.Source.LOADED);
            assertThat(cache.putAll(Map.of("2", "stored", "3", "stored"))).isTrue();
            assertThat(cache.invalidate("3")).isTrue();
            assertThat(redtier.cache("through", String.class).put("4", "written", (key, value) -> {}))
                    .isTrue();
            for (int i = 0; i < 2; i++) {
                try (LockHandle held = redtier.lock("payment").acquire("order")) {
                    assertThat(held.fencingToken()).isEmpty();
                }
            }
            assertThatThrownBy(() -> documents.startGeneration(user.endpoint(external), "catalog:", "items", HOUR))
                    .hasMessageContaining("not allowed from script");

            assertThat(backend.exists(GENERATION)).isFalse();
            assertThat(Stream.of("1", "2", "3")
                            .map(key -> cache.get(key, any -> "new").value()))
                    .containsExactly("loaded", "stored", "new");
        }
    }

    @Test
    void aUserThatMayNotUseTheKeysOfTheProbeIsStillProbed() throws IOException {
        start(ELASTICACHE);
        try (Jedis backend = service.backend()) {
            backend.aclSetUser("default", "resetkeys", "~catalog:*");
            assertThat(user.observe(SAFE).getStatus().getMissingCommands()).isNull();

            backend.aclSetUser("default", "-time");
            ExternalRedis external = user.observe(SAFE);

            assertThat(external.getStatus().getMissingCommands()).isEqualTo(List.of("TIME"));
            assertThat(condition(external, "Ready").getStatus()).isEqualTo("True");
        }
    }

    private ExternalRedis start(ServiceProfile profile) throws IOException {
        service = new SimulatedService(profile, directory, ServerSocketFactory.getDefault());
        user = new ServiceUser(service, profile, Transport.PLAIN, directory);
        return user.observe(SAFE);
    }

    private Redtier library(ExternalRedis external, String entries) throws IOException {
        return user.library(
                ExternalPolicies.resolve(external, entries)
                        .document()
                        .orElseThrow()
                        .withGeneration(1),
                "catalog-0");
    }
}
