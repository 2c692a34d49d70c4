package io.redtier.operator.rediscluster.users;

import static io.redtier.testredis.Waits.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.acl.AclUser;
import io.redtier.testredis.RedisProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.redisson.Redisson;
import org.redisson.api.RLock;
import org.redisson.api.RMapCache;
import org.redisson.api.RSemaphore;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import redis.clients.jedis.Jedis;

/** The users of the example for libraries may do what these libraries need, and touch nothing of others. */
class LibraryUsersIT {

    private static final String PASSWORD = "secret";

    @TempDir
    Path directory;

    private RedisProcess server;
    private Jedis jedis;

    @BeforeEach
    void defineTheUsersOfTheExample() throws IOException {
        server = RedisProcess.withPassword(directory, PASSWORD);
        jedis = server.connect();
        RedisCluster example = Serialization.unmarshal(
                Files.readString(Path.of("../crds/examples/rediscluster-libraries.yaml")), RedisCluster.class);
        example.getSpec()
                .getAuth()
                .getUsers()
                .forEach(spec -> jedis.aclSetUser(
                        spec.getName(),
                        AclUser.withPassword(spec.getName(), spec.getName(), SpecUsers.rules(spec))
                                .definition()
                                .toArray(String[]::new)));
    }

    @AfterEach
    void stop() {
        jedis.close();
        server.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"bullmq", "celery"})
    void itMayDoWhatTheLibrarySends(String library) throws IOException {
        try (Stream<String> sent = Files.lines(Path.of("src/test/resources/libraries", library + ".txt"))) {
            List<String> lines = sent.filter(line -> !line.startsWith("#")).toList();
            assertThat(lines).hasSizeGreaterThan(40).allSatisfy(line -> assertThat(dryRun(library, line))
                    .isEqualTo("OK"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"bullmq", "celery", "redisson"})
    void itTouchesNothingOfOthers(String library) {
        assertThat(List.of(
                        "GET catalog:1",
                        "DEL catalog:1",
                        "PUBLISH catalog:news x",
                        "PSUBSCRIBE *",
                        "KEYS *",
                        "SCAN 0",
                        "FLUSHALL",
                        "CLIENT LIST",
                        "CONFIG GET *",
                        "SCRIPT FLUSH"))
                .allSatisfy(line -> assertThat(dryRun(library, line)).contains("permissions"));
    }

    private String dryRun(String user, String line) {
        String[] words = line.split(" ");
        return jedis.aclDryRun(user, words[0], Stream.of(words).skip(1).toArray(String[]::new));
    }

    @Test
    void redissonLocksWaitAndCachesExpire() throws Exception {
        RedissonClient redisson = redisson();
        try {
            for (RLock lock : List.of(redisson.getLock("shop:lock"), redisson.getFairLock("shop:fair"))) {
                assertThat(lock.tryLock()).isTrue();
                CountDownLatch waits = new CountDownLatch(1);
                CompletableFuture<Boolean> other = CompletableFuture.supplyAsync(
                        () -> {
                            waits.countDown();
                            try {
                                return lock.tryLock(20, 10, TimeUnit.SECONDS);
                            } catch (InterruptedException e) {
                                throw new IllegalStateException(e);
                            }
                        },
                        Thread.ofPlatform().daemon()::start);
                waits.await();
                lock.unlock();
                assertThat(other.get(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
            }
            RSemaphore semaphore = redisson.getSemaphore("shop:semaphore");
            semaphore.trySetPermits(1);
            assertThat(semaphore.tryAcquire(1)).isTrue();
            semaphore.release();
            RMapCache<String, String> cache = redisson.getMapCache("shop:cache");
            cache.put("a", "b", 1, TimeUnit.MINUTES);
            assertThat(cache.readAllMap()).isEqualTo(Map.of("a", "b"));
            redisson.getTopic("shop:news").publish("x");
            assertThatThrownBy(() -> redisson.getBucket("catalog:1").get()).hasMessageContaining("NOPERM");
        } finally {
            redisson.shutdown();
        }
    }

    private RedissonClient redisson() {
        Config config = new Config();
        config.setUsername("redisson").setPassword("redisson");
        config.useSingleServer()
                .setAddress("redis://" + server.host() + ":6379")
                .setConnectionMinimumIdleSize(1)
                .setConnectionPoolSize(4);
        return Redisson.create(config);
    }
}
