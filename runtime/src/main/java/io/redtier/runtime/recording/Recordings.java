package io.redtier.runtime.recording;

import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.recording.format.RecordingRequest;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.thread.DaemonThreads;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Starts and stops the recordings that the operator requests from this instance. Thread-safe. */
public final class Recordings implements AutoCloseable {
    private static final int MAX_RUNNING = 4;
    private static final long CLOSE_MILLIS = 2_000;

    private final String instanceId;
    private final String instanceName;
    private final Taps taps;

    /** By cluster and policy. */
    private final Map<String, Running> running = new HashMap<>();

    /** The start of the last recording, by cluster and policy, so that a late reply does not repeat it. */
    private final Map<String, Long> lastStarts = new HashMap<>();

    private boolean closed;

    private record Running(Recording recording, Thread thread) {}

    /**
     * The requests that a Redis has returned with a heartbeat.
     *
     * @param field        see {@link RecordingRequest#FIELD}
     * @param serverMicros the time of Redis
     * @param nanos        {@link System#nanoTime} when the reply arrived
     */
    public record Requests(String field, long serverMicros, long nanos) {}

    public Recordings(String instanceId, String instanceName, Taps taps) {
        this.instanceId = instanceId;
        this.instanceName = instanceName;
        this.taps = taps;
    }

    /** Follows the requests of one Redis. A recording whose request is absent continues, because a failover can lose a request. */
    public synchronized void update(String cluster, RedisConnection redis, PolicyDocument document, Requests requests) {
        running.values().removeIf(one -> !one.thread().isAlive());
        for (RecordingRequest request : RecordingRequest.readAll(requests.field())) {
            String id = cluster + " " + request.id();
            long startNanos = requests.nanos() + (request.startMillis() * 1_000 - requests.serverMicros()) * 1_000;
            Running present = running.get(id);
            if (present != null) {
                RecordingRequest known = present.recording().request();
                if (known.startMillis() == request.startMillis() && known.endMillis() == request.endMillis()) {
                    present.recording().observeStart(startNanos);
                    continue;
                }
                running.remove(id).recording().cancel();
            }
            if (!closed && running.size() < MAX_RUNNING && isDue(id, request, requests.serverMicros() / 1_000)) {
                start(id, request, startNanos, cluster, redis, document);
            }
        }
    }

    private boolean isDue(String id, RecordingRequest request, long nowMillis) {
        return request.durationMillis() > 0
                && request.startMillis() != lastStarts.getOrDefault(id, -1L)
                && nowMillis < request.endMillis()
                && request.startMillis() - nowMillis < RecordingRequest.RETENTION.toMillis();
    }

    private void start(
            String id,
            RecordingRequest request,
            long startNanos,
            String cluster,
            RedisConnection redis,
            PolicyDocument document) {
        Map<String, CacheEntry> caches = recorded(
                request.limits() ? Map.of() : document.caches(),
                cache -> request.policy().equals(cache.policy()),
                cache -> cache.cluster().equals(cluster));
        Map<String, LimitEntry> limits = recorded(
                request.limits() ? document.limits() : Map.of(),
                limit -> request.policy().equals(limit.policy()),
                limit -> limit.cluster().equals(cluster));
        if (caches.isEmpty() && limits.isEmpty()) {
            return;
        }
        String key = request.limits()
                ? RecordingRequest.keyOfLimits(request.policy())
                : RecordingRequest.keyOfCaches(caches.values().iterator().next().keyPrefix());
        Recording recording = new Recording(
                new Uploader(redis, key, request, instanceId, instanceName), taps, startNanos, caches, limits);
        Thread thread = DaemonThreads.create(recording, "redtier-recording");
        thread.start();
        lastStarts.put(id, request.startMillis());
        running.put(id, new Running(recording, thread));
    }

    private static <E> Map<String, E> recorded(Map<String, E> sorted, Predicate<E> ofPolicy, Predicate<E> onCluster) {
        return sorted.entrySet().stream()
                .filter(entry -> ofPolicy.test(entry.getValue()))
                .limit(RecordingRequest.MAX_ENTRIES)
                .filter(entry -> onCluster.test(entry.getValue()))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Uploads what has been recorded so far, so that a rolling update loses no events. Waits at most two seconds. */
    @Override
    public void close() {
        List<Running> all;
        synchronized (this) {
            closed = true;
            all = List.copyOf(running.values());
        }
        all.forEach(one -> one.recording().end());
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(CLOSE_MILLIS);
        try {
            for (Running one : all) {
                TimeUnit.NANOSECONDS.timedJoin(one.thread(), deadline - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
