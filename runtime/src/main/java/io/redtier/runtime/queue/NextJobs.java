package io.redtier.runtime.queue;

import static io.redtier.runtime.redis.ScriptValues.bytes;

import io.redtier.runtime.queue.QueueStore.Claimed;
import io.redtier.runtime.queue.QueueStore.Coming;
import io.redtier.runtime.queue.QueueStore.Reserved;
import io.redtier.runtime.queue.StreamQueue.Site;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.Script;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Prefetches jobs: the reply to the end of one job brings the next, so that a job of a long queue costs one round
 * trip. Previous replies tell which jobs come next; if others have claimed those, another job is reserved, and begun
 * in a second round trip. Nothing is claimed for a busy worker. Thread-safe.
 */
final class NextJobs {
    private static final Script NEXT =
            Script.load("queue_clock", "queue_take", "queue_attempt", "queue_end", "queue_next");
    /** Number of prefetched jobs: more than the other workers of this process claim meanwhile. */
    private static final int MOST_NAMED = 16;
    /** Of a cluster, where a slot that moves holds up who names a job that is gone. */
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(10);

    /** Location of the jobs; null: none. */
    private Site site;

    private List<Coming> coming = List.of();
    private long failed = System.nanoTime() - AFTER_FAILURE.toNanos();
    private boolean closed;

    /** Workers that end a job of this location get the next one here; null: they wait for a claim. */
    synchronized void giveFrom(Site present) {
        if (present == null || site == null || !site.store().equals(present.store())) {
            coming = List.of();
        }
        site = present;
    }

    /** Notes the next jobs of a location. */
    synchronized void saw(QueueStore store, List<Coming> next) {
        if (site != null && site.store().equals(store)) {
            coming = next;
        }
    }

    synchronized void close() {
        closed = true;
    }

    /** The turn for a worker that ends a job of this location; null if no next job is known. */
    synchronized Turn turn(QueueStore store) {
        if (closed
                || site == null
                || coming.isEmpty()
                || !site.store().equals(store)
                || System.nanoTime() - failed < AFTER_FAILURE.toNanos()) {
            return null;
        }
        int named = Math.min(coming.size(), most(site));
        return new Turn(site, List.copyOf(coming.subList(0, named)));
    }

    private static int most(Site site) {
        return Math.min(MOST_NAMED, 2 + 2 * site.policy().workers());
    }

    /** How many next jobs a call should return. */
    static int told(Site site) {
        return 2 * most(site);
    }

    private synchronized void took(String entry, List<Coming> next) {
        if (!next.isEmpty()) {
            coming = next;
            return;
        }
        for (int i = 0; i < coming.size(); i++) {
            if (coming.get(i).entry().equals(entry)) {
                coming = List.copyOf(coming.subList(i + 1, coming.size()));
                return;
            }
        }
    }

    private synchronized void tookNone() {
        coming = List.of();
    }

    private synchronized void failed() {
        failed = System.nanoTime();
    }

    /** Ends one job and begins the next. For one thread. */
    final class Turn {
        private final Site from;
        private final String token = Tokens.next();
        /** Jobs that the caller may claim. */
        private List<Reserved> reserved;

        private Claimed next;
        private long before;

        private Turn(Site from, List<Coming> named) {
            this.from = from;
            this.reserved = named.stream().map(job -> job.by(token)).toList();
        }

        /**
         * Ends a job.
         *
         * @return whether it was the caller's
         * @throws RuntimeException if there is no reply: {@link QueueStore#complete} is to be called
         */
        boolean complete(Claimed job, Duration keep, byte[] event) {
            before = System.nanoTime();
            List<?> reply;
            try {
                reply = (List<?>)
                        from.store().redis().eval(NEXT, names(job, keep), arguments(job, keep, event), Repeat.UNSAFE);
            } catch (RuntimeException | Error e) {
                if (from.store().redis().isClustered()) {
                    failed();
                }
                throw e;
            }
            if (reply.size() == 1) {
                reserved = List.of();
                tookNone();
                return !Long.valueOf(0).equals(reply.get(0));
            }
            Reserved taken = QueueStore.coming((List<?>) reply.get(1)).get(0).by(token);
            reserved = List.of(taken);
            if (reply.get(2) instanceof List<?> attempt) {
                next = QueueStore.claimed(taken, attempt);
            }
            took(taken.entry(), QueueStore.coming((List<?>) reply.get(3)));
            return true;
        }

        private List<String> names(Claimed job, Duration keep) {
            QueueKeys keys = from.store().keys();
            List<String> names = new ArrayList<>(
                    List.of(keys.ready(), keys.leases(), keys.meta(), keys.job(job.id()), keys.delayed()));
            reserved.forEach(one -> names.add(keys.job(one.id())));
            names.addAll(from.store().forgetting(keep));
            return names;
        }

        private List<byte[]> arguments(Claimed job, Duration keep, byte[] event) {
            Duration silence = from.policy().visibilityTimeout();
            List<byte[]> arguments = new ArrayList<>(from.store().ending(job, keep, event));
            arguments.add(bytes(token));
            arguments.add(bytes(QueueStore.reservation(silence).toMillis()));
            arguments.add(bytes(silence.toMillis()));
            arguments.add(bytes(told(from)));
            reserved.forEach(one -> arguments.add(bytes(one.entry())));
            return arguments;
        }

        /**
         * Begins the next job, if there is one that has not begun. To be called after the previous one has ended, and
         * again if it throws.
         */
        void begin() {
            while (next == null && !reserved.isEmpty()) {
                before = System.nanoTime();
                List<Claimed> begun = from.store().begin(from.policy(), reserved);
                next = begun.stream().filter(Objects::nonNull).findFirst().orElse(null);
                reserved = reserved.subList(begun.size(), reserved.size());
            }
        }

        /** The job that was begun; null: none. */
        Claimed next() {
            return next;
        }

        Site site() {
            return from;
        }

        /** {@link System#nanoTime} before the next job was handed out. */
        long before() {
            return before;
        }
    }
}
