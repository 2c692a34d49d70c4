package io.redtier.sidecar.api;

import io.redtier.runtime.AsyncCache;
import io.redtier.runtime.RawJson;
import io.redtier.runtime.cache.fill.ClaimedLease;
import io.redtier.runtime.cache.handle.PolicySteps;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.proxy.CacheLease;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Stores and invalidates cached values. For one event loop. */
final class CacheWrites {
    private static final String KEY = "/v1/caches/{cache}/keys/{key}";

    private final Handles handles;
    private final Leases leases;
    private final RequestBodies bodies;
    private final CacheReads reads;

    /** @param ttl null for the policy's */
    private record Write(RawJson value, List<String> tags, Duration ttl) {}

    CacheWrites(Handles handles, Leases leases, RequestBodies bodies, CacheReads reads) {
        this.reads = reads;
        this.handles = handles;
        this.leases = leases;
        this.bodies = bodies;
    }

    List<Route> routes() {
        return List.of(
                Route.of(HttpMethod.PUT, KEY, this::put, "lease", "ttl", "tag"),
                Route.of(HttpMethod.DELETE, KEY, this::invalidate),
                Route.of(HttpMethod.DELETE, KEY + "/leases/{lease}", this::release, "failed", "remove"),
                Route.of(HttpMethod.POST, "/v1/caches/{cache}/purge", this::purge),
                Route.of(HttpMethod.POST, "/v1/tags/invalidate", this::invalidateTags));
    }

    private void put(Call call) {
        CacheEntry policy = handles.valuesOf(call);
        String lease = call.target().text("lease");
        if (lease == null) {
            overwrite(call, policy);
        } else {
            storeLoaded(call, policy, leases.take(call, lease));
        }
    }

    /** The lease ends in any case, so that waiting callers need not wait for it to expire. */
    private void storeLoaded(Call call, CacheEntry policy, Leases.Taken taken) {
        CacheLease<RawJson> lease = taken.lease();
        Future<Boolean> stored = write(call, policy)
                .compose(write -> call.blocking(() -> lease.tagged(write.tags())
                                .store(write.value(), write.ttl() == null ? policy.ttl() : write.ttl()))
                        .map(done -> done && isCacheable(write.value(), policy)))
                .recover(failure -> (ApiException.isTooLarge(failure)
                                ? Leases.releaseUnshared(call, lease)
                                : Leases.release(call, lease))
                        .transform(released -> Future.failedFuture(failure)));
        call.then(stored, done -> {
            taken.checkNotExpired(call);
            answer(call, done);
        });
    }

    private void overwrite(Call call, CacheEntry policy) {
        AsyncCache<RawJson> cache = handles.cache(call.name());
        Future<Boolean> stored = write(call, policy)
                .compose(write -> call.async(view(cache, write).put(call.key(), write.value()))
                        // The library gives one answer for a value that the policy rejects and for an unavailable
                        // Redis.
                        .compose(done -> done
                                ? Future.succeededFuture(isCacheable(write.value(), policy))
                                : putAgain(call, write)))
                .recover(failure -> ApiException.isTooLarge(failure)
                        ? deletePrevious(call).compose(removed -> Future.failedFuture(failure))
                        : Future.failedFuture(failure));
        call.then(stored, done -> answer(call, done));
    }

    /** Without a negativeTtl, null only removes the cached value. */
    static boolean isCacheable(RawJson value, CacheEntry policy) {
        return value != null || policy.negativeTtl() != null;
    }

    private static AsyncCache<RawJson> view(AsyncCache<RawJson> cache, Write write) {
        AsyncCache<RawJson> tagged =
                write.tags().isEmpty() ? cache : cache.tagged(write.tags().toArray(String[]::new));
        return write.ttl() == null ? tagged : tagged.withTtl(write.ttl());
    }

    private Future<Write> write(Call call, CacheEntry policy) {
        try {
            WriteOptions options = WriteOptions.of(call, policy);
            return bodies.json(
                            call,
                            policy.usualMaxValueSize(),
                            "make the value smaller, or increase storage.maxValueSize")
                    .map(value -> new Write(value, options.tags(), options.ttl()));
        } catch (RuntimeException e) {
            return Future.failedFuture(e);
        }
    }

    private static void answer(Call call, boolean stored) {
        call.json(200, new JsonObject().put("stored", stored));
    }

    private void release(Call call) {
        CacheEntry policy = handles.valuesOf(call);
        boolean failed = call.target().flag("failed", false);
        boolean remove = call.target().flag("remove", false);
        Leases.Taken taken = leases.take(call, call.target().segments().get(6));
        ClaimedLease<RawJson> lease = (ClaimedLease<RawJson>) taken.lease();
        Runnable ended = () -> {
            taken.checkNotExpired(call);
            call.noContent();
        };
        if (remove) {
            call.then(Leases.releaseUnshared(call, lease), released -> ended.run());
        } else if (failed) {
            call.then(Leases.fail(call, lease), released -> reads.sendLastGood(call, policy, lease, ended));
        } else {
            call.then(Leases.release(call, lease), released -> ended.run());
        }
    }

    private void invalidate(Call call) {
        handles.valuesOf(call);
        answerInvalidation(
                call, List.of(call.name()), () -> handles.cache(call.name()).invalidate(call.key()));
    }

    private void purge(Call call) {
        AsyncCache<RawJson> cache = handles.cache(call.name());
        answerInvalidation(call, List.of(call.name()), cache::invalidateAll);
    }

    private void invalidateTags(Call call) {
        boolean hasCaches = !handles.document().caches().isEmpty();
        call.then(bodies.object(call, "tags"), body -> {
            if (!(body.getValue("tags") instanceof JsonArray tags)
                    || !tags.stream().allMatch(String.class::isInstance)) {
                throw ApiException.badRequest("the member tags must be an array of strings");
            }
            if (!hasCaches) {
                throw ApiException.unknownName("the workload's policies have no cache; add one with tags");
            }
            List<String> names = tags.stream().map(String.class::cast).toList();
            answerInvalidation(call, handles.document().caches().keySet(), () -> handles.invalidateTags(names));
        });
    }

    /** Answers 204 if Redis has confirmed the invalidation, 202 if it is pending, and 503 if it may have been dropped. */
    void answerInvalidation(Call call, Collection<String> caches, Supplier<CompletionStage<Boolean>> invalidation) {
        long droppedBefore = dropped(caches);
        call.then(call.async(invalidation.get()), done -> {
            if (done) {
                call.noContent();
            } else if (dropped(caches) == droppedBefore) {
                call.json(202, new JsonObject().put("pending", true));
            } else {
                call.fail(unavailable());
            }
        });
    }

    private long dropped(Collection<String> caches) {
        return caches.stream()
                .mapToLong(cache -> steps(cache).pending().dropped())
                .sum();
    }

    private PolicySteps<RawJson> steps(String cache) {
        return handles.steps(cache);
    }

    private Future<Boolean> putAgain(Call call, Write write) {
        PolicySteps<RawJson> steps = steps(call.name());
        String key = call.key();
        return call.blocking(() -> steps.changes().overwrite(key, write.value(), write.tags(), write.ttl()));
    }

    private Future<Void> deletePrevious(Call call) {
        PolicySteps<RawJson> steps = steps(call.name());
        String key = call.key();
        return call.blocking(() -> steps.changes().deleteOnce(key))
                .compose(done -> done ? Future.succeededFuture() : Future.failedFuture(unavailable()));
    }

    private static ApiException unavailable() {
        return ApiException.redisUnavailable(
                "Redis is unavailable, so old values may be served until their TTL expires; try again");
    }
}
