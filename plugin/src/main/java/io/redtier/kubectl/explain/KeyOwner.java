package io.redtier.kubectl.explain;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LockEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.QueueEntry;
import io.redtier.runtime.document.Workload;
import io.redtier.runtime.recording.format.RecordingRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a key in Redis is for. Immutable.
 *
 * @param what such as "value of cache products"
 * @param subject whose it is, as the app names it; null if the key is of no single thing
 * @param policy namespace and name; null for what Redtier keeps of the workload itself
 * @param redisCluster namespace and name; null for the same
 * @param workload such as Deployment shop/catalog
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record KeyOwner(String what, String subject, String policy, String redisCluster, String workload) {

    /** All that the key can belong to: a RedisCluster tells no more than one of them, but several may have such a key. */
    public static List<KeyOwner> of(String key, List<PolicyDocument> documents) {
        return documents.stream()
                .flatMap(document -> new Search(key, document).owner().stream())
                .distinct()
                .toList();
    }

    /** The search in the document of one workload. */
    private static final class Search {

        private static final String CLOSED = "}";

        private final String key;
        private final PolicyDocument document;
        private final String workload;

        Search(String key, PolicyDocument document) {
            this.key = key;
            this.document = document;
            Workload of = document.workload();
            this.workload = of.kind() + " " + of.namespace() + "/" + of.name();
        }

        Optional<KeyOwner> owner() {
            return Stream.<Stream<Optional<KeyOwner>>>of(
                            document.caches().entrySet().stream().map(this::cache),
                            document.locks().entrySet().stream().map(this::lock),
                            document.queues().entrySet().stream().map(this::queue),
                            document.limits().entrySet().stream().map(this::limit),
                            Stream.of(own()),
                            prefixes().stream())
                    .flatMap(some -> some)
                    .flatMap(Optional::stream)
                    .findFirst();
        }

        private Optional<KeyOwner> cache(Map.Entry<String, CacheEntry> entry) {
            String name = entry.getKey();
            CacheEntry cache = entry.getValue();
            String prefix = cache.keyPrefix();
            String changes = KeySchema.writeBehindKey(prefix, name, 0);
            if (key.equals(KeySchema.generationKey(prefix, name))
                    || key.equals(KeySchema.generationCopyKey(prefix, name))) {
                return owner("purge marker of cache " + name, null, cache.policy(), cache.cluster());
            }
            if (key.equals(KeySchema.tagLogKey(prefix))) {
                return owner("log of invalidated tags", null, cache.policy(), cache.cluster());
            }
            if (key.equals(RecordingRequest.keyOfCaches(prefix))) {
                return owner("recording for kubectl redtier advise", null, cache.policy(), cache.cluster());
            }
            if (key.equals(KeySchema.warmUpKey(prefix, name))) {
                return owner("warm-up marker of cache " + name, null, cache.policy(), cache.cluster());
            }
            if (key.startsWith(changes.substring(0, changes.lastIndexOf('/') + 1))) {
                return owner("pending write-behind changes of cache " + name, null, cache.policy(), cache.cluster());
            }
            return within(KeySchema.cacheKey(prefix, name, ""))
                    .flatMap(rest -> owner(
                            rest.end().equals(":lease")
                                    ? "loader lease of cache " + name
                                    : "value of cache " + name + (cache.onlyCopy() ? " (only copy)" : ""),
                            rest.subject(),
                            cache.policy(),
                            cache.cluster()));
        }

        private Optional<KeyOwner> lock(Map.Entry<String, LockEntry> entry) {
            LockEntry lock = entry.getValue();
            return within(KeySchema.lockKey(lock.keyPrefix(), entry.getKey(), ""))
                    .flatMap(rest -> owner("lock " + entry.getKey(), rest.subject(), lock.policy(), lock.cluster()));
        }

        private Optional<KeyOwner> queue(Map.Entry<String, QueueEntry> entry) {
            QueueEntry queue = entry.getValue();
            return key.startsWith(KeySchema.queueKey(queue.keyPrefix(), entry.getKey()))
                    ? owner("queue " + entry.getKey(), null, queue.policy(), queue.cluster())
                    : Optional.empty();
        }

        private Optional<KeyOwner> limit(Map.Entry<String, LimitEntry> entry) {
            LimitEntry limit = entry.getValue();
            if (key.endsWith("@recording") && key.equals(RecordingRequest.keyOfLimits(limit.policy()))) {
                return owner("recording for kubectl redtier advise", null, limit.policy(), limit.cluster());
            }
            return within(limit.keyPrefix() + "{}")
                    .flatMap(rest -> owner(
                            "counter of limit " + entry.getKey(), rest.subject(), limit.policy(), limit.cluster()));
        }

        /** What Redtier keeps for the workload, whatever its policies are. */
        private Optional<KeyOwner> own() {
            Workload of = document.workload();
            String what = key.equals(KeySchema.policyKey(of))
                    ? "policies of the workload"
                    : key.equals(KeySchema.instancesKey(of))
                            ? "instances of the workload"
                            : key.equals(KeySchema.reportsKey(of)) ? "reports of the instances" : null;
            return what == null ? Optional.empty() : owner(what, null, null, null);
        }

        /** The last resort: who may write such keys. */
        private List<Optional<KeyOwner>> prefixes() {
            List<Optional<KeyOwner>> all = new ArrayList<>();
            document.caches().values().forEach(one -> all.add(prefix(one.keyPrefix(), one.policy(), one.cluster())));
            document.locks().values().forEach(one -> all.add(prefix(one.keyPrefix(), one.policy(), one.cluster())));
            document.queues().values().forEach(one -> all.add(prefix(one.keyPrefix(), one.policy(), one.cluster())));
            document.prefixes().forEach((policy, one) -> all.add(prefix(one.keyPrefix(), policy, one.cluster())));
            return all;
        }

        private Optional<KeyOwner> prefix(String prefix, String policy, String cluster) {
            return !prefix.isEmpty() && key.startsWith(prefix)
                    ? owner("key prefix " + prefix + ", but no cache, lock or queue", null, policy, cluster)
                    : Optional.empty();
        }

        private Optional<KeyOwner> owner(String what, String subject, String policy, String cluster) {
            return Optional.of(new KeyOwner(what, subject, policy, cluster, workload));
        }

        /** @param end what follows the subject */
        private record Rest(String subject, String end) {}

        /** @param empty the key of a subject without characters */
        private Optional<Rest> within(String empty) {
            String head = empty.substring(0, empty.lastIndexOf(CLOSED));
            int close = key.lastIndexOf(CLOSED);
            return key.startsWith(head) && close >= head.length()
                    ? Optional.of(
                            new Rest(KeySchema.keyOf(key.substring(head.length(), close)), key.substring(close + 1)))
                    : Optional.empty();
        }
    }
}
