package io.redtier.runtime.limit;

import io.redtier.runtime.Decision;
import io.redtier.runtime.Time;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.policy.PolicyStore;
import io.redtier.runtime.redis.PipelinedCalls;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.script.ScriptCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reserves batches of tokens for the busy subjects of limits with {@code reservation}, and allows requests from these
 * batches. No request waits for a batch: without one, Redis decides. Thread-safe; closing returns the unused tokens.
 */
final class Reservations implements AutoCloseable {
    /** A subject is busy from this number of allowed requests within the time for which a batch may be used. */
    static final int BUSY = 20;

    private static final Logger LOG = LoggerFactory.getLogger(Reservations.class);
    private static final int MAX_SUBJECTS = 10_000;
    private static final long CLEANUP_NANOS = Duration.ofSeconds(1).toNanos();

    private final PolicyStore policies;
    private final AsyncOperations operations;
    private final Time time;
    private final ScheduledExecutorService timer;
    private final Map<Key, Subject> subjects = new ConcurrentHashMap<>();
    private final AtomicBoolean cleanupScheduled = new AtomicBoolean();
    /** No batch is valid after this time. */
    private volatile long activeUntil;

    /** Each document and each plan has its own {@link PreparedLimit}, so neither uses the tokens of another. */
    private record Key(PreparedLimit limit, String subject) {
        // The generated methods use method handles, which are not always inlined in the deep stack of a request.
        @Override
        public boolean equals(Object other) {
            return other instanceof Key key && limit.equals(key.limit) && subject.equals(key.subject);
        }

        @Override
        public int hashCode() {
            return 31 * limit.hashCode() + subject.hashCode();
        }
    }

    Reservations(PolicyStore policies, AsyncOperations operations, Time time) {
        this.policies = policies;
        this.operations = operations;
        this.time = time;
        this.timer = time.scheduler("redtier-limit-reservations", 1);
        this.activeUntil = time.nanoTime();
    }

    /** Returns false if no subject has tokens. */
    boolean isActive(long now) {
        return now - activeUntil < 0;
    }

    /** Allows a request if each of its limits has reserved tokens for it. Otherwise spends nothing and returns null. */
    Decision allow(List<LimitCall> calls, long now) {
        if (!isActive(now) || !allReserve(calls)) {
            return null;
        }
        Decision.Limit[] answers = new Decision.Limit[calls.size()];
        return spend(calls, 0, answers) ? new Decision(true, false, List.of(answers)) : null;
    }

    /** Holds the locks of all subjects while it spends. Calls are in the order of their names, so there is no deadlock. */
    private boolean spend(List<LimitCall> calls, int index, Decision.Limit[] answers) {
        if (index == answers.length) {
            return true;
        }
        LimitCall call = calls.get(index);
        Subject subject = subjects.get(new Key(call.limit(), call.subject()));
        if (subject == null) {
            return false;
        }
        synchronized (subject) {
            long now = time.nanoTime();
            if (subject.batch == null || !subject.batch.covers(call.cost(), now) || !spend(calls, index + 1, answers)) {
                return false;
            }
            subject.requests.add(now);
            answers[index] = subject.batch.spend(call, now);
            return true;
        }
    }

    /** Counts a request that Redis has allowed, and starts to reserve tokens if all its subjects are busy. */
    void observe(List<LimitCall> calls, Decision decision, long now) {
        if (!allReserve(calls)) {
            return;
        }
        List<Subject> busy = new ArrayList<>(calls.size());
        for (LimitCall call : calls) {
            Subject subject = track(call, now);
            if (subject != null && subject.countRequest(now) && hasRoom(call, decision)) {
                busy.add(subject);
            }
        }
        for (int i = 0; busy.size() == calls.size() && i < calls.size(); i++) {
            busy.get(i).reserve(calls.get(i), now);
        }
    }

    /** A request that needs Redis for one limit has all its limits decided there, in the same round trip. */
    private static boolean allReserve(List<LimitCall> calls) {
        for (LimitCall call : calls) {
            if (call.limit().batchUseNanos() == 0) {
                return false;
            }
        }
        return true;
    }

    private static boolean hasRoom(LimitCall call, Decision decision) {
        for (Decision.Limit answer : decision.limits()) {
            if (answer.name().equals(call.limit().name())) {
                return answer.counted()
                        && answer.remaining() * call.policy().reservation().percent() / 100
                                >= TokenBatch.smallest(call);
            }
        }
        return false;
    }

    /** Returns the state of a subject, or null if too many subjects are tracked. */
    private Subject track(LimitCall call, long now) {
        Key key = new Key(call.limit(), call.subject());
        Subject subject = subjects.get(key);
        if (subject == null && subjects.size() < MAX_SUBJECTS) {
            subject = subjects.computeIfAbsent(key, absent -> new Subject(call, now));
            scheduleCleanup();
        }
        return subject;
    }

