package io.redtier.benchmarks.usage;

import io.redtier.benchmarks.RedisProcess;
import io.redtier.operator.usage.KeyOwners;
import io.redtier.operator.usage.NodeSampler;
import io.redtier.operator.usage.Owner;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.resps.ScanResult;

/** Runs the operator's sampler at its default pace, without rests between rounds or passes. To be closed. */
final class PausableSampler implements AutoCloseable {

    static final String PREFIX = "catalog:products:{product}";

    private static final KeyOwners OWNERS = KeyOwners.of(Map.of(
            "catalog:products:",
            new Owner(new Owner.PolicyName("CachePolicy", "shop", "catalog"), Owner.Part.Cache, "products")));

    private static final int WARM_UP_ROUNDS = 12;

    private final RedisProcess server;
    private final AtomicLong scannedKeys = new AtomicLong();
    private final FutureTask<Void> task = new FutureTask<>(this::sample);
    private final Thread thread = new Thread(task, "sampler");
    private volatile boolean running;

    PausableSampler(RedisProcess server) throws InterruptedException {
        this.server = server;
        warmUp();
        thread.setDaemon(true);
        thread.start();
    }

    /** Lets the JVM compile the sampler, which would otherwise compete with the measuring clients for the CPUs. */
    private void warmUp() throws InterruptedException {
        try (Jedis redis = new Jedis(server.host(), server.port())) {
            for (int round = 0; round < WARM_UP_ROUNDS; round++) {
                new NodeSampler().round(redis, OWNERS, Integer.MAX_VALUE, Instant.EPOCH);
            }
        }
    }

    /** Pauses between two batches, so that the scan continues where it was. */
    void setRunning(boolean value) {
        running = value;
        LockSupport.unpark(thread);
    }

    long scannedKeys() {
        return scannedKeys.get();
    }

    private Void sample() throws InterruptedException {
        NodeSampler sampler = new NodeSampler();
        // The sampler would rest after a pass over unchanged data, but not for an hour.
        for (Instant now = Instant.EPOCH; !Thread.interrupted(); now = now.plus(Duration.ofHours(1))) {
            try (Jedis redis = new PausingConnection()) {
                sampler.round(redis, OWNERS, NodeSampler.KEYS_PER_SECOND, now);
            }
        }
        return null;
    }

    @Override
    public void close() throws ExecutionException {
        if (task.cancel(true)) {
            return;
        }
        try {
            task.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private final class PausingConnection extends Jedis {

        PausingConnection() {
            super(server.host(), server.port());
        }

        @Override
        public ScanResult<byte[]> scan(byte[] cursor, ScanParams params) {
            while (!running && !Thread.currentThread().isInterrupted()) {
                LockSupport.park();
            }
            ScanResult<byte[]> found = super.scan(cursor, params);
            scannedKeys.addAndGet(found.getResult().size());
            return found;
        }
    }
}
