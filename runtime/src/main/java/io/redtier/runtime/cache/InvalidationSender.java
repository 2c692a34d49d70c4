package io.redtier.runtime.cache;

import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.KeySchema;
import io.redtier.runtime.invalidation.PendingInvalidations;
import io.redtier.runtime.invalidation.Target;
import io.redtier.runtime.policy.ActivePolicy;
import io.redtier.runtime.policy.PolicyStore;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.ScriptBatch;
import java.util.List;
import java.util.Objects;

/** Repeats invalidations under the current policy, because credentials or the Redis may have changed since they failed. */
record InvalidationSender(PolicyStore policies, CacheWorkers workers) implements PendingInvalidations.Sender {
    @Override
    public void send(String cache, List<Target> targets) {
        ActivePolicy active = policies.current();
        CacheEntry policy = active.document().caches().get(cache);
        if (policy == null) {
            return;
        }
        RedisConnection redis = active.redis(policy.cluster());
        String channel = policy.hasNearCache() ? KeySchema.nearChannel(policy.keyPrefix()) : "";
        List<ScriptBatch.Call> deletions = only(Target.Key.class, targets).stream()
                .map(target -> CacheStore.invalidateCall(
                        KeySchema.cacheKey(policy.keyPrefix(), cache, target.key()),
                        channel,
                        InvalidationListener.keyMessage(cache, target.key())))
                .toList();
        // A Redis that has stalled runs the commands of its connections in any order, including a put that has timed
        // out.
        // Such a put has run when the first reply arrives.
        ScriptBatch.run(redis, CacheStore.INVALIDATE, deletions);
        ScriptBatch.run(redis, CacheStore.INVALIDATE, deletions);

        Generations generations = workers.generations(redis, policy.keyPrefix(), cache);
        if (targets.contains(Target.ALL)) {
            generations.next(policy.ttl(), channel, InvalidationListener.generationMessage(cache));
        }
        long[] tags = only(Target.Tag.class, targets).stream()
                .mapToLong(Target.Tag::hash)
                .toArray();
        if (tags.length > 0) {
            workers.tagLogs().repeat(active, cache, tags);
        }
        List<Target.Version> versions = only(Target.Version.class, targets);
        if (!versions.isEmpty()) {
            // A marker of an earlier generation would count as absent.
            generations.fetch();
            ScriptBatch.run(redis, CacheStore.STORE, renewals(cache, versions));
        }
    }

    private List<ScriptBatch.Call> renewals(String cache, List<Target.Version> versions) {
        return versions.stream()
                .map(workers.pending().of(cache)::renewal)
                .map(renewal -> renewal == null ? null : renewal.call().get())
                .filter(Objects::nonNull)
                .toList();
    }

    private static <T extends Target> List<T> only(Class<T> kind, List<Target> targets) {
        return targets.stream().filter(kind::isInstance).map(kind::cast).toList();
    }
}
