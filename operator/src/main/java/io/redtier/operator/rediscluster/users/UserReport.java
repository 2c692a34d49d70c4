package io.redtier.operator.rediscluster.users;

import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.RedisClusterConditions.UsersApplied;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.operator.acl.AclUser;
import io.redtier.operator.acl.ClientUser;
import io.redtier.operator.rediscluster.model.PodRef;
import io.redtier.operator.rediscluster.users.NodeUsers.Result;
import io.redtier.operator.rediscluster.users.SpecUsers.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The condition about the ACL users of a RedisCluster. Pure. */
public final class UserReport {

    private static final Pattern REFUSAL = Pattern.compile("modifier '(.*)': (.*)");

    private UserReport() {}

    /**
     * The condition.
     *
     * @param pods all that are to have the users
     * @param results of the last look at those that could be asked
     */
    static StatusCondition condition(UserPlan plan, List<PodRef> pods, List<Result> results, boolean paused) {
        List<Problem> problems = new ArrayList<>(plan.given().problems());
        refusals(results).forEach((user, refusal) -> problems.add(new Problem(UsersApplied.REFUSED, refusal)));
        if (!problems.isEmpty()) {
            return problems.get(0)
                    .reason()
                    .with(problems.stream().map(Problem::message).collect(Listing.clauses())
                            + "; until this is fixed, nodes keep the user's previous "
                            + "definition, and all other users are applied");
        }
        if (paused) {
            return UsersApplied.PAUSED.with("spec.paused is set; users are not changed until it is removed");
        }
        Set<String> behind = pods.stream().map(PodRef::name).collect(Collectors.toCollection(TreeSet::new));
        results.stream()
                .filter(result -> result.failure().isEmpty())
                .map(Result::pod)
                .forEach(behind::remove);
        if (!behind.isEmpty() || pods.isEmpty()) {
            return UsersApplied.NODES_MISSING.with(
                    pods.isEmpty()
                            ? "there are no nodes yet"
                            : "these pods may lack some users and will be updated as soon as they respond: "
                                    + Listing.names(behind));
        }
        List<String> given = plan.given().users().stream().map(AclUser::name).toList();
        return UsersApplied.APPLIED.with("every node has the operator's own users"
                + (given.isEmpty() ? "" : ", those of spec.auth.users (" + Listing.names(given) + ")")
                + " and those of "
                + plan.workloads().stream()
                        .filter(user -> !user.name().equals(ClientUser.NAME))
                        .count()
                + " workloads with policies");
    }

    /** By user, from the first pod that refused it. */
    private static Map<String, String> refusals(List<Result> results) {
        Map<String, String> refusals = new TreeMap<>();
        for (Result result : results) {
            result.refused().forEach((user, words) -> refusals.putIfAbsent(user, refusal(user, result.pod(), words)));
        }
        return refusals;
    }

    private static String refusal(String user, String pod, String words) {
        Matcher refusal = REFUSAL.matcher(words);
        if (user.startsWith(AclUser.PREFIX)) {
            return pod + " rejects the operator's user " + user + ": " + words + "; use Redis 7.0 or later";
        }
        if (!refusal.find()) {
            return SpecUsers.field(user) + ": " + pod + " rejects the user: " + words;
        }
        String rule = refusal.group(1);
        String field =
                rule.startsWith("&") ? "channels" : rule.startsWith("~") || rule.startsWith("%") ? "keys" : "commands";
        return SpecUsers.field(user) + "." + field + ": \"" + rule + "\" is rejected by " + pod + ": "
                + refusal.group(2)
                + (field.equals("commands")
                        ? "; use a command or category that this Redis supports: kubectl exec " + pod
                                + " -- redis-cli ACL CAT lists the categories"
                        : "; correct it or remove it");
    }
}
