package io.redtier.runtime.cache;

import io.redtier.runtime.RawJson;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.cache.CacheMeters.Event;
import io.redtier.runtime.cache.CacheStore.LeaseReply;
import io.redtier.runtime.cache.CacheStore.MissAction;
import io.redtier.runtime.cache.ValueCodec.Decoded;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;

/**
 * Callers that miss a key and hold no thread. Of those of one key the first asks Redis for all, until its value appears
 * or one of them may load it, so that thousands can wait. Thread-safe.
 */
final class AsyncMisses<T> {
    private final AsyncOperations operations;
    private final Map<CacheStore, Group> groups = new ConcurrentHashMap<>();

    AsyncMisses(AsyncOperations operations) {
        this.operations = operations;
    }

    /** As {@link LeasedLoad#claim}. */
    CompletableFuture<LeasedLoad.Claim<T>> claim(LeasedLoad<T> load, Duration maxWait) {
        Member member = new Member(load, maxWait);
        if (load.snapshot().isExclusive()) {
            groups.computeIfAbsent(load.store(), Group::new).add(member);
        } else {
            // All of them may load at once.
            new Group(load.store()).add(member);
        }
        return member.claim;
    }

    /** To be called when a load has ended, since others may wait for it. */
    void loaded(Miss<T> miss) {
        Group group = miss.granted() ? groups.get(miss.lease().store()) : null;
        if (group != null) {
            group.askSoon();
        }
    }

    private final class Member {
        final LeasedLoad<T> load;
        final long deadline;
        final CompletableFuture<LeasedLoad.Claim<T>> claim = new CompletableFuture<>();
        boolean waited;

        Member(LeasedLoad<T> load, Duration maxWait) {
            this.load = load;
            this.deadline = System.nanoTime() + maxWait.toNanos();
        }

        /** Each in a task of its own, since the application's callbacks follow. */
        void end(Decoded<T> found, boolean granted) {
            operations.callbacks().execute(() -> claim.complete(new LeasedLoad.Claim<>(found, granted)));
        }
    }

    private final class Group {
        private final CacheStore entry;
        /** Guarded by this, like the following. */
        private List<Member> members = new ArrayList<>();

        private boolean asking;
        private boolean askAgain;
        private Future<?> timer;

        Group(CacheStore entry) {
            this.entry = entry;
        }

        void add(Member member) {
            synchronized (this) {
                members.add(member);
                if (members.size() > 1) {
                    return;
                }
            }
            ask();
        }

        void askSoon() {
            synchronized (this) {
                askAgain = true;
                if (asking || timer == null || !timer.cancel(false)) {
                    return;
                }
            }
            operations.callbacks().execute(this::ask);
        }

        private void ask() {
            List<Member> asked;
            synchronized (this) {
                if (asking || members.isEmpty()) {
                    return;
                }
                asking = true;
                askAgain = false;
                asked = List.copyOf(members);
            }
            LeasedLoad<T> first = asked.get(0).load;
            Future<?> unused = first.store()
                    .eval(operations.calls(), CacheStore.LEASE, first.leaseCall())
                    .whenComplete((reply, failure) -> {
                        List<Member> left = List.of();
                        boolean atOnce = false;
                        try {
                            if (failure != null) {
                                fail(asked, AsyncOperations.cause(failure));
                            } else {
                                LeaseReply answer = LeaseReply.of(reply);
                                left = answer(asked, answer);
                                atOnce = !answer.parts().isEmpty();
                            }
                        } catch (RuntimeException | Error e) {
                            // Else all that miss this key from now on would wait for ever.
                            fail(asked, e);
                        }
                        goOn(asked.size(), left, atOnce);
                    });
        }

        private void fail(List<Member> asked, Throwable failure) {
            asked.forEach(member -> operations.callbacks().execute(() -> member.claim.completeExceptionally(failure)));
        }

        /** Tells those whose claim has ended; returns the others. */
        private List<Member> answer(List<Member> asked, LeaseReply reply) {
            if (!reply.parts().isEmpty()) {
                return found(asked, reply);
            }
            if (reply.action() == MissAction.LOAD) {
                asked.forEach(member -> member.end(null, false));
                return List.of();
            }
            int granted = reply.granted() ? 1 : 0;
            if (reply.granted()) {
                asked.get(0).end(null, true);
            }
            List<Member> left = new ArrayList<>();
            long now = System.nanoTime();
            for (Member member : asked.subList(granted, asked.size())) {
                if (!member.waited) {
                    member.load.snapshot().meters().count(Event.WAIT);
                    member.waited = true;
                }
                if (now - member.deadline >= 0) {
                    member.end(null, false);
                } else {
                    left.add(member);
                }
            }
            return left;
        }

        /** Each gets an object of its own, which it may change. Raw JSON is immutable, so they share one copy. */
        private List<Member> found(List<Member> asked, LeaseReply reply) {
            List<Member> left = new ArrayList<>();
            Decoded<T> found = null;
            for (Member member : asked) {
                if (found == null || !(found.value() instanceof RawJson)) {
                    found = left.isEmpty()
                            ? member.load.snapshot().decode(member.load.store(), reply.parts())
                            // Unreadable, and deleted by now: to be asked for again, for the lease.
                            : null;
                }
                if (found == null) {
                    left.add(member);
                    continue;
                }
                // A claim also finds absences that were cached long before.
                if (member.waited || found.value() != null) {
                    member.load.snapshot().meters().count(Event.STAMPEDE_AVERTED);
                }
                member.end(found, false);
            }
            return left;
        }

        private void goOn(int asked, List<Member> left, boolean atOnce) {
            synchronized (this) {
                asking = false;
                List<Member> later = members.subList(asked, members.size());
                // Those that came meanwhile can't have what may have been invalidated since.
                boolean again = atOnce || askAgain || left.isEmpty();
                List<Member> now = new ArrayList<>(left);
                now.addAll(later);
                members = now;
                if (members.isEmpty()) {
                    groups.remove(entry, this);
                    return;
                }
                if (!again) {
                    timer = operations.after(Duration.ofNanos(pause(members)), this::ask);
                    return;
                }
            }
            ask();
        }

        private long pause(List<Member> waiting) {
            long pause = Duration.ofMillis(LeasedLoad.pauseMillis()).toNanos();
            long now = System.nanoTime();
            for (Member member : waiting) {
                pause = Math.min(pause, member.deadline - now);
            }
            return Math.max(0, pause);
        }
    }
}
