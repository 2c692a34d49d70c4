package io.redtier.kubectl.top;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.redtier.crds.ClusterKind;
import io.redtier.crds.conditions.SharedConditions.BudgetExceeded;
import io.redtier.kubectl.kube.Kubectl;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.StreamSupport;

/** Collects a {@link Top} from the statuses of policies, RedisClusters and ExternalRedises. Not thread-safe. */
public final class TopReader {

    private final Predicate<String> wanted;
    private final List<Top.Owner> owners = new ArrayList<>();
    private final List<Top.BigKey> biggest = new ArrayList<>();
    private final List<Top.HotKey> hottest = new ArrayList<>();
    private final List<Top.Share> shares = new ArrayList<>();
    private final Set<String> notes = new LinkedHashSet<>();
    private final Set<String> advised = new HashSet<>();

    /** The order of owners. */
    public enum Order {
        memory,
        ops
    }

    /** @param wanted selects a Redis by {@code namespace/name} */
    public TopReader(Predicate<String> wanted) {
        this.wanted = wanted;
    }

    /** Adds a CachePolicy or a RateLimitPolicy. */
    public void addPolicy(JsonNode policy) {
        int earlier = owners.size();
        Set<String> withKeys = new HashSet<>();
        for (JsonNode usage : policy.at("/status/usage")) {
            String redis = usage.path("cluster").asText();
            for (JsonNode part : usage.path("parts")) {
                String kind = part.path("kind").asText();
                String name = part.path("name").asText(null);
                withKeys.add(kind + " " + name);
                addOwner(policy, kind, name, redis, part);
            }
            if (wanted.test(redis)) {
                usage.path("biggestKeys")
                        .forEach(key -> biggest.add(new Top.BigKey(
                                key.path("key").asText(),
                                key.path("memoryBytes").asLong(),
                                Kubectl.namespace(policy),
                                Kubectl.name(policy))));
                usage.path("advice").forEach(advice -> addAdvice(redis, advice));
            }
        }
        addActivity(policy, "Cache", "caches", withKeys);
        addActivity(policy, "Limit", "limits", withKeys);
        JsonNode exceeded = find(policy.at("/status/conditions"), "type", BudgetExceeded.TYPE.name());
        if (!exceeded.isMissingNode() && owners.size() > earlier) {
            notes.add("Over budget: the caches of " + Kubectl.namespace(policy) + "/" + Kubectl.name(policy)
                    + " store no new values.");
        }
    }

    /** Adds the hot keys, and the caches or limits that are used but have no keys. */
    private void addActivity(JsonNode policy, String kind, String field, Set<String> withKeys) {
        for (JsonNode activity : policy.path("status").path(field)) {
            String name = activity.path("name").asText();
            String redis = redisOf(policy, policy.path("spec").path(field).path(name));
            if (!withKeys.contains(kind + " " + name)) {
                addOwner(policy, kind, name, redis, MissingNode.getInstance());
            }
            if (wanted.test(redis)) {
                activity.path("hotKeys")
                        .forEach(key -> hottest.add(new Top.HotKey(
                                key.path("key").asText(),
                                key.path("reads").asLong(),
                                name,
                                Kubectl.namespace(policy),
                                Kubectl.name(policy))));
            }
        }
    }

    private void addOwner(JsonNode policy, String kind, String name, String redis, JsonNode part) {
        if (!wanted.test(redis)) {
            return;
        }
        JsonNode cache =
                kind.equals("Cache") ? find(policy.at("/status/caches"), "name", name) : MissingNode.getInstance();
        JsonNode limit =
                kind.equals("Limit") ? find(policy.at("/status/limits"), "name", name) : MissingNode.getInstance();
        Long operations = number(cache, "reads");
        if (!limit.isMissingNode()) {
            operations = limit.path("allowed").asLong()
                    + limit.path("rejected").asLong()
                    + limit.path("shadowRejected").asLong();
        }
        owners.add(new Top.Owner(
                Kubectl.namespace(policy),
                Kubectl.name(policy),
                kind,
                name,
                redis,
                number(part, "memoryBytes"),
                number(part, "keys"),
                number(part, "keysWithoutTtl"),
                operations,
                number(cache, "hitRatePercent"),
                number(part, "evictedValues"),
                number(cache, "skippedValues")));
    }

