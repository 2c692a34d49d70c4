package io.redtier.operator.rediscluster.redis;

import static io.redtier.operator.rediscluster.plan.DownAfterStep.LOWERED_MILLIS;
import static io.redtier.operator.rediscluster.plan.DownAfterStep.STAGGER_MILLIS;
import static io.redtier.operator.rediscluster.redis.LocalSentinels.SENTINELS;
import static io.redtier.testredis.Waits.LIMIT;
import static io.redtier.testredis.Waits.eventually;
import static io.redtier.testredis.Waits.throughout;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.plan.DownAfterStep.Lower;
import io.redtier.operator.rediscluster.plan.SentinelView;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Real sentinels have the lowered downAfter only for their election, also if no reconciliation follows. */
class LoweredDownAfterIT {

    private static final Duration DOWN_AFTER = Duration.ofMinutes(2);
    private static final String SETTING = "down-after-milliseconds ";

    @TempDir
    Path directory;

    @Test
    void aStallOfTheNewPrimaryCausesNoSecondFailover() throws IOException {
        try (LocalSentinels shop = start()) {
            String crashed = shop.untilHealthy();
            String address = shop.pods.ip(crashed);
            eventually("each sentinel knows both replicas").until(() -> shop.observe()
                    .watches()
                    .allMatch(watch -> watch.replicas().size() == 2));
            // The third sentinel only votes, so that the votes cannot split.
            List<SentinelView> candidates = shop.observe().sentinels().subList(0, 2);
            shop.pods.kill(crashed);

            shop.execute(new Lower(candidates, address, "test"));

            String promoted = await("a replica is promoted before downAfter has passed")
                    .atMost(DOWN_AFTER.dividedBy(2))
                    .until(() -> shop.namedPrimary(SENTINELS.get(2)), named -> !named.equals(address));
            List<String> survivors = Stream.of("shop-0", "shop-1", "shop-2")
                    .filter(pod -> !pod.equals(crashed))
                    .toList();
            survivors.forEach(pod -> shop.pods.signal(pod, "STOP"));
            // No sentinel suspects the new primary, although each of them reports a growing silence.
            throughout(
                    Duration.ofMillis(3 * LOWERED_MILLIS),
                    () -> SENTINELS.stream()
                            .mapToLong(pod -> silenceMillis(shop, pod))
                            .min()
                            .orElseThrow(),
                    () -> assertThat(SENTINELS)
                            .map(shop.pods::log)
                            .noneMatch(log -> log.contains("+sdown master shop " + promoted + " ")));
            survivors.forEach(pod -> shop.pods.signal(pod, "CONT"));
            assertThat(downAfter(shop)).containsExactly(DOWN_AFTER, DOWN_AFTER, DOWN_AFTER);
        }
    }

    @Test
    void theSentinelsNoticeACrashOneAfterTheOther() throws IOException {
        try (LocalSentinels shop = start()) {
            String crashed = shop.untilHealthy();
            Lower lower = new Lower(shop.observe().sentinels(), shop.pods.ip(crashed), "test");
            for (String pod : SENTINELS) {
                try (Jedis sentinel = shop.openSentinel(pod)) {
                    // No election ends the step before the last sentinel's turn.
                    sentinel.sentinelSet("shop", Map.of("quorum", "4"));
                }
            }
            shop.pods.kill(crashed);
            eventually("the lowered value has passed")
                    .until(() -> SENTINELS.stream().allMatch(pod -> silenceMillis(shop, pod) > 2 * LOWERED_MILLIS));
            LocalDateTime start = LocalDateTime.now(ZoneId.systemDefault());

            shop.execute(lower);

            for (int i = 1; i < SENTINELS.size(); i++) {
                assertThat(Duration.between(start, noticedAt(shop.pods.log(SENTINELS.get(i)))))
                        .as(SENTINELS.get(i))
                        .isGreaterThan(Duration.ofMillis(i * STAGGER_MILLIS - 1));
            }
            assertThat(downAfter(shop)).containsExactly(DOWN_AFTER, DOWN_AFTER, DOWN_AFTER);
        }
    }

