package io.redtier.operator.rediscluster.chaos;

import static io.redtier.testredis.Waits.LIMIT;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.load.Tally;
import io.redtier.load.Target;
import io.redtier.load.Writer;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jboss.logging.Logger;
import redis.clients.jedis.exceptions.JedisException;

/**
 * One fault of one RedisCluster, while two clients write to it; what they were told is true is read back at the end.
 */
final class Trial {

    /** Gets a line of JSON for each trial, from which dev/test-results.md is made. */
    static final Path RESULTS = Path.of("target/resilience.jsonl");

    private static final Logger LOG = Logger.getLogger(Trial.class);
    private static final AtomicInteger NUMBERS = new AtomicInteger();
    private static final int ENOUGH = 100;

    /** The operator may have been killed, and the machine may be busy with other things. */
    static final Duration RECOVERY = LIMIT.multipliedBy(3);

    private final ClusterUnderTest shop;
    private final Mode mode;
    private final Writer plain;
    private final Writer confirming;
    private final Function<Writer, Tally> readBack;

    private Trial(ClusterUnderTest shop, Mode mode, Target plainEntrance, Function<Writer, Tally> readBack) {
        this.shop = shop;
        this.mode = mode;
        this.readBack = readBack;
        String prefix = "trial-" + NUMBERS.incrementAndGet();
        this.plain = new Writer(plainEntrance, prefix + "-plain-", false);
        this.confirming = new Writer(
                mode.entrance(shop), prefix + "-confirmed-", shop.status().getReplicas() > 0);
    }

    /**
     * Lets {@code fault} happen to a healthy RedisCluster under load and waits until it is healthy and written to again.
     *
     * @param act makes it happen and returns when it can be seen in the status or in the pods
     */
    static Result run(ClusterUnderTest shop, Mode mode, Fault fault, Runnable act) {
        shop.awaitHealthy(RECOVERY);
        return new Trial(shop, mode, mode.plainEntrance(shop), Writer::readBack).run(fault, act);
    }

    /**
     * The same where the question is whether servers get on with each other: nothing may be lost either, but how many writes failed, which a
     * busy machine decides, is only told.
     */
    static Result observe(ClusterUnderTest shop, Mode mode, Fault fault, Runnable act) {
        shop.awaitHealthy(RECOVERY);
        return new Trial(shop, mode, mode.plainEntrance(shop), Writer::readBack).observe(fault, act);
    }

    /** The same where clients may take {@code stranger} for {@code shop}. */
    static void run(ClusterUnderTest shop, ClusterUnderTest stranger, Mode mode, Fault fault, Runnable act) {
        shop.awaitHealthy(RECOVERY);
        new Trial(shop, mode, mode.plainEntrance(shop), writer -> writer.readBack(mode.entrance(stranger)))
                .run(fault, act);
    }

    /**
     * A trial whose clients both ask Redis who leads, for without an operator the Service of the primary follows
     * nobody.
     */
    static Trial withoutService(ClusterUnderTest shop, Mode mode) {
        shop.awaitHealthy(RECOVERY);
        return new Trial(shop, mode, mode.entrance(shop), Writer::readBack);
    }

    /** See {@link #run(ClusterUnderTest, Mode, Fault, Runnable)}; may be called once. */
    Result run(Fault fault, Runnable act) {
        Result result = observe(fault, act);
        if (!fault.mayFailWrites()) {
            assertThat(result.errors())
                    .as("writes that failed for %s in a planned change: %s", Writer.RETRY, result)
                    .isZero();
        }
        return result;
    }

    private Result observe(Fault fault, Runnable act) {
        String server = Mode.primary(shop).getVersion();
        Duration healthy = perform(act);
        Result result = result(fault, server, healthy);
        record(result);
        assertThat(result.confirmedLost())
                .as("lost writes that a replica had: %s", result)
                .isZero();
        if (fault.isPlanned()) {
            assertThat(result.lost())
                    .as("writes lost in a planned change: %s", result)
                    .isZero();
        }
        return result;
    }

    private Duration perform(Runnable act) {
        AtomicBoolean done = new AtomicBoolean();
        List<CompletableFuture<Void>> writing = Stream.of(plain, confirming)
                .map(writer -> CompletableFuture.runAsync(
                        () -> writer.writeUntil(done::get), Thread.ofPlatform().daemon()::start))
                .toList();
        try {
            awaitWrites();
            long begin = System.nanoTime();
            act.run();
            // First, for right after an accident the status is still the previous one.
            awaitWrites();
            shop.awaitHealthy(RECOVERY);
            return Duration.ofNanos(System.nanoTime() - begin);
        } finally {
            done.set(true);
            writing.forEach(CompletableFuture::join);
        }
    }

    /** Waits until both clients get on. */
    void awaitWrites() {
        int before = plain.count();
        int confirmedBefore = confirming.count();
        eventually("both clients write to " + shop.namespace())
                .until(() -> plain.count() > before + ENOUGH && confirming.count() > confirmedBefore + ENOUGH);
    }

    private Result result(Fault fault, String server, Duration healthy) {
        return eventually("all writes to " + shop.namespace() + " can be read back")
                .ignoreExceptionsInstanceOf(JedisException.class)
                .until(
                        () -> {
                            Tally unconfirmed = readBack.apply(plain);
                            Tally confirmed = readBack.apply(confirming);
                            Stream.of(unconfirmed, confirmed)
                                    .filter(tally -> !tally.lost().isEmpty())
                                    .forEach(tally -> LOG.infof("%s %s lost: %s", mode, fault, tally.lost()));
                            return Result.of(mode, fault, server, unconfirmed, confirmed, healthy);
                        },
                        result -> true);
    }

    private static void record(Result result) {
        LOG.info(result);
        try {
            Files.writeString(
                    RESULTS,
                    new ObjectMapper().writeValueAsString(result) + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
