package io.redtier.quarkus.deployment.devservices;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Redtier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DevRedisIT {
    @TempDir
    Path resources;

    /** As an editor does that writes it at once. */
    private void write(String policies) throws IOException {
        Path next = Files.writeString(resources.resolve("next"), policies);
        Files.move(next, resources.resolve("policies.json"), java.nio.file.StandardCopyOption.REPLACE_EXISTING);
    }

    @Test
    void aChangeOfTheFileTakesEffectWhileTheAppRuns() throws IOException {
        try (DevRedis redis =
                new DevRedis(new DevSource(List.of(), List.of(resources.resolve("policies.json")), "default", ""))) {
            redis.start();
            try (Redtier redtier = Redtier.builder()
                    .policyDirectory(Path.of(redis.policyDirectory()))
                    .bindingDirectory(Path.of(redis.bindingDirectory()))
                    .build()) {
                assertThat(redtier.health().policyLoaded()).isFalse();
                write("{\"caches\": {\"products\": {\"ttl\": \"1h\"}}}");
                awaitGeneration(redtier, 1);
                write("{\"caches\": {\"products\": {\"ttl\": \"1 fortnight\"}}}");
                write("{\"caches\": {\"products\": {\"ttl\": \"2h\"}}}");
                awaitGeneration(redtier, 2);
            }
        }
    }

    @Test
    void changedSettingsReplaceTheSource() throws IOException {
        write("{\"caches\": {\"products\": {\"ttl\": \"1h\"}}}");
        try (DevRedis redis =
                new DevRedis(new DevSource(List.of(resources.resolve("k9s")), List.of(), "default", ""))) {
            redis.start();
            assertThat(redis.manifestProblem().orElseThrow()).contains("k9s does not exist");

            redis.use(new DevSource(List.of(), List.of(resources.resolve("policies.json")), "default", ""));
            assertThat(redis.manifestProblem()).isEmpty();
            assertThat(Path.of(redis.policyDirectory(), "policies.json"))
                    .content()
                    .contains("products");
        }
    }

    private static void awaitGeneration(Redtier redtier, long generation) {
        eventually("document " + generation + " is in force").until(() -> redtier.generation() == generation);
    }
}