    private static String redisOf(JsonNode policy, JsonNode entry) {
        JsonNode reference = entry.has("clusterRef") ? entry.get("clusterRef") : policy.at("/spec/clusterRef");
        return id(
                reference.path("kind").asText(),
                reference.path("namespace").asText(Kubectl.namespace(policy)),
                reference.path("name").asText());
    }

    private static String id(String kind, String namespace, String name) {
        ClusterKind known = kind.equals("ExternalRedis") ? ClusterKind.ExternalRedis : ClusterKind.RedisCluster;
        return namespace + "/" + known.uniqueName(name);
    }

    /** Adds a RedisCluster or an ExternalRedis. */
    public void addRedis(JsonNode object) {
        String redis = id(object.path("kind").asText(), Kubectl.namespace(object), Kubectl.name(object));
        JsonNode usage = object.at("/status/usage");
        if (usage.isMissingNode() || !wanted.test(redis)) {
            return;
        }
        StreamSupport.stream(usage.path("namespaces").spliterator(), false)
                .map(namespace -> share(redis, namespace.path("name").asText(), namespace))
                .sorted(descending(Top.Share::memoryBytes))
                .forEach(shares::add);
        if (usage.has("unowned")) {
            shares.add(share(redis, "(no policy)", usage.path("unowned")));
            shares.add(share(redis, "(all keys without TTL)", usage.path("withoutTtl")));
            shares.add(new Top.Share(
                    redis,
                    "(total with overhead)",
                    number(usage, "usedBytes"),
                    null,
                    number(usage, "maxBytes"),
                    false));
        }
        usage.path("advice").forEach(advice -> addAdvice(redis, advice));
        if (usage.has("problem")) {
            notes.add(redis + ": " + usage.path("problem").asText());
        }
    }

    private static Top.Share share(String redis, String of, JsonNode keys) {
        return new Top.Share(
                redis,
                of,
                number(keys, "memoryBytes"),
                number(keys, "keys"),
                number(keys, "budgetBytes"),
                keys.has("overBudgetSince"));
    }

    /** A Redis and a policy show the same advice, with percentages from different times. */
    private void addAdvice(String redis, JsonNode advice) {
        String subject =
                advice.has("policy") ? "Policy " + advice.path("policy").asText() + ": " : "";
        String action = advice.path("action").asText();
        if (advised.add(redis + subject + advice.path("cache").asText() + action)) {
            notes.add(redis + " is nearly full. " + subject
                    + advice.path("finding").asText() + " " + action);
        }
    }

    /** Returns what was added, with at most {@code limit} owners and keys of each kind. */
    public Top result(Order order, int limit) {
        Comparator<Top.Owner> byMemory = descending(Top.Owner::memoryBytes);
        Comparator<Top.Owner> byOperations = descending(Top.Owner::operationsPerMinute);
        Comparator<Top.Owner> first = order == Order.memory ? byMemory : byOperations;
        return new Top(
                first(owners, first.thenComparing(byMemory).thenComparing(descending(Top.Owner::keys)), limit),
                first(biggest, descending(Top.BigKey::memoryBytes), limit),
                first(hottest, descending(Top.HotKey::readsPerMinute), limit),
                List.copyOf(shares),
                List.copyOf(notes));
    }

    private static <T> List<T> first(List<T> all, Comparator<T> order, int limit) {
        return all.stream().sorted(order).limit(limit).toList();
    }

    private static <T> Comparator<T> descending(Function<T, Long> number) {
        return Comparator.comparing(number, Comparator.nullsLast(Comparator.reverseOrder()));
    }

    private static JsonNode find(JsonNode list, String field, String value) {
        return StreamSupport.stream(list.spliterator(), false)
                .filter(item -> item.path(field).asText().equals(value))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    private static Long number(JsonNode object, String field) {
        return object.path(field).isNumber() ? object.path(field).asLong() : null;
    }
}
