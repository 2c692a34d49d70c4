package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import lombok.Data;

/** A user of Redis besides the default one. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class UserSpec {

    /** Told of {@code keys}. */
    public static final String KEYS =
            "omit the ~ prefix of Redis ACL rules, and use * to match the rest of the key, such as \"reports:*\"";

    /** Told of {@code channels}. */
    public static final String CHANNELS =
            "omit the & prefix of Redis ACL rules, and use * to match the rest of the channel name, such as \"news:*\"";

    private static final String COMMAND = "^[+-](@?[a-z0-9_.-]+)([|][a-z0-9_.:-]+)?$";
    private static final String PATTERN = "^[^[:space:][:cntrl:]]+$";

    @JsonPropertyDescription("The username. Names that start with redtier- are reserved for the operator.")
    @Required
    @Size(min = 1, max = 63)
    @ValidationRule(
            value = "self.matches('^[A-Za-z0-9]([A-Za-z0-9_.-]*[A-Za-z0-9])?$')",
            message =
                    "a username can contain only letters, digits and _ . - and must start and end with a letter or digit, for"
                            + " example reports")
    @ValidationRule(
            value = "self != 'default'",
            message =
                    "the user default has all permissions and gets its password from spec.auth.passwordSecretRef; use another"
                            + " name, for example reports")
    @ValidationRule(
            value = "!self.startsWith('redtier-')",
            message =
                    "names that start with redtier- are reserved for users that the operator creates; use another name, for "
                            + "example reports")
    private String name;

    @JsonPropertyDescription("The Secret entry that contains the user's password.")
    @Required
    private SecretKeyRef passwordSecretRef;

    @JsonPropertyDescription(
            "Commands that the user can run, as Redis ACL rules applied in order: \"+get\" allows a command, "
                    + "\"+@read\" a category and \"+config|get\" a subcommand. The prefix - removes the permission. ACL CAT "
                    + "lists the categories. At least one rule is required.")
    @Required
    @Size(min = 1, max = 128)
    @ValidationRule(
            value = "self.all(c, c.matches('" + COMMAND + "'))",
            message = "start each command rule with + or -, for example \"+get\" or \"+@read\"",
            messageExpression = "'invalid command rule: ' + self.filter(c, !c.matches('" + COMMAND
                    + "'))[0] + '; start each rule with + or - and use lower case, for example \"+get\" or \"+@read\"'")
    private List<@Size(max = 128) String> commands;

    @JsonPropertyDescription(
            "Patterns of the keys that the user can access, for example \"reports:*\", or \"%R~catalog:*\" for "
                    + "read-only access. Default: none.")
    @Size(max = 100)
    @ValidationRule(
            value = "self.all(k, k.matches('" + PATTERN + "'))",
            message = "a key pattern must not be empty or contain spaces; use a pattern such as \"reports:*\"")
    @ValidationRule(
            value = "self.all(k, !k.startsWith('%') || k.matches('^%(R|W|RW)~.+'))",
            message =
                    "a key pattern that starts with % must be %R~pattern for read access or %W~pattern for write access, for "
                            + "example \"%R~catalog:*\"")
    @ValidationRule(value = "self.all(k, !k.startsWith('~') && !k.endsWith(':'))", message = UserSpec.KEYS)
    private List<@Size(max = 512) String> keys;

    @JsonPropertyDescription(
            "Patterns of the pub/sub channels that the user can use, for example \"news:*\". Default: none.")
    @Size(max = 100)
    @ValidationRule(
            value = "self.all(c, c.matches('" + PATTERN + "'))",
            message = "a channel pattern must not be empty or contain spaces; use a pattern such as \"news:*\"")
    @ValidationRule(value = "self.all(c, !c.startsWith('&') && !c.endsWith(':'))", message = UserSpec.CHANNELS)
    private List<@Size(max = 512) String> channels;
}
