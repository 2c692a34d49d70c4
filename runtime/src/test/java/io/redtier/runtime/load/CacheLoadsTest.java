package io.redtier.runtime.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.LoadRejectedException;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.CacheEntry.StampedeProtection;
import io.redtier.runtime.document.LoadLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class CacheLoadsTest {
    private static final Duration LONG = Duration.ofHours(1);

    private volatile CacheEntry policy = policy(LONG, null);
    private final CacheLoads loads = new CacheLoads("products", () -> policy);

    private static CacheEntry policy(Duration lease, LoadLimit limit) {
        return CacheEntry.builder("shop/shop", "shop:", LONG)
                .stampedeProtection(new StampedeProtection(StampedeProtection.Mode.Lock, lease, Duration.ZERO, 1))
                .loadLimit(limit)
                .build();
    }

    private void limit(int maxConcurrent, int maxQueued) {
        policy = policy(LONG, new LoadLimit(maxConcurrent, maxQueued, LONG));
    }

    private CompletableFuture<Turn> join(String key) {
        return join(key, Caller.now());
    }

    private CompletableFuture<Turn> join(String key, Caller caller) {
        return loads.join(key, caller, false, null);
    }

    private static Load load(CompletableFuture<Turn> turn) {
        assertThat(turn.getNow(null)).isInstanceOf(Load.class);
        return (Load) turn.join();
    }

    private static void finish(CompletableFuture<Turn> turn, String value) {
        load(turn).share(key -> new Turn.Shared(value, false));
    }

    private static Throwable failure(CompletableFuture<Turn> turn) {
        return ((Turn.Failed) turn.join()).cause();
    }

    @Test
    void callersThatArriveDuringALoadShareTheNextOne() {
        Caller early = Caller.now();
        var first = join("a");
        var beganBefore = join("a", early);
        var second = join("a");
        var third = join("a");
        assertThat(List.of(beganBefore, second, third)).noneMatch(CompletableFuture::isDone);

        finish(first, "old");
        assertThat(beganBefore).isCompletedWithValue(new Turn.Shared("old", false));
        assertThat(third).isNotDone();
        finish(second, "new");
        assertThat(third).isCompletedWithValue(new Turn.Shared("new", false));
        assertThat(loads.running()).isZero();
    }

    @Test
    void afterAFailedLoadItsCallersShareOneMoreAndGetItsOutcome() {
        var running = join("a");
        var waiting = List.of(join("a"), join("a"), join("a"));
        load(running).fail(new IllegalStateException("not shared by anyone"));
        load(waiting.get(0)).fail(new IllegalStateException("first"));
        assertThat(waiting.get(2)).isNotDone();

        load(waiting.get(1)).fail(new IllegalStateException("second"));
        assertThat(failure(waiting.get(2))).hasMessage("second");
    }

    @Test
    void afterTwoInterruptedLoadsCallersRunTheirOwn() {
        var running = join("a");
        var waiting = List.of(join("a"), join("a"), join("a"));
        load(running).abandon();
        waiting.subList(0, 2).forEach(turn -> load(turn).fail(new InterruptedException()));
        assertThat(waiting.get(2)).isCompletedWithValue(Turn.ALONE);
    }

    @Test
    void aNestedLoadLendsItsSlotToAKeyThatItsOwnLoaderWaitsFor() {
        limit(1, 10);
        var parts = load(join("page")).call(() -> List.of(join("x"), join("y")));
        var inner = load(parts.get(0)).call(() -> join("y"));
        finish(parts.get(1), "y");
        assertThat(inner).isCompletedWithValue(new Turn.Shared("y", false));
    }

    @Test
    void theNextLoadStartsAfterTheLeaseAndTheSlowOneIsStillShared() {
        policy = policy(Duration.ofMillis(50), null);
        Caller early = Caller.now();
        var slow = join("a");
        var next = join("a");
        assertThat(next.join()).isInstanceOf(Load.class);
        policy = policy(LONG, null);

        var waiting = join("a", early);
        finish(slow, "slow");
        assertThat(waiting).isCompletedWithValue(new Turn.Shared("slow", false));
    }

    @Test
    void loadsWaitInOrderAndCallersOfOneKeyTakeOnePlace() {
        limit(1, 2);
        var running = join("a");
        var second = IntStream.range(0, 50).mapToObj(i -> join("b")).toList();
        var third = join("c");
        assertThat(failure(join("d")))
                .isInstanceOf(LoadRejectedException.class)
                .hasMessageContaining("loadLimit.maxQueued (2)");
        assertThat(loads.queued()).isEqualTo(2);

        finish(running, "a");
        assertThat(third).isNotDone();
        finish(second.get(0), "b");
        assertThat(second).allMatch(CompletableFuture::isDone);
        finish(third, "c");
    }

    @Test
    void aCallerIsRejectedAfterTheQueueTimeout() {
        policy = policy(LONG, new LoadLimit(1, 10, Duration.ofMillis(20)));
        var running = join("a");
        assertThat(failure(join("b"))).hasMessageContaining("loadLimit.queueTimeout (20ms)");
        finish(running, "a");
        finish(join("b"), "b");
    }

    @Test
    void aCallerThatLeavesFreesItsPlace() {
        limit(1, 1);
        var running = join("a");
        join("b").cancel(false);
        loads.alone(Caller.now()).cancel(false);
        var next = join("c");
        finish(running, "a");
        finish(next, "c");
        assertThat(loads.running()).isZero();
    }

    @Test
    void aChangedLimitAppliesToLoadsThatRunAndWait() {
        var first = join("a");
        limit(1, 10);
        var waiting = List.of(join("b"), join("c"));
        assertThat(waiting).noneMatch(CompletableFuture::isDone);
        policy = policy(LONG, null);
        loads.policyChanged();
        assertThat(waiting).allMatch(CompletableFuture::isDone);
        finish(first, "a");
    }

    @Test
    void aLoaderLendsItsSlotToOneNestedLoadAtATime() {
        limit(1, 10);
        var outer = join("page");
        var outsider = join("a");
        var nested = load(outer).call(() -> List.of(join("a"), join("b"), join("page")));

        finish(outsider, "a");
        assertThat(nested.get(0)).isCompletedWithValue(new Turn.Shared("a", false));
        assertThat(nested.get(2)).isNotDone();
        finish(nested.get(1), "b");
        finish(outer, "page");
        assertThat(loads.running()).as("while the last nested load runs").isOne();
        finish(nested.get(2), "page");
        assertThat(loads.running()).isZero();
    }

    @Test
    void refreshesLeaveTheLastSlotToCallers() {
        limit(2, 10);
        Load refresh = loads.tryRefresh("a");
        assertThat(loads.tryRefresh("b")).isNull();
        finish(join("c"), "c");
        refresh.abandon();
        assertThat(loads.tryRefresh("b")).isNotNull();
    }

    @Test
    void inRandomSequencesTheBoundsHoldAndEveryCallerGetsAnAnswer() {
        limit(3, 4);
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            List<CompletableFuture<Turn>> open = new ArrayList<>();
            for (int step = 0; step < 60 || !open.isEmpty(); step++) {
                open.removeIf(turn -> turn.isCancelled() || turn.isDone() && !(turn.join() instanceof Load));
                List<CompletableFuture<Turn>> running =
                        open.stream().filter(CompletableFuture::isDone).toList();
                assertThat(running.stream().flatMap(turn -> load(turn).keys().stream()))
                        .doesNotHaveDuplicates();
                assertThat(loads.running())
                        .as("seed %d", seed)
                        .isEqualTo(running.size())
                        .isLessThanOrEqualTo(3);
                assertThat(open.isEmpty() || !running.isEmpty())
                        .as("progress, seed %d", seed)
                        .isTrue();
                if (step < 60 && (running.isEmpty() || random.nextInt(3) > 0)) {
                    open.add(randomCall(random));
                    if (random.nextInt(8) == 0) {
                        open.get(random.nextInt(open.size())).cancel(false);
                    }
                } else if (!running.isEmpty()) {
                    var turn = running.get(random.nextInt(running.size()));
                    open.removeIf(other -> load(turn).equals(other.getNow(null)));
                    end(load(turn), random);
                }
            }
            assertThat(loads.queued()).isZero();
        }
    }

    private CompletableFuture<Turn> randomCall(Random random) {
        String key = "k" + random.nextInt(8);
        return random.nextInt(6) == 0 ? loads.alone(Caller.now()) : join(key);
    }

    private static void end(Load load, Random random) {
        switch (random.nextInt(4)) {
            case 0 -> load.abandon();
            case 1 -> load.fail(new IllegalStateException());
            case 2 -> load.share(key -> null);
            default -> load.share(key -> new Turn.Shared(key, false));
        }
    }
}
