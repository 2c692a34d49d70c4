package io.redtier.sidecar.api;

import static io.redtier.sidecar.api.ReadAnswers.LARGE;
import static io.redtier.sidecar.api.ReadAnswers.answer;

import io.micrometer.core.instrument.Counter;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.RawJson;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.fill.ClaimedLease;
import io.redtier.runtime.cache.format.UnpackLimit;
import io.redtier.runtime.cache.handle.PolicySteps;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.proxy.CacheSteps.Claim;
import io.redtier.runtime.proxy.CacheSteps.Found;
import io.redtier.runtime.proxy.CacheSteps.Read;
import io.redtier.runtime.proxy.ProxyCache;
import io.redtier.runtime.redis.loop.LoopCalls;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.function.IntFunction;

/**
 * Answers a read with the value, or with the lease to load it. Small values are read by the event loop or in batches, and large ones
 * within the memory budget. For one event loop.
 */
final class CacheReads {
    private final Handles handles;
    private final Leases leases;
    private final ValueSizes valueSizes;
    private final ByteBudget budget;
    private final Capacity misses;
    private final ReadAnswers answers;
    private final RefreshLeases refreshLeases;
    private final ValueFetcher fetcher;

    CacheReads(
            Vertx vertx,
            WorkerExecutor workers,
            LoopCalls redis,
            Handles handles,
            Leases leases,
            ApiLimits limits,
            ByteBudget budget,
            Counter shed) {
        this.handles = handles;
        this.leases = leases;
        this.valueSizes = new ValueSizes(limits.bodyBytes(), budget.largestValue());
        this.budget = budget;
        this.refreshLeases = new RefreshLeases(vertx);
        this.answers = new ReadAnswers(limits.transfer());
        this.misses = new Capacity(limits.misses(), "cache reads that wait for a load", shed);
        this.fetcher = new ValueFetcher(
                vertx, workers, redis, budget, this::onRead, (reading, found) -> hit(reading, found, true));
    }

    List<Route> routes() {
        return List.of(Route.of(HttpMethod.GET, "/v1/caches/{cache}/keys/{key}", this::read, "lease", "refresh"));
    }

    private void read(Call call) {
        CacheEntry policy = handles.valuesOf(call);
        call.trace().startRead(call.name());
        Reading reading = new Reading(
                call,
                call.key(),
                policy,
                handles.steps(call.name()),
                call.target().flag("lease", true),
                call.target().flag("refresh", false));
        reading.steps().requested(reading.key());
        fetcher.noteArrival();
        Found<RawJson> near = reading.steps().findNear(reading.key());
        if (near == null) {
            fetcher.fetch(reading);
        } else {
            onRead(reading, new Read<>(near, true));
        }
    }

    private void onRead(Reading reading, Read<RawJson> read) {
        if (ValueSizes.isLargeInNearCache(read.found(), valueSizes.usual(reading.policy()))) {
            // While the call waits for memory, it must not keep a value that the near cache evicts.
            readAlone(reading, read.found().value().bytes());
        } else if (read.found() != null) {
            reading.steps().used(read.found());
            hit(reading, read.found(), false);
        } else if (reading.claims() && (read.complete() || hasNothingToRead(reading.policy()))) {
            claim(reading);
        } else if (read.complete()) {
            answer(reading.call(), "miss", null);
        } else {
            readAlone(reading, valueSizes.usual(reading.policy()));
        }
    }

    /** A claim does not see the stale values that reads have left in the near cache. */
    private boolean hasNothingToRead(CacheEntry policy) {
        return policy.onRedisFailure().mode() != CacheEntry.OnRedisFailure.Mode.ServeStale
                && !handles.isReachable(policy);
    }

