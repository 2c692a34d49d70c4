package io.redtier.operator.policy.usage;

import io.redtier.operator.policy.model.ClusterEndpoint;
import io.redtier.operator.policy.model.DeclaredCache;
import io.redtier.operator.policy.redis.LuaCall;
import io.redtier.operator.policy.redis.RedisDocuments;
import io.redtier.operator.policy.watch.DeclaredCaches.OnCluster;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.Workload;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Keeps {@link ProtectedCaches} in the Redis that has the values, so that backups and copies include the record.
 *
 * @param grace see {@link ProtectedCaches#next}
 */
record ProtectionStore(RedisDocuments redis, Duration grace, Clock clock) {

    // Eviction waits for this record, so a full Redis must accept it.
    private static final String UPDATE = """
            #!lua flags=allow-oom
            for i = 1, #ARGV, 2 do
              if ARGV[i + 1] == '' then
                redis.call('HDEL', KEYS[1], ARGV[i])
              else
                redis.call('HSET', KEYS[1], ARGV[i], ARGV[i + 1])
              end
            end
            """;

    /**
     * Updates the record, and returns it.
     *
     * @throws JedisException if the record cannot be read or written
     */
    ProtectedCaches update(ClusterEndpoint endpoint, OnCluster declared) {
        Map<String, String> before = redis.readHash(endpoint, ProtectedCaches.KEY)
                .orElseThrow(() -> new JedisException("the key is too large, or is not a hash"));
        Map<Workload, Long> oldest = new HashMap<>();
        ProtectedCaches.Instances instances = (workload, generation) ->
                oldest.computeIfAbsent(workload, any -> oldestOutdated(endpoint, workload, declared)) <= generation;
        ProtectedCaches after = new ProtectedCaches(before).next(declared, instances, grace, clock.instant());
        List<String> changes = Stream.concat(before.keySet().stream(), after.fields().keySet().stream())
                .distinct()
                .filter(field ->
                        !Objects.equals(before.get(field), after.fields().get(field)))
                .flatMap(field -> Stream.of(field, after.fields().getOrDefault(field, "")))
                .toList();
        if (!changes.isEmpty()) {
            redis.evalAll(endpoint, List.of(new LuaCall(UPDATE, List.of(ProtectedCaches.KEY), changes)));
        }
        return after;
    }

    /** Returns the lowest generation that an instance runs instead of the current one; 0 if reports are unreadable. */
    private long oldestOutdated(ClusterEndpoint endpoint, Workload workload, OnCluster declared) {
        Set<Long> current = declared.current().stream()
                .filter(cache -> cache.workload().equals(workload))
                .map(DeclaredCache::generation)
                .collect(Collectors.toSet());
        return redis.readHash(endpoint, KeySchema.reportsKey(workload))
                .map(reports -> reports.values().stream()
                        .flatMap(json -> InstanceReport.read(json).stream())
                        .mapToLong(InstanceReport::generation)
                        .filter(generation -> generation > 0 && !current.contains(generation))
                        .min()
                        .orElse(Long.MAX_VALUE))
                .orElse(0L);
    }
}
