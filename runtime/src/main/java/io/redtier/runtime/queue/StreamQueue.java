package io.redtier.runtime.queue;

import com.fasterxml.jackson.databind.JavaType;
import io.redtier.runtime.JobEvent;
import io.redtier.runtime.JobHandler;
import io.redtier.runtime.JobInfo;
import io.redtier.runtime.Listening;
import io.redtier.runtime.NewJob;
import io.redtier.runtime.Queue;
import io.redtier.runtime.QueueStats;
import io.redtier.runtime.Time;
import io.redtier.runtime.Workers;
import io.redtier.runtime.context.AppContext;
import io.redtier.runtime.document.QueueEntry;
import io.redtier.runtime.json.PayloadFormat;
import io.redtier.runtime.mask.Masks;
import io.redtier.runtime.policy.ActivePolicy;
import io.redtier.runtime.policy.PolicyStore;
import io.redtier.runtime.queue.QueueStore.Sent;
import io.redtier.runtime.redis.pubsub.PubSubNotifier;
import io.redtier.runtime.redis.pubsub.Subscription;
import io.redtier.runtime.trace.Tracing;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A work queue on a Redis Stream of job ids, with sorted sets for delayed jobs and dead letters, and a Hash for each
 * job.
 */
public final class StreamQueue<T> implements Queue<T> {
    private static final Logger LOG = LoggerFactory.getLogger(StreamQueue.class);
    private static final int MOST_JOBS = 1000;
    private static final int MOST_BYTES = 2 << 20;

    private final String name;
    private final JobCodec<T> codec;
    private final PolicyStore policies;
    private final PubSubNotifier notifier;
    private final QueueMeters meters;
    private final JobSpans spans;
    private final Set<AutoCloseable> running;
    private final AppContext app;
    private final Time time;

    /**
     * @param name     the queue's name in the document
     * @param json     writes and reads payloads
     * @param type     type of the payloads
     * @param policies gives the current policy at each call
     * @param notifier  announces new jobs
     * @param meters   counts jobs
     * @param running  gets the workers, which are closed with the library
     */
    public StreamQueue(
            String name,
            PayloadFormat json,
            JavaType type,
            PolicyStore policies,
            PubSubNotifier notifier,
            QueueMeters meters,
            Tracing tracing,
            Set<AutoCloseable> running,
            AppContext app,
            Time time) {
        this.name = name;
        this.codec = new JobCodec<>(name, json, type);
        this.policies = policies;
        this.notifier = notifier;
        this.meters = meters;
        this.spans = new JobSpans(name, tracing);
        this.running = running;
        this.app = app;
        this.time = time;
    }

    @Override
    public Added add(T payload) {
        return add(NewJob.of(payload));
    }

    @Override
    public Added add(NewJob<? extends T> job) {
        return addAll(List.of(job)).get(0);
    }

    @Override
    public List<Added> addAll(Collection<? extends NewJob<? extends T>> jobs) {
        return addAll(jobs, JobTrace.NONE);
    }

    /** Adds jobs for a caller of the local API. */
    public List<Added> addAll(Collection<? extends NewJob<? extends T>> jobs, JobTrace caller) {
        return spans.send(jobs.size(), caller, trace -> addInChunks(jobs, trace));
    }

    private List<Added> addInChunks(Collection<? extends NewJob<? extends T>> jobs, JobTrace trace) {
        QueueStore store = store();
        List<Sent> all = jobs.stream().map(codec::encode).toList();
        List<Added> added = new ArrayList<>(all.size());
        List<Sent> chunk = new ArrayList<>();
        long bytes = 0;
        for (Sent job : all) {
            if (chunk.size() == MOST_JOBS || bytes + job.payload().length > MOST_BYTES) {
                send(store, chunk, trace, added);
                bytes = 0;
            }
            chunk.add(job);
            bytes += job.payload().length;
        }
        send(store, chunk, trace, added);
        return added;
    }

    private static void send(QueueStore store, List<Sent> chunk, JobTrace trace, List<Added> added) {
        if (chunk.isEmpty()) {
            return;
        }
        List<Boolean> isNew = store.add(chunk, trace);
        for (int i = 0; i < chunk.size(); i++) {
            added.add(new Added(chunk.get(i).id(), isNew.get(i)));
        }
        chunk.clear();
    }

