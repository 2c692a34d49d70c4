package io.redtier.runtime.method;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.LockHandle;
import io.redtier.runtime.LockNotAcquiredException;
import io.redtier.runtime.Locked;
import io.redtier.runtime.RateLimited;
import io.redtier.runtime.RateLimitedException;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.lock.ScheduledRuns.Run;
import io.redtier.runtime.lock.Tick;
import io.redtier.runtime.testing.Crowd;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;

/** Equal sets are one key of a lock or limit. Version 1.4.0 takes the same key of a lock first, so it is excluded too. */
@Timeout(300)
class SetKeysIT {
    private static final String SORTED = "catalog:lock:now:{(ann,bob,eve)}";
    private static final Set<String> ONE = inOrder("bob", "eve", "ann");
    private static final Set<String> OTHER = inOrder("eve", "ann", "bob");
    private static final Locked NOW = Immediate.class.getAnnotation(Locked.class);
    private static final RateLimited API = Immediate.class.getAnnotation(RateLimited.class);
    private static final Locked PATIENT = Patient.class.getAnnotation(Locked.class);

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private final Jedis redis = REDIS.server().connect();
    private final Redtier here = instance();
    private final Redtier there = instance();
    private final AnnotatedCalls calls = new AnnotatedCalls(here);
    private final AnnotatedCalls others = new AnnotatedCalls(there);

    @Locked("now")
    @RateLimited("api")
    private static final class Immediate {}

    @Locked("patient")
    private static final class Patient {}

    private record Transfer(Set<String> accounts) {}

    @AfterEach
    void stop() {
        here.close();
        there.close();
        redis.close();
    }

    private static Set<String> inOrder(String... names) {
        return new LinkedHashSet<>(List.of(names));
    }

    private static Redtier instance() {
        Duration hour = Duration.ofHours(1);
        Redtier redtier = Instances.patient()
                .document(PolicyDocument.of(
                                Documents.WORKLOAD,
                                Map.of(
                                        Documents.CLUSTER,
                                        Documents.standalone(REDIS.server().address())),
                                Map.of(),
                                Map.of(
                                        "now", Documents.lock(hour, Duration.ZERO, true),
                                        "patient", Documents.lock(hour, hour, true)),
                                Documents.limits(
                                        "{'api': {'algorithm': 'FixedWindow', 'rate': {'limit': 1, 'window': '24h'}}}"))
                        .withGeneration(1))
                .build();
        Instances.awaitConnected(redtier);
        return redtier;
    }

    private static Object locked(AnnotatedCalls calls, Object key, Callable<?> method) throws Exception {
        return calls.whileLocked(NOW, key, Object.class, CallerTransactions.NONE, method);
    }

    private void assertExcluded(Object key) {
        assertThatThrownBy(() -> locked(others, key, () -> "ran")).isInstanceOf(LockNotAcquiredException.class);
        assertThatThrownBy(() -> others.enter(NOW, key, CallerTransactions.NONE, new CompletableFuture<>())
                        .toCompletableFuture()
                        .join())
                .hasCauseInstanceOf(LockNotAcquiredException.class);
    }

    private Set<String> held() {
        return redis.keys("catalog:lock:*)}");
    }

    @Test
    void equalSetsExcludeEachOther() throws Exception {
        locked(calls, new Transfer(ONE), () -> {
            assertExcluded(new Transfer(OTHER));
            return null;
        });
        CompletableFuture<Void> work = new CompletableFuture<>();
        calls.whileLocked(NOW, ONE, CompletionStage.class, CallerTransactions.NONE, () -> work);
        assertExcluded(OTHER);
        work.complete(null);
        eventually().until(this::held, Set::isEmpty);
    }

    @Test
    void aSetHoldsOnlyItsSortedKey() throws Exception {
        assertThat(locked(calls, ONE, this::held)).isEqualTo(Set.of(SORTED));
        CompletableFuture<Void> ended = new CompletableFuture<>();
        calls.enter(NOW, ONE, CallerTransactions.NONE, ended)
                .toCompletableFuture()
                .join();
        assertThat(held()).containsOnly(SORTED);
        ended.complete(null);
        eventually().until(this::held, Set::isEmpty);
    }

    @Test
    void theHolderOfTheSortedKeyExcludesEveryOrder() {
        LockHandle holder = here.lock("now").acquire("(ann,bob,eve)");
        try (holder) {
            assertExcluded(ONE);
            assertExcluded(OTHER);
        }
    }

    @Test
    void aNestedCallEntersTheLockOfAnEqualSet() throws Exception {
        assertThat(locked(calls, ONE, () -> locked(calls, OTHER, () -> "ran"))).isEqualTo("ran");
    }

    @Test
    void callersWithDifferentOrdersDoNotDeadlock() {
        List<Set<String>> orders = List.of(ONE, OTHER, inOrder("ann", "bob", "eve"));
        AtomicInteger inside = new AtomicInteger();
        List<Object> owners = Crowd.of(60, i -> (i % 2 == 0 ? calls : others)
                        .whileLocked(PATIENT, orders.get(i % 3), Object.class, CallerTransactions.NONE, () -> {
                            int count = inside.incrementAndGet();
                            here.lock("now").explain("a round trip");
                            inside.decrementAndGet();
                            return count;
                        }))
                .results();
        assertThat(owners).containsOnly(1);
    }

    @Test
    void aScheduledRunClaimsItsTickUnderTheSortedKey() {
        Tick tick = Tick.ofFixedRate("Jobs.run", Duration.ofHours(1));
        Run run = calls.scheduled().beginLater(NOW, ONE, tick).join().orElseThrow();
        assertThat(held()).containsOnly(SORTED);
        run.end();
        assertThat(held()).isEmpty();
        assertThat(others.scheduled().beginLater(NOW, OTHER, tick).join()).isEmpty();
        assertThat(there.internals().scheduledRuns().begin("now", "(ann,bob,eve)", tick))
                .isEmpty();
    }

    @Test
    void aLimitCountsEqualSetsTogether() {
        calls.count(API, ONE);
        assertThatThrownBy(() -> others.count(API, OTHER)).isInstanceOf(RateLimitedException.class);

        calls.countLater(API, new Transfer(ONE)).toCompletableFuture().join();
        assertThatThrownBy(() -> others.countLater(API, new Transfer(OTHER))
                        .toCompletableFuture()
                        .join())
                .hasCauseInstanceOf(RateLimitedException.class);
    }

    @Test
    void theCountersOfListsAndSortedSetsContinue() {
        Map.of("(b,a)", List.of("b", "a"), "(9,10)", inOrder("9", "10")).forEach((text, key) -> {
            assertThat(here.limiter().check("api", text, 1).allowed()).isTrue();
            assertThatThrownBy(() -> calls.count(API, key)).isInstanceOf(RateLimitedException.class);
        });
    }
}
