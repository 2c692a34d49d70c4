package io.redtier.operator.acl;

import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * ACL user of a workload with policies: it may do what these need, and nothing else. Keys and channels keep it apart
 * from others; commands are {@link WorkloadCommands}. Pure.
 */
public final class WorkloadUser {

    private static final String NAME_PREFIX = AclUser.PREFIX + "app.";

    private WorkloadUser() {}

    /** {@code redtier-app.shop.deployment.catalog}: no other workload has it, and no URI needs to escape it. */
    public static String name(Workload workload) {
        return NAME_PREFIX + workload.namespace() + "." + workload.kind().toLowerCase(Locale.ROOT) + "."
                + workload.name();
    }

    /**
     * The rules.
     *
     * @param prefixes of the keys and channels that the workload's policies use; without characters that have a meaning
     *     in patterns
     */
    public static List<String> rules(Workload workload, SortedSet<String> prefixes) {
        List<String> rules = new ArrayList<>();
        rules.add("%R~" + KeySchema.policyKey(workload));
        rules.add("~" + KeySchema.instancesKey(workload));
        rules.add("~" + KeySchema.reportsKey(workload));
        prefixes.forEach(prefix -> rules.add(keys(prefix)));
        rules.add("&" + KeySchema.policyChannel(workload));
        prefixes.forEach(prefix -> rules.add("&" + prefix + "*"));
        rules.addAll(WorkloadCommands.rules());
        return rules;
    }

    /** The user with the current commands: an earlier operator allowed others, and a later one may. */
    public static AclUser withCommands(AclUser user) {
        List<String> rules = new ArrayList<>(user.rules());
        rules.removeIf(rule -> rule.startsWith("+") || rule.startsWith("-"));
        rules.addAll(WorkloadCommands.rules());
        return new AclUser(user.name(), user.passwordHash(), rules);
    }

    /** Returns the user without the keys and channels of all other prefixes. */
    public static AclUser restrictedTo(AclUser user, Set<String> kept) {
        Set<String> revoked = prefixes(user.rules()).stream()
                .filter(prefix -> !kept.contains(prefix))
                .flatMap(prefix -> Stream.of(keys(prefix), "&" + prefix + "*"))
                .collect(Collectors.toSet());
        return new AclUser(
                user.name(),
                user.passwordHash(),
                user.rules().stream().filter(rule -> !revoked.contains(rule)).toList());
    }

    /** Returns whether a user name belongs to a workload. */
    public static boolean isName(String name) {
        return name.startsWith(NAME_PREFIX);
    }

    /** Whether a line of a configuration file is about such a user. */
    public static boolean isLine(String line) {
        return line.startsWith("user " + NAME_PREFIX);
    }

    /** The prefixes for which {@link #rules} were made. */
    public static List<String> prefixes(List<String> rules) {
        return rules.stream()
                .filter(rule -> rule.length() > 2 && rule.startsWith("~") && rule.endsWith("*"))
                .map(rule -> rule.substring(1, rule.length() - 1))
                .toList();
    }

    /** The rule that allows all keys with a prefix. */
    public static String keys(String prefix) {
        return "~" + prefix + "*";
    }
}
