package io.redtier.spring;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.CacheTags;
import io.redtier.runtime.InvalidateTags;
import io.redtier.runtime.LockHandle;
import io.redtier.runtime.LockNotAcquiredException;
import io.redtier.runtime.Locked;
import io.redtier.runtime.RateLimited;
import io.redtier.runtime.RateLimitedException;
import io.redtier.runtime.Redtier;
import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import kotlin.Unit;
import kotlin.coroutines.Continuation;
import kotlinx.coroutines.CoroutineStart;
import kotlinx.coroutines.Dispatchers;
import kotlinx.coroutines.GlobalScope;
import kotlinx.coroutines.flow.Flow;
import kotlinx.coroutines.flow.FlowCollector;
import kotlinx.coroutines.flow.FlowKt;
import kotlinx.coroutines.future.FutureKt;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * The annotations on Kotlin suspend functions and flows. The suspend function is {@link FlowCollector#emit}, whose interface
 * has the Kotlin metadata that Spring needs, so the tests need no Kotlin compiler.
 */
class CoroutinesIT {
    private static final AtomicInteger IDS = new AtomicInteger();
    private static RedisServers servers;
    private static ConfigurableApplicationContext app;

    /** The work of one call, which ends when the test completes {@code result}. */
    public record Step(int id, boolean blocks, CompletableFuture<String> thread, CompletableFuture<Unit> result) {
        Step(boolean blocks) {
            this(IDS.incrementAndGet(), blocks, new CompletableFuture<>(), new CompletableFuture<>());
        }

        Object run(Continuation<? super Unit> next) {
            thread.complete(Thread.currentThread().getName());
            return blocks ? result.join() : FutureKt.await(result.copy(), next);
        }

        void awaitStart() {
            assertThat(thread).succeedsWithin(Duration.ofSeconds(30));
        }
    }

    static class Suspending implements FlowCollector<Step> {
        @Override
        @Locked(value = "order", key = "#p0.id")
        @InvalidateTags("row:{#p0.id}")
        public Object emit(Step step, Continuation<? super Unit> next) {
            return step.run(next);
        }
    }

    static class Flows {
        private final AtomicInteger loads = new AtomicInteger();

        @Locked(value = "order", key = "#step.id")
        @InvalidateTags("row:{#step.id}")
        public Flow<Object> change(Step step) {
            return FlowKt.flow((collector, next) -> step.run(next));
        }

        @InvalidateTags("row:{#result.id}")
        public Flow<Step> changeAll(List<Step> steps) {
            return FlowKt.asFlow(steps);
        }

        @RateLimited("once")
        public Flow<String> export() {
            return FlowKt.flowOf("report");
        }

        @Cacheable("a")
        @CacheTags("row:{#id}")
        public int read(int id) {
            return loads.incrementAndGet();
        }
    }

    enum Kind {
        SUSPEND_FUNCTION,
        FLOW;

        @SuppressWarnings("unchecked")
        CompletableFuture<Object> call(Step step) {
            return launch(next -> this == FLOW
                    ? FlowKt.collect(flows().change(step), next)
                    : app.getBean(FlowCollector.class).emit(step, next));
        }
    }

    @BeforeAll
    static void start() {
        servers = new RedisServers();
        app = Applications.start(Applications.builder(servers.primary(), Suspending.class, Flows.class)
                .properties(
                        "spring.aop.proxy-target-class=false",
                        "redtier.locks.order.lease=10m",
                        "redtier.locks.order.max-wait=0s",
                        "redtier.caches.a.tags.enabled=true"));
    }

    @AfterAll
    static void stop() throws IOException {
        app.close();
        servers.close();
    }

    @ParameterizedTest
    @EnumSource
    void holdsTheLockWhileSuspendedAndThenInvalidates(Kind kind) throws Exception {
        Step step = new Step(false);
        CompletableFuture<Object> call = kind.call(step);
        step.awaitStart();
        int before = flows().read(step.id());

        assertThat(step.thread().get()).as("the caller's dispatcher").startsWith("DefaultDispatcher");
        assertThatThrownBy(() -> kind.call(step).get(5, TimeUnit.SECONDS))
                .hasCauseInstanceOf(LockNotAcquiredException.class);
        assertThat(flows().read(step.id())).isEqualTo(before);

        step.result().complete(Unit.INSTANCE);
        call.get(30, TimeUnit.SECONDS);
        assertThat(flows().read(step.id())).isNotEqualTo(before);
        eventually().until(() -> isFree(step));
    }

    @ParameterizedTest
    @EnumSource
    void aFailureReachesTheCallerAndReleasesTheLock(Kind kind) {
        Step step = new Step(false);
        CompletableFuture<Object> call = kind.call(step);
        step.awaitStart();

        step.result().completeExceptionally(new IOException("declined"));

        assertThatThrownBy(() -> call.get(30, TimeUnit.SECONDS)).hasCauseInstanceOf(IOException.class);
        eventually().until(() -> isFree(step));
    }

    @ParameterizedTest
    @EnumSource
    void aCanceledCallKeepsTheLockUntilItsCodeHasEnded(Kind kind) {
        Step step = new Step(true);
        CompletableFuture<Object> call = kind.call(step);
        step.awaitStart();

        call.cancel(false);
        int before = flows().read(step.id());
        try {
            eventually().during(Duration.ofMillis(200)).until(() -> !isFree(step));
        } finally {
            step.result().complete(Unit.INSTANCE);
        }

        eventually().until(() -> isFree(step) && flows().read(step.id()) != before);
    }

    @ParameterizedTest
    @EnumSource
    void cancelingASuspendedCallReleasesTheLock(Kind kind) {
        Step step = new Step(false);
        CompletableFuture<Object> call = kind.call(step);
        step.awaitStart();
        assertThat(isFree(step)).isFalse();

        call.cancel(false);

        eventually().until(() -> isFree(step));
    }

    @Test
    void aFlowInvalidatesTheTagsOfItsElements() throws Exception {
        Step changed = new Step(false);
        Flow<Step> flow = flows().changeAll(List.of(new Step(false), changed));
        int before = flows().read(changed.id());

        assertThat(toList(flow)).hasSize(2);

        assertThat(flows().read(changed.id())).isNotEqualTo(before);
    }

    @Test
    void eachCollectionOfAFlowIsCounted() throws Exception {
        Flow<String> flow = flows().export();

        assertThat(toList(flow)).containsExactly("report");
        assertThatThrownBy(() -> toList(flow)).hasCauseInstanceOf(RateLimitedException.class);
    }

    private static Flows flows() {
        return app.getBean(Flows.class);
    }

    private static boolean isFree(Step step) {
        Optional<LockHandle> held = app.getBean(Redtier.class).lock("order").tryAcquire(Integer.toString(step.id()));
        held.ifPresent(LockHandle::close);
        return held.isPresent();
    }

    private static <T> List<T> toList(Flow<T> flow) throws Exception {
        List<T> elements = new ArrayList<>();
        launch(next -> FlowKt.toList(flow, elements, next)).get(30, TimeUnit.SECONDS);
        return elements;
    }

    private static CompletableFuture<Object> launch(Function<Continuation<Object>, Object> body) {
        return FutureKt.future(
                GlobalScope.INSTANCE, Dispatchers.getIO(), CoroutineStart.DEFAULT, (scope, next) -> body.apply(next));
    }
}
