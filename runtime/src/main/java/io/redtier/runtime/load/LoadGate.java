package io.redtier.runtime.load;

import io.redtier.runtime.LoadRejectedException;
import io.redtier.runtime.document.LoadLimit;
import io.redtier.runtime.document.values.Durations;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/**
 * Bounds the concurrent loads of one cache. A load needs a slot, and requests for slots wait in order. A loader that reads the same
 * cache lends its slot to one nested load at a time. Futures are completed outside the lock. Thread-safe.
 */
// Requests are compared by identity.
@SuppressWarnings("CollectionUndefinedEquality")
final class LoadGate {

    private final String cache;
    private final Supplier<LoadLimit> limit;

    /** The requests that wait, each with the slot that it may borrow, or null. Guarded by this, like all mutable state. */
    private final Map<CompletableFuture<Slot>, Slot> queue = new LinkedHashMap<>();

    private int running;

    /** @param limit gives the current limit; null if there is none */
    LoadGate(String cache, Supplier<LoadLimit> limit) {
        this.cache = cache;
        this.limit = limit;
    }

    /** The right to run one load. */
    final class Slot {
        private final Slot lender;
        private Set<CompletableFuture<Slot>> nested;
        private volatile boolean lent;
        private volatile boolean closed;

        private Slot(Slot lender) {
            this.lender = lender;
        }

        @SuppressWarnings("ReferenceEquality")
        boolean isOpenIn(LoadGate gate) {
            return gate == LoadGate.this && !closed;
        }

        boolean isLent() {
            return lent;
        }

        /** Frees the slot when its nested loads have ended too. Only the first call has an effect. */
        void close() {
            release(this);
        }
    }

    private record Grant(CompletableFuture<Slot> request, Slot slot) {}

    /**
     * Completes a request with a slot, or with a {@link LoadRejectedException}. Canceling the request leaves the queue.
     *
     * @param parent the slot of the loader on whose behalf the request is made; null if there is none
     */
    void request(CompletableFuture<Slot> request, Slot parent) {
        LoadLimit current = limit.get();
        List<Grant> grants = new ArrayList<>(1);
        boolean full;
        synchronized (this) {
            queue.put(request, parent);
            if (parent != null && current != null && !parent.closed) {
                if (parent.nested == null) {
                    parent.nested = new LinkedHashSet<>();
                }
                parent.nested.add(request);
                lend(parent, grants);
            }
            admit(current, grants);
            full = parent == null && queue.containsKey(request) && queue.size() > current.maxQueued();
            if (full) {
                queue.remove(request);
            }
        }
        deliver(grants);
        if (full) {
            reject(request, current, "the queue has reached loadLimit.maxQueued (" + current.maxQueued() + ")");
        } else if (current != null && !request.isDone()) {
            expire(request, current);
        }
    }

    private void expire(CompletableFuture<Slot> request, LoadLimit current) {
        Timeout timeout = Timeout.after(
                current.queueTimeout().toNanos(),
                () -> reject(
                        request,
                        current,
                        "the call has waited for loadLimit.queueTimeout (" + Durations.format(current.queueTimeout())
                                + ")"));
        Future<?> unused = request.whenComplete((slot, failure) -> {
            timeout.cancel();
            withdraw(request);
        });
    }

    private void reject(CompletableFuture<Slot> request, LoadLimit current, String reason) {
        request.completeExceptionally(new LoadRejectedException(
                cache, "loadLimit.maxConcurrent (" + current.maxConcurrent() + ") loads are running, and " + reason));
    }

    private synchronized void withdraw(CompletableFuture<Slot> request) {
        queue.remove(request);
    }

    /** Admits the requests that a changed limit allows. */
    void limitChanged() {
        LoadLimit current = limit.get();
        List<Grant> grants = new ArrayList<>();
        synchronized (this) {
            admit(current, grants);
        }
        deliver(grants);
    }

    /** Whether a request would get a slot without waiting. */
    enum Room {
        UNLIMITED,
        FREE,
        FULL
    }

    Room room() {
        LoadLimit current = limit.get();
        if (current == null) {
            return Room.UNLIMITED;
        }
        synchronized (this) {
            return queue.isEmpty() && running < current.maxConcurrent() ? Room.FREE : Room.FULL;
        }
    }

    /** Returns a slot for work that no caller waits for, or null. The last free slot of several is left to callers. */
    Slot tryBackground() {
        LoadLimit current = limit.get();
        synchronized (this) {
            if (!hasSpareSlot(current)) {
                return null;
            }
            running++;
            return new Slot(null);
        }
    }

    /** Returns whether {@link #tryBackground} would return a slot. */
    boolean hasSpareSlot() {
        return hasSpareSlot(limit.get());
    }

    private synchronized boolean hasSpareSlot(LoadLimit current) {
        return current == null || (queue.isEmpty() && running < Math.max(1, current.maxConcurrent() - 1));
    }

    /** Returns the rejection of an optional load. */
    Turn noSpareSlot() {
        return new Turn.Failed(new LoadRejectedException(cache, "other callers need the slots of loadLimit"));
    }

    private void release(Slot slot) {
        LoadLimit current = limit.get();
        List<Grant> grants = new ArrayList<>(1);
        synchronized (this) {
            if (slot.closed) {
                return;
            }
            slot.closed = true;
            for (Slot ended = slot; ended != null && ended.closed && !ended.lent; ended = ended.lender) {
                if (ended.lender == null) {
                    running--;
                } else {
                    ended.lender.lent = false;
                    if (lend(ended.lender, grants)) {
                        break;
                    }
                }
            }
            admit(current, grants);
        }
        deliver(grants);
    }

    /** Returns whether a nested request got the slot. */
    private boolean lend(Slot parent, List<Grant> grants) {
        for (Iterator<CompletableFuture<Slot>> next = parent.nested.iterator();
                next.hasNext() && !parent.lent && !parent.closed; ) {
            CompletableFuture<Slot> request = next.next();
            next.remove();
            if (queue.remove(request) != null) {
                parent.lent = true;
                grants.add(new Grant(request, new Slot(parent)));
            }
        }
        return parent.lent;
    }

    private void admit(LoadLimit current, List<Grant> grants) {
        for (Iterator<CompletableFuture<Slot>> next = queue.keySet().iterator();
                next.hasNext() && (current == null || running < current.maxConcurrent()); ) {
            grants.add(new Grant(next.next(), new Slot(null)));
            next.remove();
            running++;
        }
    }

    private static void deliver(List<Grant> grants) {
        for (Grant grant : grants) {
            if (!grant.request().complete(grant.slot())) {
                grant.slot().close();
            }
        }
    }

    synchronized int running() {
        return running;
    }

    synchronized int queued() {
        return queue.size();
    }
}
