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
import io.redtier.runtime.proxy.CacheSteps;
import io.redtier.runtime.proxy.CacheSteps.Claim;
import io.redtier.runtime.proxy.CacheSteps.Found;
import io.redtier.runtime.proxy.CacheSteps.Read;
import io.redtier.runtime.proxy.ProxyCache;
import io.redtier.runtime.redis.loop.LoopCalls;
import io.redtier.sidecar.http.RequestBatcher;
import io.redtier.sidecar.memory.KnownSizes;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.http.HttpMethod;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * Answers a read with the value, or with the lease to load it. Small values are read by the event loop or in batches, and large ones
 * within the memory budget. For one event loop.
 */
final class CacheReads {
    private static final Read<RawJson> UNANSWERED = new Read<>(null, false);

    private final LoopCalls redis;
    private final Handles handles;
    private final Leases leases;
    private final ValueSizes valueSizes;
    private final ByteBudget budget;
    private final Capacity misses;
    private final ReadAnswers answers;
    private final RefreshLeases refreshLeases;
    private final RequestBatcher<Reading, Read<RawJson>> batcher;
    private final RequestBatcher<SizedReading, Read<RawJson>> sizedBatcher;
    private final KnownSizes sizes = new KnownSizes(LARGE, KnownSizes.MAX_BATCHED_BYTES);

    /** A read that has reserved memory for the known size of its value. */
    private record SizedReading(Reading reading, int limit, ByteBudget.Reservation memory) {}

    private record Reading(
            Call call, String key, CacheEntry policy, PolicySteps<RawJson> steps, boolean lease, boolean refresh) {

        String sizeKey() {
            return call.name() + '/' + key;
        }

        /** Only a claim finds a change that waits to be written behind. */
        boolean claims() {
            return lease || policy.writeBehind() != null;
        }
    }

    CacheReads(
            Vertx vertx,
            WorkerExecutor workers,
            LoopCalls redis,
            Handles handles,
            Leases leases,
            ApiLimits limits,
            ByteBudget budget,
            Counter shed) {
        this.redis = redis;
        this.handles = handles;
        this.leases = leases;
        this.valueSizes = new ValueSizes(limits.bodyBytes(), budget.largestValue());
        this.budget = budget;
        this.refreshLeases = new RefreshLeases(vertx);
        this.answers = new ReadAnswers(limits.transfer());
        this.misses = new Capacity(limits.misses(), "cache reads that wait for a load", shed);
        this.batcher =
                new RequestBatcher<>(vertx, workers, batch -> findAll(batch, LARGE), (reading, read) -> reading.call()
                        .guarded(() -> onRead(reading, read == null ? UNANSWERED : read)));
        this.sizedBatcher = new RequestBatcher<>(vertx, workers, CacheReads::findSized, (sized, read) -> sized.reading()
                .call()
                .guarded(() -> onSizedRead(sized, read == null ? UNANSWERED : read)));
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
        redis.noteArrival();
        batcher.noteArrival();
        Found<RawJson> near = reading.steps().findNear(reading.key());
        if (near == null) {
            fetch(reading);
        } else {
            onRead(reading, new Read<>(near, true));
        }
    }

    private void fetch(Reading reading) {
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
                reading.call().guarded(() -> onRead(reading, read));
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
            hit(sized.reading(), found, true);
        } else {
            sized.memory().release();
            onRead(sized.reading(), read);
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
            sizes.record(reading.sizeKey(), found.value().bytes());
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
