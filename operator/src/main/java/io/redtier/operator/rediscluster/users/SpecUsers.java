package io.redtier.operator.rediscluster.users;

import io.fabric8.kubernetes.api.model.Secret;
import io.redtier.crds.conditions.Reason;
import io.redtier.crds.conditions.RedisClusterConditions.UsersApplied;
import io.redtier.crds.rediscluster.AuthSpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.SecretKeyRef;
import io.redtier.crds.rediscluster.UserSpec;
import io.redtier.operator.PasswordEntry;
import io.redtier.operator.acl.AclUser;
import io.redtier.operator.acl.PasswordConsent;
import io.redtier.operator.rediscluster.model.Passwords;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * ACL users of {@code spec.auth.users}. Immutable.
 *
 * @param users those that can be made
 * @param undecided names of those of which it is not known what they should be; whatever nodes have of them stays
 * @param problems what is wrong with them, each with field, value and remedy
 */
public record SpecUsers(List<AclUser> users, Set<String> undecided, List<Problem> problems) {

    /** A condition's reason, and what a person has to correct. */
    record Problem(Reason reason, String message) {}

    /**
     * Reads them. The CRD refuses most mistakes at the door; what is checked again here holds where a CRD is older than
     * the operator.
     *
     * @param secrets finds a Secret of that namespace by name; null if there is none
     */
    static SpecUsers read(RedisCluster cluster, Function<String, Secret> secrets) {
        AuthSpec auth = cluster.getSpec().getAuth();
        SpecUsers given = new SpecUsers(new ArrayList<>(), new HashSet<>(), new ArrayList<>());
        List<UserSpec> specs = auth.getUsers() == null ? List.of() : auth.getUsers();
        for (UserSpec spec : specs) {
            String field = field(spec.getName());
            Optional<Problem> problem = flaw(spec, field);
            if (problem.isEmpty()) {
                problem = password(spec, field, cluster, secrets, given);
            }
            problem.ifPresent(found -> {
                given.problems.add(found);
                given.undecided.add(spec.getName());
            });
        }
        return given;
    }

    /** How messages name a user's entry. */
    static String field(String user) {
        return "spec.auth.users[" + user + "]";
    }

    /**
     * The rule that marks a user as one of {@code spec.auth.users}, also after it has left the spec: a selector of a key of
     * which it may do nothing. A pattern of its own could not stand beside one that is "*".
     */
    public static String mark(String user) {
        return "(" + markedKey(user) + ")";
    }

    /** Whether a user is marked by the word of a node, a line of ACL LIST. */
    static boolean isMarked(String user, String line) {
        return List.of(line.split(" ")).contains("(" + markedKey(user));
    }

    private static String markedKey(String user) {
        return "~redtier:user:" + user;
    }

    /** The rules of a user, with its mark. */
    public static List<String> rules(UserSpec spec) {
        List<String> rules = new ArrayList<>();
        orNone(spec.getKeys()).forEach(pattern -> rules.add(pattern.startsWith("%") ? pattern : "~" + pattern));
        orNone(spec.getChannels()).forEach(pattern -> rules.add("&" + pattern));
        rules.add("-@all");
        rules.addAll(orNone(spec.getCommands()));
        rules.add(mark(spec.getName()));
        return rules;
    }

    private static Optional<Problem> flaw(UserSpec spec, String field) {
        if (spec.getName().equals(Passwords.DEFAULT_USER) || spec.getName().startsWith(AclUser.PREFIX)) {
            return Optional.of(
                    new Problem(
                            UsersApplied.REFUSED,
                            field + ".name: \"" + spec.getName()
                                    + "\" is reserved for a user that the operator manages; use another name, for example reports"));
        }
        return rules(spec).stream()
                .filter(rule -> rule.chars().anyMatch(c -> Character.isWhitespace(c) || Character.isISOControl(c)))
                .findFirst()
                .map(rule -> new Problem(
                        UsersApplied.REFUSED,
                        field + ": \""
                                + rule.chars()
                                        .mapToObj(c -> Character.isISOControl(c) ? "?" : Character.toString(c))
                                        .collect(Collectors.joining())
                                + "\" contains a space or a control character; remove that character"));
    }

    private static Optional<Problem> password(
            UserSpec spec, String field, RedisCluster cluster, Function<String, Secret> secrets, SpecUsers given) {
        SecretKeyRef ref = spec.getPasswordSecretRef();
        String key = Optional.ofNullable(ref.getKey()).orElse("password");
        Secret secret = secrets.apply(ref.getName());
        if (secret != null && !PasswordConsent.isGiven(cluster, ref, secret)) {
            return Optional.of(new Problem(
                    UsersApplied.SECRET_NOT_ALLOWED,
                    PasswordConsent.objection(cluster, field + ".passwordSecretRef", ref)));
        }
        String namespace = cluster.getMetadata().getNamespace();
        Optional<String> password = PasswordEntry.read(secret, key);
        String create = "kubectl create secret generic " + ref.getName() + " -n " + namespace + " --from-literal=" + key
                + "=<password>";
        if (password.isEmpty()) {
            return Optional.of(new Problem(
                    UsersApplied.SECRET_MISSING,
                    field + ".passwordSecretRef: "
                            + (secret == null
                                    ? "there is no Secret " + ref.getName() + " in namespace " + namespace
                                    : "the Secret " + ref.getName() + " has no key " + key + ", or it is empty")
                            + "; create it: " + create));
        }
        if (!PasswordEntry.isUsable(password.get())) {
            return Optional.of(new Problem(
                    UsersApplied.PASSWORD_REFUSED,
                    field + ".passwordSecretRef: the password under " + key + " in the Secret " + ref.getName()
                            + " begins or ends with a space, or contains a control character; replace it: " + create
                            + " --dry-run=client -o yaml | kubectl apply -f -"));
        }
        given.users.add(AclUser.withPassword(spec.getName(), password.get(), rules(spec)));
        return Optional.empty();
    }

    private static List<String> orNone(List<String> rules) {
        return rules == null ? List.of() : rules;
    }
}
