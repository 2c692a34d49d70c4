package io.redtier.runtime.limit;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LimitEntry.Algorithm;
import io.redtier.runtime.document.LimitEntry.Mode;
import io.redtier.runtime.document.LimitEntry.OnRedisFailure;
import io.redtier.runtime.document.LimitEntry.Rate;
import io.redtier.runtime.limit.LimitTrial.Act;
import io.redtier.runtime.limit.LimitTrial.Leap;
import io.redtier.runtime.limit.LimitTrial.Request;
import io.redtier.runtime.limit.LimitTrial.Step;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.FewerTries;
import io.redtier.runtime.testing.NeedsRedis;
import io.redtier.testredis.NeedsServers;
import io.redtier.testredis.RedisServers;
import io.redtier.testredis.ServerLine;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tuple;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/**
 * The script in a real Redis decides what the plain models of its algorithms decide, tick by tick. Its clock is replaced
 * by one that the test moves, and its keys do not expire: what is out of date must count as nothing by itself.
 */
@AddLifecycleHook(FewerTries.class)
@AddLifecycleHook(NeedsRedis.class)
class LimitScriptIT {
    private static RedisServers servers;
    private static final List<Jedis> ALL = new ArrayList<>();
    private static int tries;

    @BeforeContainer
    static void start() throws IOException {
        servers = new RedisServers();
        ALL.add(servers.primary().connect());
        RedisServers.others().forEach(other -> ALL.add(servers.primaryOf(other).connect()));
    }

    @Test
    @NeedsServers(ServerLine.VALKEY_8_0)
    void otherServersAreTestedToo() {
        assertThat(RedisServers.others()).isNotEmpty();
    }

    @AfterContainer
    static void stop() throws IOException {
        ALL.forEach(Jedis::close);
        servers.close();
    }

    @Provide
    Arbitrary<LimitEntry> limit() {
        Arbitrary<Long> small = Arbitraries.longs().between(1, 20);
        return Combinators.combine(
                        Arbitraries.of(Algorithm.class)
                                .filter(algorithm -> algorithm.name().matches(Documents.RATE_ALGORITHMS)),
                        small,
                        Arbitraries.of(1L, 7L, 1_000L, 60_000L, 3_600_000L),
                        small.injectNull(0.4),
                        small.injectNull(0.5),
                        Arbitraries.frequency(Tuple.of(5, Mode.Enforce), Tuple.of(1, Mode.Shadow)))
                .as((algorithm, limit, window, burst, queue, mode) -> Documents.limit(
                        "l",
                        algorithm,
                        new Rate(
                                limit,
                                Duration.ofMillis(window),
                                algorithm == Algorithm.TokenBucket ? burst : null,
                                algorithm == Algorithm.LeakyBucket ? queue : null),
                        mode,
                        OnRedisFailure.Allow));
    }

    @Provide
    Arbitrary<List<LimitEntry>> limits() {
        return limit().list().ofMinSize(1).ofMaxSize(4);
    }

    /** A request in a queue has a delay of its own and is not merged. */
    @Provide
    Arbitrary<List<LimitEntry>> limitsThatMerge() {
        return limit().filter(limit -> limit.rate().queueSize() == null)
                .list()
                .ofMinSize(1)
                .ofMaxSize(4);
    }

    @Provide
    Arbitrary<List<Step>> steps() {
        Arbitrary<Long> thousandths = Arbitraries.frequencyOf(
                Tuple.of(4, Arbitraries.just(0L)),
                Tuple.of(4, Arbitraries.longs().between(0, 300)),
                Tuple.of(1, Arbitraries.longs().between(900, 2_500)));
        Arbitrary<Act> acts =
                Arbitraries.frequency(Tuple.of(8, Act.CHECK), Tuple.of(2, Act.PEEK), Tuple.of(1, Act.REFUND));
        Arbitrary<Leap> leaps = Arbitraries.frequency(
                Tuple.of(6, Leap.SOMEWHERE),
                Tuple.of(2, Leap.TO_RETRY),
                Tuple.of(1, Leap.TO_RESET),
                Tuple.of(1, Leap.BY_WINDOW));
        return Combinators.combine(
                        acts,
                        leaps,
                        thousandths,
                        Arbitraries.longs().between(-1, 1),
                        Arbitraries.longs().between(1, 6))
                .as(Step::new)
                .list()
                .ofMinSize(1)
                .ofMaxSize(40);
    }

