package io.redtier.manifests.render;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LocalRedisTest {

    @ParameterizedTest
    @CsvSource({
        "localhost, localhost:6379, false, , ",
        "redis://my_redis:7000/0, my_redis:7000, false, , ",
        "rediss://[::1], [::1]:6379, true, , ",
        "redis://:secret@redis, redis:6379, false, '', secret",
        "redis://secret@redis, redis:6379, false, '', secret",
        "redis://a%3Ab?c#d@redis, redis:6379, false, '', a:b?c#d",
        "redis://ann%:@redis, redis:6379, false, , ",
        "redis://ann:a+b%2Fc:@@redis, redis:6379, false, ann, a+b/c:@"
    })
    void readsAUrl(String url, String endpoint, boolean tls, String username, String password) {
        LocalRedis redis = LocalRedis.parse(url);

        assertThat(redis.endpoint()).isEqualTo(endpoint);
        assertThat(redis.tls()).isEqualTo(tls);
        assertThat(redis.credentials().get("redis-url.username")).isEqualTo(username);
        assertThat(redis.credentials().get("redis-url.password")).isEqualTo(password);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "http://:secret@redis", "redis://:secret@redis/1", "redis:65536", "redis://:secret%@redis"})
    void rejectsOtherUrlsWithoutQuotingThem(String url) {
        assertThatThrownBy(() -> LocalRedis.parse(url))
                .hasMessageStartingWith("not a Redis URL")
                .hasMessageNotContaining("secret");
    }
}
