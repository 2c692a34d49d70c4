package io.redtier.operator.acl;

import io.redtier.runtime.protocol.Sha256;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An ACL user of Redis or Sentinel, as a node is to have it. Immutable.
 *
 * @param name to log in with
 * @param passwordHash SHA-256 of the password in 64 hexadecimal digits; a node never gets to see the password itself
 * @param rules what it may do, each as Redis writes it in ACL SETUSER: {@code +get}, {@code ~catalog:*}; in order
 */
public record AclUser(String name, String passwordHash, List<String> rules) {

    /** The names of the users that the operator makes begin with this. */
    public static final String PREFIX = "redtier-";

    private static final String SECOND = "#";
    private static final Pattern COMMAND_RULE = Pattern.compile("[+-][a-z0-9@|._-]+");

    public AclUser {
        rules = List.copyOf(rules);
    }

    /** The user with this password. */
    public static AclUser withPassword(String name, String password, List<String> rules) {
        return new AclUser(name, hash(password), rules);
    }

    /**
     * The same with a second password.
     *
     * @param hash of it; null for none
     */
    public AclUser accepting(String hash) {
        return hash == null
                ? this
                : new AclUser(
                        name,
                        passwordHash,
                        Stream.concat(Stream.of(SECOND + hash), rules.stream()).toList());
    }

    /** Returns this user with only its current password. */
    public AclUser withoutSecondPassword() {
        return new AclUser(
                name,
                passwordHash,
                rules.stream().filter(rule -> !rule.startsWith(SECOND)).toList());
    }

    /** Returns this user with the permission for further commands. */
    public AclUser allowing(List<String> commands) {
        return new AclUser(
                name,
                passwordHash,
                Stream.concat(rules.stream(), commands.stream().map(command -> ("+" + command).intern()))
                        .toList());
    }

    /** Hash of the second password; empty if there is none. */
    public Optional<String> secondPassword() {
        return rules.stream()
                .filter(rule -> rule.startsWith(SECOND))
                .map(rule -> rule.substring(SECOND.length()))
                .findFirst();
    }

    /** SHA-256 of a password, in hexadecimal digits. */
    public static String hash(String password) {
        return Sha256.hex(password);
    }

    /**
     * The words after ACL SETUSER and the name. Nothing that the user had before is left, and nobody who is logged in
     * is cut off: Redis makes one change of all of them.
     */
    public List<String> definition() {
        List<String> words = new ArrayList<>(List.of("reset", "on", "#" + passwordHash, "resetchannels"));
        words.addAll(rules);
        return words;
    }

    /** The user as a line of {@code redis.conf}. */
    public String line() {
        return "user " + name + " on #" + passwordHash + " resetchannels "
                + rules.stream().map(AclUser::quoted).collect(Collectors.joining(" "));
    }

    private static String quoted(String word) {
        if (COMMAND_RULE.matcher(word).matches()) {
            return word; // hundreds of them are in some lines
        }
        return '"' + word.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    @Override
    public String toString() {
        return "AclUser[" + name + " " + rules + "]"; // never the password, not even its hash
    }
}