    /** For a value that is large or a Hash. */
    private void readAlone(Reading reading, int expectedBytes) {
        Call call = reading.call();
        ValueMemory memory = new ValueMemory(budget, call);
        memory.read(expectedBytes, bytes -> call.reading(() -> find(reading, bytes)))
                .onComplete(done -> call.guarded(() -> {
                    if (done.result() != null) {
                        hit(reading, done.result(), true);
                        return;
                    }
                    memory.release();
                    boolean bypasses = reading.policy().onRedisFailure().mode() != CacheEntry.OnRedisFailure.Mode.Fail;
                    if (done.failed() && !(bypasses && done.cause() instanceof RedisUnavailableException)) {
                        call.fail(done.cause());
                    } else if (reading.claims()) {
                        claim(reading);
                    } else {
                        answer(call, done.failed() ? "bypass" : "miss", null);
                    }
                }));
    }

    private Found<RawJson> find(Reading reading, int reservedBytes) {
        if (reading.call().hasHungUp()) {
            return null;
        }
        valueSizes.check(reading.policy(), reading.steps(), reading.key(), reservedBytes);
        PolicySteps<RawJson> steps = reading.steps().unpacking(UnpackLimit.of(reservedBytes));
        if (!reading.claims()) {
            Lookup<RawJson> cached = steps.lookup(reading.key());
            return cached == null ? null : new Found<>(cached.value(), cached.source(), false);
        }
        Found<RawJson> found = steps.findValueOrAbsence(reading.key());
        if (found != null) {
            reading.steps().used(found);
        }
        return found;
    }

    private void claim(Reading reading) {
        Call call = reading.call();
        if (call.hasHungUp()) {
            call.finish();
            return;
        }
        ProxyCache<RawJson> cache = handles.cache(call.name());
        misses.takeFor(call);
        ValueMemory memory = new ValueMemory(budget, call);
        IntFunction<Future<Claim<RawJson>>> again =
                bytes -> call.async(handles.cache(call.name(), bytes).claim(reading.key()));
        call.then(
                memory.orLarger(call.async(cache.claim(reading.key())), again),
                claim -> onClaim(reading, claim, memory));
    }

    private void onClaim(Reading reading, Claim<RawJson> claim, ValueMemory memory) {
        if (claim.found() != null) {
            hit(reading, claim.found(), memory.isReserved());
            return;
        }
        memory.release();
        if (claim.lease() != null && !reading.lease()) {
            String status =
                    claim.lease() instanceof ClaimedLease<RawJson> claimed && claimed.isLocal() ? "bypass" : "miss";
            reading.call()
                    .then(Leases.release(reading.call(), claim.lease()), done -> answer(reading.call(), status, null));
            return;
        }
        String lease = claim.lease() == null ? null : leases.offer(reading.call(), reading.policy(), claim.lease());
        answer(reading.call(), lease == null ? "bypass" : "miss", lease);
    }

    /** @param reserved whether the call has memory for a large value */
    private void hit(Reading reading, Found<RawJson> found, boolean reserved) {
        Call call = reading.call();
        if (reserved && found.value() != null) {
            fetcher.noteSize(reading, found.value().bytes());
        }
        if (!reserved && found.value() != null && found.value().bytes() >= LARGE) {
            call.then(budget.reserveAll(call, found.value().bytes()).granted(), granted -> hit(reading, found, true));
        } else if (found.refreshDue() && reading.refresh()) {
            call.then(
                    refreshLeases.ask(call, reading.policy().cluster(), () -> reading.steps()
                            .claimRefresh(reading.key())),
                    lease -> answers.send(
                            call, found, lease == null ? null : leases.offer(call, reading.policy(), lease)));
        } else {
            answers.send(call, found, null);
        }
    }

    /** Answers a caller whose load has failed with the stored value, if {@code staleIfError} allows one. */
    void sendLastGood(Call call, CacheEntry policy, ClaimedLease<RawJson> lease, Runnable otherwise) {
        if (!lease.reloads()) {
            otherwise.run();
            return;
        }
        Future<Lookup<RawJson>> lastGood = new ValueMemory(budget, call)
                .read(valueSizes.usual(policy), bytes -> call.reading(() -> lease.lastGood(UnpackLimit.of(bytes))));
        call.then(lastGood, last -> {
            if (last == null) {
                otherwise.run();
            } else {
                answers.send(call, new Found<>(last.value(), last.source(), false), null);
            }
        });
    }
}
