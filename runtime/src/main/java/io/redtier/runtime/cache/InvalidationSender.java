package io.redtier.runtime.cache;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.invalidation.PendingInvalidations;
import io.redtier.runtime.invalidation.Renewal;
import io.redtier.runtime.invalidation.Target;
import io.redtier.runtime.policy.ActivePolicy;
import io.redtier.runtime.policy.PolicyStore;
import io.redtier.runtime.redis.PipelinedCalls;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.ScriptBatch;
import io.redtier.runtime.redis.script.Script;
import io.redtier.runtime.redis.script.ScriptCall;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Repeats invalidations under the current policy, because credentials or the Redis may have changed since they failed. */
record InvalidationSender(PolicyStore policies, CacheWorkers workers) implements PendingInvalidations.Sender {
    @Override
    public List<Target> send(String cache, List<Target> targets) {
        ActivePolicy active = policies.current();
        CacheEntry policy = active.document().caches().get(cache);
        if (policy == null) {
            return targets;
        }
        RedisConnection redis = active.redis(policy.cluster());
        String channel = policy.hasNearCache() ? KeySchema.nearChannel(policy.keyPrefix()) : "";
        Function<Target.Key, ScriptBatch.Call> deletion = target -> EntryDeletion.invalidateCall(
                List.of(KeySchema.cacheKey(policy.keyPrefix(), cache, target.key())),
                channel,
                List.of(InvalidationListener.keyMessage(cache, target.key())));
        // After a stall, Redis can run a put that has timed out after the first deletion, but not after the second.
        List<Target.Key> deleted = runEach(redis, CacheStore.INVALIDATE, only(Target.Key.class, targets), deletion);
        List<Target> confirmed = new ArrayList<>(runEach(redis, CacheStore.INVALIDATE, deleted, deletion));

        Generations generations = workers.generations(redis, policy.keyPrefix(), cache);
        Runnable purge = () -> generations.next(policy.ttl(), channel, InvalidationListener.generationMessage(cache));
        if (targets.contains(Target.ALL) && succeeds(redis, purge)) {
            confirmed.add(Target.ALL);
        }
        List<Target.Tag> tags = only(Target.Tag.class, targets);
        List<Target.Version> versions = only(Target.Version.class, targets);
        // Without the generation, tags would be logged over and over, and a marker could count as absent.
        if ((tags.isEmpty() && versions.isEmpty()) || !succeeds(redis, generations::fetch)) {
            return confirmed;
        }
        long[] hashes = tags.stream().mapToLong(Target.Tag::hash).toArray();
        if (!tags.isEmpty() && succeeds(redis, () -> workers.tagLogs().repeat(active, cache, hashes))) {
            confirmed.addAll(tags);
        }
        confirmed.addAll(runEach(redis, CacheStore.STORE, versions, version -> renewalCall(cache, version)));
        return confirmed;
    }

    /** Returns whether a purge may replace the pending invalidations of a cache. Without a policy, nothing is sent. */
    boolean mayPurge(String cache) {
        CacheEntry policy = policies.current().document().caches().get(cache);
        return policy == null
                || policy.http() != null
                || policy.onRedisFailure().purgeOnOverflow();
    }

    private ScriptBatch.Call renewalCall(String cache, Target.Version version) {
        Renewal renewal = workers.pending().of(cache).renewal(version);
        return renewal == null ? null : renewal.call().get();
    }

    /** Pipelines one call per target, and returns the targets whose call has succeeded or is null. */
    private static <T extends Target> List<T> runEach(
            RedisConnection redis, Script script, List<T> targets, Function<T, ScriptBatch.Call> callOf) {
        List<T> confirmed = new ArrayList<>();
        List<T> sent = new ArrayList<>();
        List<ScriptCall> calls = new ArrayList<>();
        for (T target : targets) {
            ScriptBatch.Call call = callOf.apply(target);
            if (call == null) {
                confirmed.add(target);
            } else {
                sent.add(target);
                calls.add(new ScriptCall(script, call.keys(), call.args(), null));
            }
        }
        List<Object> replies = calls.isEmpty() ? List.of() : PipelinedCalls.eval(redis, calls, () -> {});
        for (int i = 0; i < replies.size(); i++) {
            if (replies.get(i) instanceof RedisUnavailableException failure) {
                throwUnlessSharded(redis, failure);
            } else {
                confirmed.add(sent.get(i));
            }
        }
        return confirmed;
    }

    private static boolean succeeds(RedisConnection redis, Runnable call) {
        try {
            call.run();
            return true;
        } catch (RedisUnavailableException e) {
            throwUnlessSharded(redis, e);
            return false;
        }
    }

    private static void throwUnlessSharded(RedisConnection redis, RedisUnavailableException failure) {
        if (!redis.hasSlots()) {
            throw failure;
        }
    }

    private static <T extends Target> List<T> only(Class<T> kind, List<Target> targets) {
        return targets.stream().filter(kind::isInstance).map(kind::cast).toList();
    }
}
