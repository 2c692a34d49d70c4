package io.redtier.sidecar;

import static io.redtier.sidecar.ApiWorld.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.sidecar.api.ApiLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The last good value in the local API. */
@Timeout(300)
class LocalApiStaleIT {
    private static final String POLICIES = """
            caches.c.ttl=1h
            caches.c.stampede-protection.lease=10m
            caches.c.stale-if-error.fresh-for=1ms
            caches.c.stale-if-error.retry-after=10m
            caches.c.stale-if-error.answers=java.lang.SecurityException
            """;
    private static final String KEYS = "caches/c/keys/";

    @Test
    void aFailedLoadGetsTheStoredValueUnlessItWasRemoved(@TempDir Path directory) throws IOException {
        try (ApiWorld world = new ApiWorld(directory, POLICIES, ApiLimits.DEFAULT, Map.of())) {
            Map<String, Object> stale = Map.of("status", "stale", "value", 7);
            String lease = reload(world, KEYS + "failing");
            assertThat(world.call("GET", KEYS + "failing").json().getMap()).isEqualTo(stale);
            assertThat(world.call("DELETE", lease + "?failed=true").json().getMap())
                    .isEqualTo(stale);
            assertThat(world.call("GET", KEYS + "failing").json().getMap()).isEqualTo(stale);

            lease = reload(world, KEYS + "invalidated");
            world.call("DELETE", KEYS + "invalidated");
            assertThat(world.call("DELETE", lease + "?failed=true").status()).isEqualTo(204);

            assertThat(world.call("DELETE", reload(world, KEYS + "denied") + "?remove=true")
                            .status())
                    .isEqualTo(204);
            assertThat(world.call("DELETE", lease(world, KEYS + "denied") + "?failed=true")
                            .status())
                    .isEqualTo(204);
        }
    }

    private static String reload(ApiWorld world, String key) {
        world.call("PUT", key, "7");
        return lease(world, key);
    }

    private static String lease(ApiWorld world, String key) {
        return key + "/leases/"
                + patiently()
                        .until(() -> world.call("GET", key), read -> read.get("status")
                                .equals("miss"))
                        .get("lease");
    }
}
