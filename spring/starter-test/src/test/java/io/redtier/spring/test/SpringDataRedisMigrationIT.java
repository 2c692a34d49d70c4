package io.redtier.spring.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.testing.Instances;
import io.redtier.spring.cache.RedtierCacheManager;
import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import redis.clients.jedis.Jedis;

/** Runs one unchanged application on Spring Data Redis, and then on Redtier with the same Redis. */
class SpringDataRedisMigrationIT {

    public record Row(String query, int version) implements Serializable {}

    static final class Database {
        final List<String> queries = new ArrayList<>();
        final Map<Integer, Integer> versions = new HashMap<>(Map.of(1, 0, 2, 0));

        Row select(String table, int id) {
            queries.add(table + id);
            return versions.containsKey(id) ? new Row(table + id, versions.get(id)) : null;
        }
    }

    @EnableAutoConfiguration
    @EnableCaching
    static class Application {}

    static class Users {
        private final Database database;

        Users(Database database) {
            this.database = database;
        }

        @Cacheable("userProfiles")
        public Row profile(int id) {
            return database.select("profile", id);
        }

        @Cacheable("userprofiles")
        public Row summary(int id) {
            return database.select("summary", id);
        }

        @Cacheable(cacheNames = "com.example.User.roles", sync = true)
        public Row roles(int id) {
            return database.select("roles", id);
        }

        @Cacheable("user:settings")
        public Row settings(int id) {
            return database.select("settings", id);
        }

        @CachePut("userProfiles")
        @CacheEvict({"com.example.User.roles", "user:settings"})
        public Row update(int id) {
            return new Row("profile" + id, database.versions.merge(id, 1, Integer::sum));
        }

        @CacheEvict(cacheNames = "userprofiles", allEntries = true)
        public void clearSummaries() {}
    }

    private record Run(List<Row> answers, List<String> queries) {}

    @Test
    void theApplicationGivesTheSameAnswersWithoutMoreQueries() throws IOException {
        try (RedisServers servers = new RedisServers()) {
            RedisServers.Server redis = servers.primary();
            Run before = run(onSpringDataRedis(redis), RedisCacheManager.class);
            Run after = run(onRedtier(redis), RedtierCacheManager.class);

            assertThat(before.queries())
                    .as("12 first reads, 2 after the update and 3 after clearing")
                    .hasSize(17);
            assertThat(after).isEqualTo(before);
            try (Jedis jedis = redis.connect()) {
                for (String cache :
                        List.of("userProfiles", "userprofiles", "com.example.User.roles", "user-settings-8d744ba4")) {
                    assertThat(jedis.keys("app:" + cache + ":{*")).as(cache).hasSizeGreaterThanOrEqualTo(3);
                }
            }
        }
    }

    /** Both dependencies are on the class path, so this disables Redtier's starter and adds the other's connection factory. */
    private static SpringApplicationBuilder onSpringDataRedis(RedisServers.Server redis) {
        List<String> starter = ImportCandidates.load(AutoConfiguration.class, null).getCandidates().stream()
                .filter(name -> name.startsWith("io.redtier."))
                .toList();
        return application()
                .initializers((GenericApplicationContext context) -> context.registerBean(
                        JedisConnectionFactory.class,
                        () -> new JedisConnectionFactory(new RedisStandaloneConfiguration("127.0.0.1", redis.port()))))
                .properties(
                        "spring.autoconfigure.exclude=" + String.join(",", starter),
                        "spring.cache.type=redis",
                        "spring.cache.redis.time-to-live=1h");
    }

    private static SpringApplicationBuilder onRedtier(RedisServers.Server redis) {
        SpringApplicationBuilder application =
                application().properties("redtier.redis.address=" + redis.address(), "redtier.command-timeout=10s");
        for (String cache : List.of(".userProfiles", ".userprofiles", ".com.example.User.roles", "[user:settings]")) {
            application.properties(
                    Map.of("redtier.caches" + cache + ".ttl", "1h", "redtier.caches" + cache + ".negative-ttl", "1h"));
        }
        return application;
    }

    private static SpringApplicationBuilder application() {
        return new SpringApplicationBuilder(Application.class, Database.class, Users.class)
                .web(WebApplicationType.NONE)
                .properties("spring.main.banner-mode=off");
    }

    private static Run run(SpringApplicationBuilder builder, Class<? extends CacheManager> manager) {
        try (ConfigurableApplicationContext application = builder.run()) {
            assertThat(application.getBean(CacheManager.class)).isInstanceOf(manager);
            application.getBeanProvider(Redtier.class).ifAvailable(Instances::awaitConnected);
            Users users = application.getBean(Users.class);
            List<Row> answers = new ArrayList<>();
            readAll(users, answers);
            users.update(1);
            readAll(users, answers);
            users.clearSummaries();
            readAll(users, answers);
            readAll(users, answers);
            return new Run(answers, application.getBean(Database.class).queries);
        }
    }

    /** User 3 does not exist. */
    private static void readAll(Users users, List<Row> answers) {
        for (int id = 1; id <= 3; id++) {
            answers.add(users.profile(id));
            answers.add(users.summary(id));
            answers.add(users.roles(id));
            answers.add(users.settings(id));
        }
    }
}
