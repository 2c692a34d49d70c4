package io.redtier.runtime.policy;

import static io.redtier.runtime.testing.Documents.CLUSTER;
import static io.redtier.runtime.testing.Documents.document;
import static io.redtier.runtime.testing.Documents.standalone;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.runtime.testing.RoundTrips;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;

class StoredDocumentIT {
    private static final String KEY = "the-document";

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static String json(PolicyDocument document) {
        return new String(PolicyDocuments.write(document), StandardCharsets.UTF_8);
    }

    @Test
    void onlyAChangedDocumentIsReadWhole() throws IOException {
        PolicyDocument first = document(standalone(REDIS.server().address()));
        ConnectionSettings settings = new ConnectionSettings(Path.of("none"), Duration.ofSeconds(10), 4, true);
        try (RedisConnection connection = new RedisConnection(
                        CLUSTER, standalone(REDIS.server().address()), settings, new SimpleMeterRegistry());
                Jedis redis = REDIS.server().connect()) {
            StoredDocument stored = new StoredDocument(connection);
            assertThat(stored.readIfChanged(KEY, first)).isEmpty();
            redis.set(KEY, json(first));
            assertThat(stored.readIfChanged(KEY, first)).isPresent();
            assertThat(RoundTrips.during(REDIS.server(), KEY, () -> assertThat(stored.readIfChanged(KEY, first))
                            .isEmpty()))
                    .singleElement()
                    .asString()
                    .contains("GETRANGE");
            redis.set(KEY, json(first.withGeneration(2)));
            assertThat(stored.readIfChanged(KEY, first)).isPresent();
            assertThat(stored.readIfChanged(KEY, first.withGeneration(3)))
                    .as("another one is in force")
                    .isPresent();
        }
    }
}
