package io.redtier.backup;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** Waits for the container that loads the snapshots of a new backup, and gives up when it makes no progress. Thread-safe. */
final class Verification implements SnapshotServer.Listener {

    private static final int MAX_DOWNLOADS = 5;

    private final Duration patience;
    private final List<ShardState> shards;

    private record ShardState(AtomicInteger downloads, CompletableFuture<Long> keys) {}

    /** @param patience how long the container may take to request a snapshot; loading one may take any time */
    Verification(int shards, Duration patience) {
        this.patience = patience;
        this.shards = Stream.generate(() -> new ShardState(new AtomicInteger(), new CompletableFuture<>()))
                .limit(shards)
                .toList();
    }

    @Override
    public void requested(int shard) {
        if (shards.get(shard).downloads().incrementAndGet() > MAX_DOWNLOADS) {
            failed("the container verify downloaded shard " + shard + " " + MAX_DOWNLOADS
                    + " times without loading it; check its log and the free disk space of its Kubernetes node");
        }
    }

    @Override
    public void loaded(int shard, long keys) {
        shards.get(shard).keys().complete(keys);
    }

    @Override
    public void failed(String message) {
        shards.forEach(shard -> shard.keys().completeExceptionally(new IOException(message)));
    }

    /** Returns the number of keys of a shard once it is loaded. Call this for one shard after the other. */
    long awaitKeys(int shard) {
        ShardState state = shards.get(shard);
        CompletableFuture.delayedExecutor(patience.toMillis(), TimeUnit.MILLISECONDS)
                .execute(() -> {
                    if (state.downloads().get() == 0) {
                        failed("the container verify did not request shard " + shard + " within " + patience.toSeconds()
                                + " s; check its log");
                    }
                });
        return state.keys().join();
    }

    /** Returns the number of shards that are loaded. */
    long loadedShards() {
        return shards.stream().filter(shard -> shard.keys().isDone()).count();
    }
}
