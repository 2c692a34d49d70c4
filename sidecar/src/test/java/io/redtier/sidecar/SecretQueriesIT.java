package io.redtier.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.LimitEntry;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

@Timeout(180)
class SecretQueriesIT {

    @Test
    void keepsSecretParametersOutOfRedisKeys(@TempDir Path directory) throws Exception {
        Map<String, LimitEntry> limits = new GatewayDocuments("unused:1", "unused:1")
                .limit(
                        "api",
                        "keys",
                        "{'rate':{'limit':100000,'window':'1h'},'key':[{'from':'Query','name':'api_key','secret':true}]}")
                .ofWorkload("api")
                .limits();
        try (CachingWorld world = new CachingWorld(directory, Map.of("pages", CachingWorld.cache("/page")), limits);
                Jedis redis = new Jedis(world.redis.host(), 6379)) {
            world.origin.answer("/page", request -> request.response().end(request.query()));

            for (String query : List.of("api_key=hidden1", "api_key=hidden2", "a=1&API%5FKEY=hidden3", "page=2")) {
                assertThat(world.hit("/page?" + query).body()).isEqualTo(query);
            }

            assertThat(redis.keys("*hidden*")).isEmpty();
            assertThat(redis.keys("*page=2*")).isNotEmpty();
        }
    }
}