    @Property(seed = "1", tries = 1000, edgeCases = EdgeCasesMode.NONE, shrinking = ShrinkingMode.BOUNDED)
    void decidesAsTheModelsDo(@ForAll("limits") List<LimitEntry> limits, @ForAll("steps") List<Step> steps) {
        LimitTrial trial = trial(limits);
        for (Step step : steps) {
            trial.advance(step);
            if (step.act() == Act.REFUND) {
                trial.giveBack(step);
            } else {
                trial.ask(step, true);
            }
        }
    }

    @Provide
    Arbitrary<List<Request>> requests() {
        return Combinators.combine(
                        Arbitraries.integers().between(0, 3),
                        Arbitraries.frequency(Tuple.of(6, 1L), Tuple.of(2, 2L), Tuple.of(1, 7L)))
                .as(Request::new)
                .list()
                .ofMinSize(1)
                .ofMaxSize(30);
    }

    @Property(seed = "1", tries = 500, edgeCases = EdgeCasesMode.NONE, shrinking = ShrinkingMode.BOUNDED)
    void requestsThatAreMergedAreDecidedAsIfTheyCameOneAfterTheOther(
            @ForAll("limitsThatMerge") List<LimitEntry> limits,
            @ForAll("steps") List<Step> steps,
            @ForAll("requests") List<Request> requests) {
        LimitTrial trial = trial(limits);
        for (Step step : steps) {
            trial.advance(step);
            if (step.act() == Act.REFUND) {
                trial.giveBack(step);
            } else {
                trial.askMerged(requests.subList(0, (int) Math.min(step.cost() * 5, requests.size())));
            }
        }
    }

    @Property(seed = "1", tries = 300, edgeCases = EdgeCasesMode.NONE, shrinking = ShrinkingMode.BOUNDED)
    void aClockThatStepsBackGivesNothingAway(
            @ForAll("limit") LimitEntry limit, @ForAll("steps") List<Step> before, @ForAll("steps") List<Step> after) {
        LimitTrial trial = trial(List.of(limit));
        for (Step step : before) {
            trial.advance(step);
            trial.ask(new Step(Act.CHECK, step.leap(), 0, 0, step.cost()), true);
        }
        trial.stepBack();
        for (Step step : after) {
            trial.advance(new Step(Act.CHECK, Leap.SOMEWHERE, step.thousandths() / 10, 1, step.cost()));
            trial.ask(new Step(Act.CHECK, step.leap(), 0, 0, step.cost()), false);
        }
    }

    @Property(seed = "1", tries = 50, edgeCases = EdgeCasesMode.NONE, shrinking = ShrinkingMode.OFF)
    void aClockThatStepsFarBackIsNotWaitedFor(@ForAll("limit") LimitEntry limit) {
        LimitTrial trial = trial(List.of(limit));
        int spent = 0;
        while (limit.mode() == Mode.Enforce && trial.passes()) {
            assertThat(++spent).isLessThan(1000);
        }
        trial.stepFarBack();
        assertThat(trial.passes()).as("nothing is given away").isEqualTo(limit.mode() == Mode.Shadow);
        trial.advance(new Step(Act.CHECK, Leap.SOMEWHERE, 3001, 0, 1));
        assertThat(trial.passes()).as("three windows later").isTrue();
    }

    @Example
    void aLongLogIsNotWaitedForEither() {
        int many = 1100;
        LimitTrial trial = trial(
                List.of(Documents.limit("l", Algorithm.SlidingWindowLog, new Rate(many, Duration.ofMinutes(1), null))));
        for (int i = 0; i < many; i++) {
            assertThat(trial.passes()).isTrue();
        }
        trial.stepFarBack();
        assertThat(trial.passes()).as("nothing is given away").isFalse();
        trial.advance(new Step(Act.CHECK, Leap.SOMEWHERE, 1001, 0, 1));
        assertThat(trial.passes()).as("a window later").isTrue();
    }

    private static LimitTrial trial(List<LimitEntry> limits) {
        Jedis redis = ALL.get(tries % ALL.size());
        return new LimitTrial(limits, redis, "s" + tries++);
    }
}