    private static long silenceMillis(LocalSentinels shop, String pod) {
        try (Jedis sentinel = shop.openSentinel(pod)) {
            return Long.parseLong(sentinel.sentinelMaster("shop").get("last-ok-ping-reply"));
        }
    }

    private static LocalDateTime noticedAt(String log) {
        Matcher line = Pattern.compile(":X (.*) # [+]sdown master").matcher(log);
        assertThat(line.find()).as(log).isTrue();
        return LocalDateTime.parse(line.group(1), DateTimeFormatter.ofPattern("dd MMM yyyy HH:mm:ss.SSS", Locale.US));
    }

    @Test
    @Slow
    void restoresDownAfterBeforeTheTimeoutOnceThereIsALeader() throws IOException {
        try (LocalSentinels shop = start()) {
            shop.untilHealthy();
            eventually("each sentinel knows both replicas").until(() -> shop.observe()
                    .watches()
                    .allMatch(watch -> watch.replicas().size() == 2));
            CompletableFuture<Void> step = lowerWithoutACrash(shop);

            shop.failOver(SENTINELS.get(0));

            assertThat(step).succeedsWithin(Duration.ofSeconds(3));
            assertThat(downAfter(shop)).containsExactly(DOWN_AFTER, DOWN_AFTER, DOWN_AFTER);
        }
    }

    @Test
    void restoresDownAfterIfASentinelIsLostAndNoLeaderIsElected() throws IOException {
        try (LocalSentinels shop = start()) {
            CompletableFuture<Void> step = lowerWithoutACrash(shop);

            shop.pods.kill(SENTINELS.get(0));

            assertThat(step).succeedsWithin(LIMIT);
            assertThat(downAfter(shop)).containsExactly(DOWN_AFTER, DOWN_AFTER);
        }
    }

    @Test
    void aFrozenSentinelDoesNotDelayTheOthers() throws IOException {
        try (LocalSentinels shop = start()) {
            CompletableFuture<Void> step = lowerWithoutACrash(shop);

            shop.pods.signal(SENTINELS.get(0), "STOP");

            await("the others are restored before the read timeout of 20 s")
                    .atMost(Duration.ofSeconds(15))
                    .until(() -> SENTINELS.stream()
                            .skip(1)
                            .map(shop.pods::log)
                            .allMatch(log -> log.lastIndexOf(SETTING + DOWN_AFTER.toMillis())
                                    > log.indexOf(SETTING + LOWERED_MILLIS)));
            shop.pods.signal(SENTINELS.get(0), "CONT");
            assertThat(step).succeedsWithin(LIMIT);
            assertThat(downAfter(shop)).containsExactly(DOWN_AFTER, DOWN_AFTER, DOWN_AFTER);
        }
    }

    private static CompletableFuture<Void> lowerWithoutACrash(LocalSentinels shop) {
        String address = shop.pods.ip(shop.untilHealthy());
        Lower lower = new Lower(shop.observe().sentinels(), address, "test");
        CompletableFuture<Void> step = CompletableFuture.runAsync(
                () -> shop.execute(lower), Thread.ofPlatform().daemon()::start);
        eventually("all sentinels have the lowered value").until(() -> SENTINELS.stream()
                .allMatch(pod -> shop.pods.log(pod).contains(SETTING + LOWERED_MILLIS)));
        return step;
    }

    private LocalSentinels start() throws IOException {
        RedisCluster cluster = Specs.sentinel();
        cluster.getSpec().getSentinel().setDownAfter(DOWN_AFTER.toSeconds() + "s");
        return new LocalSentinels(directory, cluster);
    }

    private static List<Duration> downAfter(LocalSentinels shop) {
        return shop.observe()
                .watches()
                .map(watch -> Duration.ofMillis(watch.settings().downAfterMillis()))
                .toList();
    }
}
