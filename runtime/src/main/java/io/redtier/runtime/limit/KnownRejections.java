package io.redtier.runtime.limit;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.redtier.runtime.Decision;
import io.redtier.runtime.document.LimitEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Repeats the rejections of Redis for subjects that flood a limit: until the subject may retry, and for at most a
 * second. Subjects with few rejections are left to Redis, so they notice a reset immediately. Thread-safe.
 */
final class KnownRejections {
    /** A subject floods a limit from this number of rejections within a second. */
    static final int FLOOD = 20;

    static final int MAX_SUBJECTS = 4_096;
    private static final long SECOND = Duration.ofSeconds(1).toNanos();
    /** Redis rounds waiting times up to 1 ms for long windows. */
    private static final long ROUNDING_NANOS = Duration.ofMillis(1).toNanos();

    private final Cache<Key, Subject> subjects = Caffeine.newBuilder()
            .maximumSize(MAX_SUBJECTS)
            .executor(Runnable::run)
            .build();
    /** No rejection is valid after this time. */
    private volatile long activeUntil;

    private record Key(String limit, String subject) {}

    /**
     * The answers of all limits to a request that some limit has rejected.
     *
     * @param asked    when the call was sent; answers expire by this time, so that no subject waits too long
     * @param received when the answers arrived; waiting times count from this time, so that no client retries too early
     */
    private record Rejection(List<LimitCall> calls, List<Decision.Limit> answers, long asked, long received) {
        /** Returns the answer to the same call at a later time, or null if it is unknown or has expired. */
        @SuppressWarnings("ReferenceEquality")
        Decision.Limit answer(LimitCall call, long now) {
            for (int i = 0; i < calls.size(); i++) {
                LimitCall known = calls.get(i);
                // Each document and each plan has its own PreparedLimit.
                if (known.limit() == call.limit()
                        && known.cost() == call.cost()
                        && known.subject().equals(call.subject())) {
                    Decision.Limit answer = answers.get(i);
                    return hasExpired(answer, now)
                            ? null
                            : call.answer(
                                    answer.within(),
                                    false,
                                    answer.remaining(),
                                    left(answer.resetAfter(), now),
                                    left(answer.retryAfter(), now),
                                    Duration.ZERO,
                                    answer.place());
                }
            }
            return null;
        }

        private boolean hasExpired(Decision.Limit answer, long now) {
            long age = now - asked;
            return age >= SECOND
                    || (!answer.within() && answer.retryAfter().compareTo(Duration.ofNanos(age + ROUNDING_NANOS)) <= 0);
        }

        private Duration left(Duration time, long now) {
            Duration left = time.minusNanos(Math.max(0, now - received));
            return left.isNegative() ? Duration.ZERO : left;
        }
    }

    private static final class Subject {
        private final RecentRequests rejections;
        private volatile Rejection known;

        Subject(long now) {
            rejections = new RecentRequests(SECOND, now);
        }

        /** Returns whether the subject floods the limit. */
        synchronized boolean countRejection(long now) {
            rejections.add(now);
            return rejections.count(now) >= FLOOD;
        }
    }

    KnownRejections(long now) {
        activeUntil = now;
    }

    /** Returns false if no rejection is known. */
    boolean isActive(long now) {
        return now - activeUntil < 0;
    }

    /**
     * Returns the decision about a request that an enforced limit is known to reject, or that all its limits reject in
     * Shadow mode. Returns null for other requests.
     */
    Decision repeat(List<LimitCall> calls, long now) {
        if (!isActive(now)) {
            return null;
        }
        List<Decision.Limit> shadows = new ArrayList<>();
        for (LimitCall call : calls) {
            Subject subject = subjects.getIfPresent(new Key(call.limit().name(), call.subject()));
            Rejection known = subject == null ? null : subject.known;
            Decision.Limit answer = known == null ? null : known.answer(call, now);
            if (answer == null) {
                continue;
            }
            subject.countRejection(now);
            if (!answer.isShadow()) {
                return rejected(calls, known, now);
            }
            shadows.add(answer);
        }
        return shadows.size() == calls.size() ? new Decision(true, false, shadows) : null;
    }

    /** Leaves out the limits that Redis has not answered for these subjects. */
    private static Decision rejected(List<LimitCall> calls, Rejection known, long now) {
        List<Decision.Limit> answers = new ArrayList<>(calls.size());
        for (LimitCall call : calls) {
            Decision.Limit answer = known.answer(call, now);
            if (answer != null) {
                answers.add(answer);
            }
        }
        return new Decision(false, false, answers);
    }

    /**
     * Counts the rejections in a decision of Redis, and keeps those of flooding subjects.
     *
     * @param asked when the call to Redis was sent
     */
    void observe(List<LimitCall> calls, Decision decision, long asked, long now) {
        Rejection rejection = null;
        for (Decision.Limit answer : decision.limits()) {
            if (answer.within() || isPermit(answer)) {
                continue;
            }
            Subject subject = subjects.get(new Key(answer.name(), answer.subject()), key -> new Subject(now));
            if (subject.countRejection(now)) {
                rejection = rejection == null ? rejection(calls, decision, asked, now) : rejection;
                subject.known = rejection;
                activeUntil = now + SECOND;
            }
        }
    }

    /** A permit can become free at any time, so its rejection is never repeated. */
    private static boolean isPermit(Decision.Limit answer) {
        return answer.policy().algorithm() == LimitEntry.Algorithm.Concurrency
                && !answer.policy().rate().allowsNothing();
    }

    private static Rejection rejection(List<LimitCall> calls, Decision decision, long asked, long now) {
        List<LimitCall> answered = new ArrayList<>();
        List<Decision.Limit> answers = new ArrayList<>();
        for (Decision.Limit answer : decision.limits()) {
            if (!answer.within() && isPermit(answer)) {
                continue;
            }
            for (LimitCall call : calls) {
                if (call.limit().name().equals(answer.name()) && call.subject().equals(answer.subject())) {
                    answered.add(call);
                    answers.add(answer);
                }
            }
        }
        return new Rejection(answered, answers, asked, now);
    }

    /** Forgets the rejections of the subjects that have been refunded a request. */
    void forget(List<Decision.Limit> refunded) {
        for (Decision.Limit limit : refunded) {
            if (limit.counted()) {
                subjects.invalidate(new Key(limit.name(), limit.subject()));
            }
        }
    }

    /** Returns the number of subjects that are kept. */
    long size() {
        subjects.cleanUp();
        return subjects.estimatedSize();
    }
}