    private void scheduleCleanup() {
        if (!cleanupScheduled.get() && cleanupScheduled.compareAndSet(false, true)) {
            Future<?> unused = after(CLEANUP_NANOS, this::dropQuietSubjects);
        }
    }

    private void dropQuietSubjects() {
        long now = time.nanoTime();
        subjects.values().removeIf(subject -> subject.retireIfQuiet(now));
        cleanupScheduled.set(false);
        if (!subjects.isEmpty()) {
            scheduleCleanup();
        }
    }

    /** Returns null if this instance is closed. */
    private Future<?> after(long nanos, Runnable task) {
        try {
            return timer.schedule(task, nanos, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException closed) {
            return null;
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
        Map<RedisConnection, List<ScriptCall>> returns = new HashMap<>();
        for (Subject subject : subjects.values()) {
            TokenBatch batch = subject.retire();
            RedisConnection redis = subject.redis();
            if (batch != null && !batch.isEmpty() && redis != null) {
                returns.computeIfAbsent(redis, absent -> new ArrayList<>())
                        .add(TokenBatch.exchange(subject.first, batch, "", 0));
            }
        }
        returns.forEach((redis, calls) -> PipelinedCalls.eval(redis, calls, () -> {}));
    }

    /** The traffic of one subject of one limit at this instance, and its batch. Guarded by itself. */
    private final class Subject {
        private final LimitCall first;
        private final RecentRequests requests;
        private TokenBatch batch;
        private Future<?> expiry;
        private boolean reserving;
        private boolean retired;
        /** After a call that reserved nothing, the next one waits until this time. */
        private long pausedUntil;

        Subject(LimitCall first, long now) {
            this.first = first;
            this.requests = new RecentRequests(first.limit().batchUseNanos(), now);
            this.pausedUntil = now;
        }

        /** Returns null if the current document no longer has the limit's Redis. */
        RedisConnection redis() {
            return policies.current().redis(first.policy().cluster());
        }

        /** Returns whether the subject is busy. */
        synchronized boolean countRequest(long now) {
            requests.add(now);
            return requests.count(now) >= BUSY;
        }

        /** Asks for as many tokens as the subject has recently used, unless the current batch is still good. */
        void reserve(LimitCall call, long now) {
            TokenBatch previous;
            long wanted;
            synchronized (this) {
                if (reserving
                        || retired
                        || now - pausedUntil < 0
                        || (batch != null && batch.covers(call.cost(), now))) {
                    return;
                }
                reserving = true;
                previous = detach();
                wanted = (long) Math.min((double) requests.count(now) * call.cost(), (double)
                        call.policy().rate().capacity());
            }
            String id = TokenBatch.newId();
            Future<?> unused = send(TokenBatch.exchange(call, previous, id, wanted))
                    .whenComplete((reply, failure) -> reserved(id, (byte[]) reply, now));
        }

        /** @param reply null if the call failed */
        private synchronized void reserved(String id, byte[] reply, long asked) {
            long now = time.nanoTime();
            long use = first.limit().batchUseNanos();
            TokenBatch next = reply == null ? null : new TokenBatch(first.policy(), id, reply, asked, now);
            reserving = false;
            if (next == null || next.isEmpty() || retired) {
                pausedUntil = now + use;
                return;
            }
            batch = next;
            activeUntil = now + TokenBatch.LONGEST_USE_NANOS;
            // A subject that stays busy returns its tokens before that, with the call for its next batch.
            expiry = after(asked + use + use / 4 - now, () -> returnUnused(next));
        }

        @SuppressWarnings("ReferenceEquality")
        private void returnUnused(TokenBatch expired) {
            synchronized (this) {
                if (batch != expired) {
                    return;
                }
                batch = null;
            }
            if (!expired.isEmpty()) {
                Future<?> unused = send(TokenBatch.exchange(first, expired, "", 0));
            }
        }

        private CompletableFuture<Object> send(ScriptCall call) {
            RedisConnection redis = redis();
            return redis == null
                    ? CompletableFuture.completedFuture(null)
                    : operations
                            .run(() -> operations.calls().eval(redis, call, Repeat.UNSAFE))
                            .exceptionally(failure -> {
                                LOG.debug("could not reserve or return tokens, so they may count as used", failure);
                                return null;
                            });
        }

        private synchronized TokenBatch detach() {
            TokenBatch detached = batch;
            batch = null;
            if (expiry != null) {
                expiry.cancel(false);
            }
            return detached;
        }

        synchronized boolean retireIfQuiet(long now) {
            retired |= batch == null && !reserving && requests.count(now) < BUSY / 2;
            return retired;
        }

        /** Stops all use of the subject's tokens, and returns its batch, if any. */
        synchronized TokenBatch retire() {
            retired = true;
            return detach();
        }
    }
}
