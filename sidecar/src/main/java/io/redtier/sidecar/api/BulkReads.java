package io.redtier.sidecar.api;

import io.redtier.runtime.Lookup;
import io.redtier.runtime.RawJson;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.bulk.ReadPage;
import io.redtier.runtime.cache.format.UnpackLimit;
import io.redtier.runtime.cache.handle.PolicySteps;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.writebehind.WriteBehindCache;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Answers a read of many keys with the values that fit into one page. A value that exceeds a page is answered alone. The keys
 * are parsed only while the call has memory, because they take several times the size of the body. For one event loop.
 */
final class BulkReads {
    private static final int PAGE_BYTES = 1 << 20;

    private final Handles handles;
    private final RequestBodies bodies;
    private final ApiLimits limits;
    private final ByteBudget budget;
    private final ValueSizes valueSizes;

    /** @param changes null unless changes are written behind */
    private record Source(CacheEntry policy, PolicySteps<RawJson> steps, WriteBehindCache<RawJson> changes) {
        /** Returns what gives the change of a key that waits to be written behind, or null. */
        Function<String, Lookup<RawJson>> pending(List<String> keys, int bytes) {
            return changes == null ? key -> null : changes.pending(keys, bytes);
        }
    }

    private sealed interface Progress {}

    private record Answer(Buffer body, int keys, int hits) implements Progress {}

    /** Not even the value of this key fits into a page. */
    private record Oversized(String key, byte[] remaining, int keys) implements Progress {}

    BulkReads(Handles handles, RequestBodies bodies, ApiLimits limits, ByteBudget budget) {
        this.handles = handles;
        this.bodies = bodies;
        this.limits = limits;
        this.budget = budget;
        this.valueSizes = new ValueSizes(limits.bodyBytes(), budget.largestValue());
    }

    List<Route> routes() {
        return List.of(Route.of(HttpMethod.POST, "/v1/caches/{cache}/bulk/get", this::read));
    }

    private void read(Call call) {
        CacheEntry policy = handles.valueCache(call.name());
        call.trace().startRead(call.name());
        Source source = new Source(
                policy,
                handles.steps(call.name()),
                policy.writeBehind() == null ? null : handles.blockingCache(call.name()));
        ValueMemory memory = new ValueMemory(budget, call);
        Future<Answer> answer = bodies.bulk(call)
                .compose(body -> memory.read(
                        Math.min(PAGE_BYTES, limits.bodyBytes()),
                        bytes -> call.reading(() -> readPage(source, BulkBodies.keys(body.getBytes()), bytes))))
                .compose(progress -> switch (progress) {
                    case Answer complete -> Future.succeededFuture(complete);
                    case Oversized oversized -> readAlone(call, source, memory, oversized);
                });
        call.then(answer, done -> send(call, done));
    }

    private static Progress readPage(Source source, List<String> keys, int bytes) {
        ReadPage<RawJson> page = new ReadPage<>(keys, bytes, source.pending(keys, bytes));
        source.steps().fill(page);
        List<String> remaining = page.remaining();
        if (page.found().isEmpty() && !remaining.isEmpty()) {
            return new Oversized(
                    remaining.getFirst(), BulkAnswer.remaining(remaining.subList(1, remaining.size())), keys.size());
        }
        return answer(page.found(), BulkAnswer.remaining(remaining), keys.size());
    }

    private Future<Answer> readAlone(Call call, Source source, ValueMemory memory, Oversized oversized) {
        String key = oversized.key();
        return memory.read(
                        limits.bodyBytes(),
                        bytes -> call.reading(() -> {
                            Lookup<RawJson> found = call.hasHungUp() ? null : find(source, key, bytes);
                            return answer(
                                    found == null ? List.of() : List.of(Map.entry(key, found)),
                                    oversized.remaining(),
                                    oversized.keys());
                        }))
                .recover(failure -> Future.failedFuture(
                        ApiException.isTooLarge(failure)
                                ? ApiException.tooLarge("key \"" + key + "\": " + failure.getMessage())
                                : failure));
    }

    private Lookup<RawJson> find(Source source, String key, int reservedBytes) {
        try {
            valueSizes.check(source.policy(), source.steps(), key, reservedBytes);
            Lookup<RawJson> cached =
                    source.steps().unpacking(UnpackLimit.of(reservedBytes)).lookup(key);
            return cached == null ? source.pending(List.of(key), 0).apply(key) : cached;
        } catch (RedisUnavailableException e) {
            if (source.policy().onRedisFailure().mode() == CacheEntry.OnRedisFailure.Mode.Fail) {
                throw e;
            }
            return null;
        }
    }

    private static Answer answer(List<Map.Entry<String, Lookup<RawJson>>> found, byte[] remaining, int keys) {
        return new Answer(BulkAnswer.of(found, remaining), keys, found.size());
    }

    private void send(Call call, Answer answer) {
        // A caller that does not read the response must not keep the memory of a page.
        call.after(limits.transfer(), call::abort);
        call.trace().readResults(answer.keys(), answer.hits());
        call.json(200, answer.body());
    }
}
