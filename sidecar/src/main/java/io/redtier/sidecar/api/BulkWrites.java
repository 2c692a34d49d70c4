package io.redtier.sidecar.api;

import io.redtier.runtime.RawJson;
import io.redtier.runtime.cache.BatchSizer;
import io.redtier.runtime.cache.handle.StepChanges;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.writebehind.WriteBehindCache;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Stores and invalidates many cached values in one call. For one event loop. */
final class BulkWrites {
    /** Short keys, values and fields of a Hash take about this many times their JSON, once they are commands. */
    private static final long EXPANSION = 16;
    /** Batches bound the memory that the commands of a larger body take. */
    private static final int MAX_WORKING_BYTES = 2 << 20;

    private final Handles handles;
    private final RequestBodies bodies;
    private final ByteBudget workingMemory;
    private final CacheWrites writes;

    private record Put(
            CacheEntry policy, StepChanges<RawJson> changes, WriteBehindCache<RawJson> cache, WriteOptions options) {}

    BulkWrites(Handles handles, RequestBodies bodies, ByteBudget workingMemory, CacheWrites writes) {
        this.handles = handles;
        this.bodies = bodies;
        this.workingMemory = workingMemory;
        this.writes = writes;
    }

    List<Route> routes() {
        return List.of(
                Route.of(HttpMethod.POST, "/v1/caches/{cache}/bulk/put", this::put, "ttl", "tag"),
                Route.of(HttpMethod.POST, "/v1/caches/{cache}/bulk/invalidate", this::invalidate));
    }

    private void put(Call call) {
        CacheEntry policy = handles.valueCache(call.name());
        Put put = new Put(
                policy,
                handles.steps(call.name()).changes(),
                handles.blockingCache(call.name()),
                WriteOptions.of(call, policy));
        call.then(
                bodies.bulk(call).compose(body -> work(call, body, json -> store(put, BulkBodies.values(json)))),
                skipped -> call.json(200, new JsonObject().put("skipped", skipped)));
    }

    private void invalidate(Call call) {
        handles.valueCache(call.name());
        WriteBehindCache<RawJson> cache = handles.blockingCache(call.name());
        call.then(
                bodies.bulk(call),
                body -> writes.answerInvalidation(call, List.of(call.name()), () -> work(
                                call, body, json -> cache.invalidateAll(BulkBodies.keys(json)))
                        .toCompletionStage()));
    }

    private <T> Future<T> work(Call call, Buffer body, Function<byte[], T> work) {
        ByteBudget.Reservation memory =
                workingMemory.reserve(call, Math.min(MAX_WORKING_BYTES, EXPANSION * body.length()));
        return memory.granted()
                .compose(granted -> call.blocking(() -> work.apply(body.getBytes())))
                .andThen(done -> memory.release());
    }

    /** Returns the keys whose values were not stored, in their order. */
    private static List<String> store(Put put, Map<String, RawJson> values) {
        long largest = put.policy().usualMaxValueSize();
        List<String> fitting = new ArrayList<>(values.size());
        List<String> oversized = new ArrayList<>();
        values.forEach((key, value) -> (size(value) > largest ? oversized : fitting).add(key));
        if (put.policy().writeBehind() == null) {
            fitting.forEach(key -> put.changes().checkFormat(key, values.get(key)));
        }
        put.changes().deleteAllOnce(oversized);
        Set<String> skipped = new HashSet<>(oversized);
        for (List<String> keys : BatchSizer.split(fitting, key -> EXPANSION * size(values.get(key)))) {
            skipped.addAll(storeBatch(put, keys, values));
        }
        if (!oversized.isEmpty() && put.policy().holdsOnlyCopy()) {
            // The data is lost, which a caller that ignores the skipped keys must also learn.
            throw ApiException.tooLarge("the value of key \"" + oversized.getFirst() + "\" exceeds " + largest
                    + " bytes, so only the smaller values were stored; make the value smaller, or increase"
                    + " storage.maxValueSize");
        }
        return values.keySet().stream()
                .filter(key -> skipped.contains(key) || !CacheWrites.isCacheable(values.get(key), put.policy()))
                .toList();
    }

    private static List<String> storeBatch(Put put, List<String> keys, Map<String, RawJson> values) {
        Map<String, RawJson> batch = new LinkedHashMap<>();
        keys.forEach(key -> batch.put(key, values.get(key)));
        Map<String, RawJson> cached = put.cache().keepsChanges() ? put.cache().noteAll(batch) : batch;
        return cached.isEmpty()
                ? List.of()
                : put.changes()
                        .overwriteAll(
                                cached, put.options().tags(), put.options().ttl());
    }

    private static int size(RawJson value) {
        return value == null ? 0 : value.bytes();
    }
}