    @Override
    public Workers work(JobHandler<? super T> handler) {
        return work(handler, JobIntake.unrestricted());
    }

    /** Starts workers that take jobs only as the intake allows. */
    public StreamWorkers<T> work(JobHandler<? super T> handler, JobIntake intake) {
        if (handler == null) {
            throw new IllegalArgumentException("the handler of queue \"" + name + "\" must not be null");
        }
        return start(new QueueWork<>(name, codec, spans.traced(handler), null, intake, meters, app, time));
    }

    /** Starts workers that hold no thread while a job runs. */
    public StreamWorkers<T> workAsync(AsyncJobHandler<? super T> handler, JobIntake intake) {
        return start(new QueueWork<>(name, codec, null, spans.tracedAsync(handler), intake, meters, app, time));
    }

    private StreamWorkers<T> start(QueueWork<T> work) {
        store();
        Runnable stopped = codec.noteWorkers();
        StreamWorkers<T> workers = new StreamWorkers<>(work, () -> site(policies.current()), notifier, closed -> {
            stopped.run();
            running.remove(closed);
        });
        workers.followDocuments(policies::current);
        running.add(workers);
        workers.start();
        return workers;
    }

    @Override
    public Optional<JobInfo<T>> job(String id) {
        return reader().jobs(List.of(id)).stream().map(this::info).findFirst();
    }

    @Override
    public List<JobInfo<T>> dead(int skip, int count) {
        if (skip < 0 || count < 1 || count > MOST_JOBS) {
            throw new IllegalArgumentException("skip " + skip + " or count " + count
                    + " is out of range; use a skip of 0 or more and a count of 1 to " + MOST_JOBS);
        }
        return reader().dead(skip, count).stream().map(this::info).toList();
    }

    private JobInfo<T> info(QueueReader.StoredJob job) {
        T payload = null;
        try {
            payload = job.payload() == null ? null : codec.decode(job.payload());
        } catch (IOException e) {
            LOG.debug(
                    "cannot decode the payload of job {} of queue \"{}\": {}",
                    Masks.jobId(job.id()),
                    name,
                    e.getMessage());
        }
        return new JobInfo<>(
                job.id(),
                JobInfo.State.valueOf(job.state()),
                Integer.parseInt(job.attempts()),
                job.progress() == null ? 0 : Integer.parseInt(job.progress()),
                job.error(),
                payload,
                Instant.ofEpochMilli(Long.parseLong(job.added())));
    }

    @Override
    public boolean cancel(String id) {
        return store().removal().cancel(id);
    }

    @Override
    public boolean requeue(String id) {
        return store().removal().takeDead(id, true);
    }

    @Override
    public boolean discard(String id) {
        return store().removal().takeDead(id, false);
    }

    @Override
    public QueueStats stats() {
        return store().stats();
    }

    @Override
    public Listening onEvent(Consumer<JobEvent> listener) {
        return onEvent(listener, () -> {});
    }

    @Override
    public Listening onEvent(Consumer<JobEvent> listener, Runnable subscribed) {
        if (listener == null) {
            throw new IllegalArgumentException("the listener of queue \"" + name + "\" must not be null");
        }
        store();
        Subscription subscription =
                Subscription.start("redtier-queue-events-" + name, () -> store().events(), new Subscription.Listener() {
                    @Override
                    public void subscribed() {
                        LOG.debug("subscribed to events of queue \"{}\"", name);
                        app.runIsolated(subscribed);
                    }

                    @Override
                    public void message(String text) {
                        app.runIsolated(() -> listener.accept(JobEvents.decode(text)));
                    }
                });
        return subscription.closedWith(running);
    }

    /** The queue's current policy and location. */
    record Site(QueueEntry policy, QueueStore store) {
        private static final Duration AT_LEAST = Duration.ofMinutes(1);

        /** Notes that this process has jobs here, which it ends here even if the queue moves. */
        void noteUnfinished() {
            store.redis().noteUnfinished(policy.keyPrefix(), AT_LEAST);
        }
    }

    private Site site(ActivePolicy active) {
        QueueEntry policy = active.queue(name);
        return new Site(policy, QueueStore.of(active.redis(policy.cluster()), policy, name));
    }

    private QueueReader reader() {
        QueueStore store = store();
        return new QueueReader(store.redis(), store.keys());
    }

    private QueueStore store() {
        return site(policies.current()).store();
    }
}
