package io.redtier.sidecar.api;

import static io.redtier.sidecar.api.ReadAnswers.LARGE;

import io.redtier.runtime.RawJson;
import io.redtier.runtime.proxy.CacheSteps;
import io.redtier.runtime.proxy.CacheSteps.Found;
import io.redtier.runtime.proxy.CacheSteps.Read;
import io.redtier.runtime.redis.loop.LoopCalls;
import io.redtier.sidecar.http.RequestBatcher;
import io.redtier.sidecar.memory.KnownSizes;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Fetches values from Redis, on the event loop or in batches, by their known sizes. For one event loop. */
final class ValueFetcher {
    private static final Read<RawJson> UNANSWERED = new Read<>(null, false);

    private final LoopCalls redis;
    private final ByteBudget budget;
    private final BiConsumer<Reading, Read<RawJson>> onRead;
    private final BiConsumer<Reading, Found<RawJson>> onReservedHit;
    private final RequestBatcher<Reading, Read<RawJson>> batcher;
    private final RequestBatcher<SizedReading, Read<RawJson>> sizedBatcher;
    private final KnownSizes sizes = new KnownSizes(LARGE, KnownSizes.MAX_BATCHED_BYTES);

    /** A read that has reserved memory for the known size of its value. */
    private record SizedReading(Reading reading, int limit, ByteBudget.Reservation memory) {}

    /** @param onReservedHit is called instead of {@code onRead} if the call has memory for its value */
    ValueFetcher(
            Vertx vertx,
            WorkerExecutor workers,
            LoopCalls redis,
            ByteBudget budget,
            BiConsumer<Reading, Read<RawJson>> onRead,
            BiConsumer<Reading, Found<RawJson>> onReservedHit) {
        this.redis = redis;
        this.budget = budget;
        this.onRead = onRead;
        this.onReservedHit = onReservedHit;
        this.batcher =
                new RequestBatcher<>(vertx, workers, batch -> findAll(batch, LARGE), (reading, read) -> reading.call()
                        .guarded(() -> onRead.accept(reading, read == null ? UNANSWERED : read)));
        this.sizedBatcher =
                new RequestBatcher<>(vertx, workers, ValueFetcher::findSized, (sized, read) -> sized.reading()
                        .call()
                        .guarded(() -> onSizedRead(sized, read == null ? UNANSWERED : read)));
    }

    void noteArrival() {
        redis.noteArrival();
        batcher.noteArrival();
    }

    void noteSize(Reading reading, int bytes) {
        sizes.record(reading.sizeKey(), bytes);
    }

    void fetch(Reading reading) {
        int limit = sizes.readLimit(reading.sizeKey());
        if (limit == 0) {
            fetchSmall(reading);
            return;
        }
        ByteBudget.Reservation memory = budget.reserve(reading.call(), limit);
        sizedBatcher.noteArrival();
        reading.call().then(memory.granted(), granted -> sizedBatcher.send(new SizedReading(reading, limit, memory)));
    }

    private void fetchSmall(Reading reading) {
        boolean accepted = reading.steps().findOnLoop(redis, reading.key(), LARGE, false, read -> {
            if (read == null) {
                batcher.send(reading);
            } else {
                reading.call().guarded(() -> onRead.accept(reading, read));
            }
        });
        if (!accepted) {
            batcher.send(reading);
        }
    }

    private static List<Read<RawJson>> findSized(List<SizedReading> batch) {
        return findAll(
                batch.stream().map(SizedReading::reading).toList(),
                batch.stream().mapToInt(SizedReading::limit).max().orElse(LARGE));
    }

    private void onSizedRead(SizedReading sized, Read<RawJson> read) {
        Found<RawJson> found = read.found();
        if (found != null
                && found.value() != null
                && sized.memory().tryGrowTo(found.value().bytes())) {
            sized.reading().steps().used(found);
            onReservedHit.accept(sized.reading(), found);
        } else {
            sized.memory().release();
            onRead.accept(sized.reading(), read);
        }
    }

    private static List<Read<RawJson>> findAll(List<Reading> batch, int limit) {
        Map<CacheSteps<RawJson>, List<Integer>> byCache = new HashMap<>();
        for (int i = 0; i < batch.size(); i++) {
            byCache.computeIfAbsent(batch.get(i).steps(), steps -> new ArrayList<>())
                    .add(i);
        }
        List<Read<RawJson>> reads = new ArrayList<>(Collections.nCopies(batch.size(), UNANSWERED));
        byCache.forEach((steps, indices) -> {
            List<Read<RawJson>> found =
                    steps.findAll(indices.stream().map(i -> batch.get(i).key()).toList(), limit, false);
            for (int i = 0; i < indices.size(); i++) {
                reads.set(indices.get(i), found.get(i));
            }
        });
        return reads;
    }
}
