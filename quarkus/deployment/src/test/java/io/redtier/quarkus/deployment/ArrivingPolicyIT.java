package io.redtier.quarkus.deployment;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.cache.CacheInvalidate;
import io.quarkus.cache.CacheKey;
import io.quarkus.cache.CacheResult;
import io.quarkus.test.QuarkusUnitTest;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An arriving policy purges a cache only if the instance has missed a change. */
class ArrivingPolicyIT {
    @RegisterExtension
    static final QuarkusUnitTest APP = RealRedis.attachTo(new QuarkusUnitTest())
            .withApplicationRoot(app -> app.addClasses(Products.class, RealRedis.class))
            .overrideConfigKey("quarkus.cache.type", "redtier")
            .overrideConfigKey("redtier.policy-directory", directory())
            .overrideConfigKey("redtier.command-timeout", "10s");

    @Singleton
    public static class Products {
        @CacheResult(cacheName = "products")
        public String find(@CacheKey String id, String row) {
            return row;
        }

        @CacheInvalidate(cacheName = "products")
        public void evict(String id) {}
    }

    @Inject
    Redtier redtier;

    @Inject
    Products products;

    @ConfigProperty(name = "redtier.redis.address")
    String address;

    @ConfigProperty(name = "redtier.policy-directory")
    Path policies;

    private static String directory() {
        try {
            return Files.createTempDirectory("redtier-policies").toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void offer(PolicyDocument document) throws IOException {
        long generation = redtier.generation() + 1;
        Path next = Files.write(policies.resolve("next"), PolicyDocuments.write(document.withGeneration(generation)));
        Files.move(next, policies.resolve("policies.json"), StandardCopyOption.ATOMIC_MOVE);
        eventually().until(redtier::generation, current -> current == generation);
        Instances.awaitConnected(redtier);
    }

    @Test
    void aReadPurgesNothingAndAnEvictionPurgesTheCache() throws IOException {
        PolicyDocument declared = Documents.cacheDocument(address, "\"ttl\": \"1h\"");
        PolicyDocument empty = PolicyDocument.of(Documents.WORKLOAD, Map.of(), Map.of(), Map.of(), Map.of());
        offer(declared);
        products.find("1", "old");

        offer(empty);
        assertThat(products.find("1", "uncached")).isEqualTo("uncached");
        offer(declared);
        assertThat(products.find("1", "new")).isEqualTo("old");

        offer(empty);
        products.evict("1");
        offer(declared);
        assertThat(products.find("1", "new")).isEqualTo("new");
    }
}
