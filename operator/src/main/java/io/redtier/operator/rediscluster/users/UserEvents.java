package io.redtier.operator.rediscluster.users;

import io.redtier.crds.conditions.Listing;
import io.redtier.operator.acl.AclUser;
import io.redtier.operator.rediscluster.model.InternalPasswords.Owner;
import io.redtier.operator.rediscluster.users.NodeUsers.Result;
import io.redtier.operator.rediscluster.users.UserChange.Define;
import io.redtier.operator.rediscluster.users.UserChange.Delete;
import io.redtier.operator.rediscluster.users.UserChange.Why;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Decides which changes of one RedisCluster's ACL users cause an Event. A new definition is reported once, and not again
 * for each pod that starts and receives it. Not thread-safe.
 */
final class UserEvents {

    /** The users of the spec come first, so that a bounded list names them. */
    private static final Comparator<String> ORDER = Comparator.comparing(
                    (String user) -> user.startsWith(AclUser.PREFIX))
            .thenComparing(Comparator.naturalOrder());

    /** The hash code of each user's definition when it was last applied. */
    private final Map<String, Integer> applied = new HashMap<>();

    /** The pods that were ready and up to date at the previous check. */
    private Set<String> upToDate = Set.of();

    /** Records the results of a check, and returns the message of its Event; empty if nothing is new. */
    Optional<String> describe(UserPlan plan, List<Result> results, Set<String> readyPods) {
        Map<String, Map<String, UserChange>> changes = changesByUserAndPod(results);
        Map<String, Integer> wanted = changes.isEmpty() ? Map.of() : definitions(plan);
        Map<Outcome, List<String>> users =
                new TreeMap<>(Comparator.comparing(Outcome::verb).thenComparing(Outcome::end));
        changes.forEach((user, byPod) -> {
            outcome(applied.get(user), wanted.get(user), byPod, readyPods)
                    .ifPresent(outcome -> users.computeIfAbsent(outcome, key -> new ArrayList<>())
                            .add(user));
            applied.compute(user, (name, previous) -> wanted.get(name));
        });
        upToDate = results.stream()
                .filter(result -> result.failure().isEmpty())
                .map(Result::pod)
                .filter(readyPods::contains)
                .collect(Collectors.toSet());
        return users.isEmpty()
                ? Optional.empty()
                : Optional.of(users.entrySet().stream()
                        .map(entry -> entry.getKey().describe(entry.getValue()))
                        .collect(Listing.clauses()));
    }

    private record Outcome(String verb, String end) {
        String describe(List<String> users) {
            return verb + (users.size() == 1 ? " the ACL user " : " the ACL users ") + Listing.names(users) + end;
        }
    }

    private Optional<Outcome> outcome(
            Integer previous, Integer wanted, Map<String, UserChange> byPod, Set<String> readyPods) {
        if (byPod.values().stream().anyMatch(Delete.class::isInstance)) {
            return Optional.of(new Outcome("deleted", ""));
        }
        if (previous == null && byPod.values().stream().allMatch(change -> is(change, Why.UNKNOWN))) {
            return Optional.empty(); // An operator that starts defines the existing users again.
        }
        if (!Objects.equals(previous, wanted)) {
            boolean created = previous == null && byPod.values().stream().anyMatch(change -> is(change, Why.MISSING));
            return Optional.of(new Outcome(created ? "created" : "updated", ""));
        }
        List<String> drifted = byPod.keySet().stream()
                .filter(pod -> upToDate.contains(pod) && readyPods.contains(pod) && !is(byPod.get(pod), Why.UNKNOWN))
                .toList();
        return drifted.isEmpty()
                ? Optional.empty()
                : Optional.of(new Outcome("restored", " on " + Listing.names(drifted)));
    }

    private static boolean is(UserChange change, Why why) {
        return change instanceof Define define && define.why() == why;
    }

    private static Map<String, Map<String, UserChange>> changesByUserAndPod(List<Result> results) {
        Map<String, Map<String, UserChange>> changes = new TreeMap<>(ORDER);
        for (Result result : results) {
            for (UserChange change : result.done()) {
                changes.computeIfAbsent(change.name(), user -> new TreeMap<>()).put(result.pod(), change);
            }
        }
        // Sentinels accept a user whose rules the Redis nodes reject. The Event UserRefused reports that user.
        results.forEach(result -> result.refused().keySet().forEach(changes::remove));
        // This user's password changes whenever a Redis node joins a shard.
        changes.remove(Owner.REPLICATION.user());
        return changes;
    }

    private static Map<String, Integer> definitions(UserPlan plan) {
        UserPlan.Users users = plan.onDataNodes(Set.of());
        Map<String, Integer> definitions = new HashMap<>();
        users.users().forEach(user -> definitions.put(user.name(), Objects.hash(user, plan.loadsDumps())));
        definitions.put(users.administrator(), users.defaultHashes().hashCode());
        return definitions;
    }
}
