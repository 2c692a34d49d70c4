package io.redtier.compiler.directives;

import io.redtier.crds.rediscluster.ConfigRules;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The directives that {@code spec.config} may not hold, each with a reason. The CRD refuses them at the door by the
 * same list; this holds where a RedisCluster was stored under an older one. Pure.
 */
public final class RefusedDirectives {

    private static final String OWNED = "the operator manages this directive; remove it";
    private static final String DANGEROUS = "this directive could run code or bypass security controls; remove it";
    private static final Pattern NAME = Pattern.compile(ConfigRules.NAME);
    private static final Pattern FAMILIES = Pattern.compile(ConfigRules.FAMILIES);
    private static final Map<String, String> REASONS = reasons();

    private RefusedDirectives() {}

    /** Which of {@code config} (may be null) can't be applied and why, by directive; empty when all can. */
    public static Map<String, String> in(Map<String, String> config) {
        Map<String, String> refused = new TreeMap<>();
        if (config != null) {
            config.forEach((name, value) -> reason(name, value).ifPresent(reason -> refused.put(name, reason)));
        }
        return refused;
    }

    /** One sentence for a condition. */
    public static String describe(Map<String, String> refused) {
        return refused.entrySet().stream()
                .map(entry -> "spec.config." + entry.getKey() + " is rejected: " + entry.getValue())
                .collect(Collectors.joining("; "));
    }

    private static Optional<String> reason(String name, String value) {
        if (!NAME.matcher(name).matches()) {
            return Optional.of("this is not a valid directive name; use lower case as in "
                    + "redis.conf, for example tcp-keepalive");
        }
        if (FAMILIES.matcher(name).find()
                && !ConfigRules.TLS_TUNING.contains(name)
                && !ConfigRules.CLUSTER_TUNING.contains(name)) {
            return Optional.of(OWNED);
        }
        if (name.contains("slave") && !REASONS.containsKey(name)) {
            return Optional.of("this is a deprecated name; use the equivalent directive with replica in its name");
        }
        // Before the value, which is not repeated here: it may be a password.
        return Optional.ofNullable(REASONS.get(name)).or(() -> flaw(value));
    }

    private static Optional<String> flaw(String value) {
        if (value == null) {
            return Optional.of("the value is empty; set a value");
        }
        return value.chars().anyMatch(Character::isISOControl)
                ? Optional.of("its value \"" + escaped(value)
                        + "\" must be one line of text; remove line breaks and control characters")
                : Optional.empty();
    }

    private static String escaped(String value) {
        return value.chars()
                .mapToObj(c -> Character.isISOControl(c)
                        ? "\\u" + HexFormat.of().toHexDigits((char) c)
                        : Character.toString(c))
                .collect(Collectors.joining());
    }

    private static Map<String, String> reasons() {
        Map<String, String> reasons = new TreeMap<>();
        put(reasons, "use spec.memory instead", ConfigRules.OF_MEMORY);
        put(reasons, "use spec.persistence instead", ConfigRules.OF_PERSISTENCE);
        put(reasons, "use spec.auth instead", ConfigRules.OF_AUTH);
        put(reasons, OWNED, ConfigRules.OF_OPERATOR);
        put(reasons, "it can leave the sentinels without a replica to promote; remove it", List.of("replica-priority"));
        put(reasons, DANGEROUS, ConfigRules.DANGEROUS_ONES);
        return reasons;
    }

    private static void put(Map<String, String> reasons, String reason, List<String> names) {
        for (String name : names) {
            reasons.put(name, reason);
        }
    }
}
