package io.redtier.kubectl.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.kubectl.kube.Kind;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.kube.Names;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * A policy on the command line: a name, optionally after its kind as in kubectl. Immutable.
 *
 * @param kinds the kinds that the argument allows; empty if it names another kind
 */
record PolicyArgument(List<Kind> kinds, String name) {

    private static PolicyArgument parse(String text) {
        int slash = text.indexOf('/');
        if (slash < 0) {
            return new PolicyArgument(List.of(Kind.CachePolicy, Kind.RateLimitPolicy), text);
        }
        String kind = text.substring(0, slash).toLowerCase(Locale.ROOT).replaceFirst("\\.redtier\\.io$", "");
        return new PolicyArgument(
                switch (kind) {
                    case "cpol", "cachepolicy", "cachepolicies" -> List.of(Kind.CachePolicy);
                    case "rlim", "ratelimitpolicy", "ratelimitpolicies" -> List.of(Kind.RateLimitPolicy);
                    default -> List.of();
                },
                text.substring(slash + 1));
    }

    /** Returns the policies with this name, at most one of each kind. Throws if there is none. */
    List<JsonNode> find(Kubectl kubectl) {
        List<JsonNode> all = kinds.stream()
                .flatMap(kind -> kubectl.list(kind.resource()).stream())
                .toList();
        List<JsonNode> found =
                all.stream().filter(policy -> Kubectl.name(policy).equals(name)).toList();
        if (found.isEmpty()) {
            throw Names.unknown(
                    (kinds.size() == 1 ? kinds.getFirst().name() : "policy") + " '" + name + "' in namespace "
                            + kubectl.namespace(),
                    name,
                    all.stream().map(Kubectl::name).distinct().toList());
        }
        return found;
    }

    private static String nameOf(String text, Kind kind, String shortName) {
        PolicyArgument policy = parse(text);
        if (!policy.kinds.contains(kind)) {
            throw new TypeConversionException(
                    "'" + text + "' is not a " + kind + "; use NAME or " + shortName + "/NAME");
        }
        return policy.name;
    }

    /** Accepts a policy of either kind. */
    static final class AnyKind implements ITypeConverter<PolicyArgument> {
        @Override
        public PolicyArgument convert(String text) {
            PolicyArgument policy = parse(text);
            if (policy.kinds.isEmpty()) {
                throw new TypeConversionException("'" + text + "' is not a policy; use NAME, cpol/NAME or rlim/NAME");
            }
            return policy;
        }
    }

    /** Accepts a CachePolicy, and returns its name. */
    static final class CacheName implements ITypeConverter<String> {
        @Override
        public String convert(String text) {
            return nameOf(text, Kind.CachePolicy, "cpol");
        }
    }

    /** Accepts a RateLimitPolicy, and returns its name. */
    static final class RateLimitName implements ITypeConverter<String> {
        @Override
        public String convert(String text) {
            return nameOf(text, Kind.RateLimitPolicy, "rlim");
        }
    }
}
