package io.redtier.compiler.warnings;

import io.redtier.compiler.rules.ForeignPaths;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyKind;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.PolicyConditions.CredentialsExposed;
import io.redtier.crds.conditions.PolicyConditions.PathsNeverMatch;
import io.redtier.crds.conditions.PolicyConditions.Suspended;
import io.redtier.crds.conditions.SharedConditions.DoubtfulValues;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.runtime.document.LimitEntry.KeyPart;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The warning conditions that follow from a policy's spec alone. Pure. */
public final class SpecConditions {

    private static final int NAMED = 5;
    private static final Set<String> CREDENTIAL_HEADERS =
            Set.of("authorization", "proxy-authorization", "x-api-key", "api-key", "apikey", "x-auth-token", "cookie");
    private static final Set<String> CREDENTIAL_PARAMETERS = Set.of("api_key", "api-key", "apikey", "access_token");

    private SpecConditions() {}

    /** Warns of values that are no longer accepted, of suspension, and of paths that never match. */
    public static List<StatusCondition> ofValues(Policy policy) {
        List<StatusCondition> warnings = new ArrayList<>();
        if (!policy.validation().doubts().isEmpty()) {
            warnings.add(DoubtfulValues.CORRECT_THE_SPEC.with(
                    String.join("; ", policy.validation().doubts())));
        }
        if (policy.options().suspended()) {
            warnings.add(Suspended.SPEC_SUSPEND.with(
                    policy.id().kind() == PolicyKind.CACHE
                            ? "spec.suspend is true: wherever Enforced reports the policy in effect, every"
                                    + " read goes to its loader or the app; locks, queues and onlyCopy caches keep working. Set"
                                    + " suspend: false to resume caching"
                            : "spec.suspend is true: wherever Enforced reports the policy in effect, its"
                                    + " limits allow all requests but keep counting. Set suspend: false to enforce"
                                    + " them again"));
        }
        paths(policy).ifPresent(warnings::add);
        return warnings;
    }

    private static Optional<StatusCondition> paths(Policy policy) {
        List<String> found = new ArrayList<>();
        new TreeMap<>(policy.part().limits())
                .forEach((name, limit) -> foreign(
                        "spec.limits." + name + ".when.paths",
                        limit.when().paths().stream()
                                // To close all paths makes no sense, and those that begin with a dot much.
                                .filter(path ->
                                        !path.equals("/.*") || !limit.rate().allowsNothing())
                                .toList(),
                        found));
        new TreeMap<>(policy.part().limits())
                .forEach((name, limit) -> foreign(
                        "spec.limits." + name + ".when.notPaths", limit.when().notPaths(), found));
        new TreeMap<>(policy.part().caches()).forEach((name, cache) -> {
            if (cache.http() != null) {
                foreign("spec.caches." + name + ".http.paths", cache.http().paths(), found);
            }
        });
        return found.isEmpty()
                ? Optional.empty()
                : Optional.of(PathsNeverMatch.FOREIGN_SYNTAX.with(String.join("; ", Listing.first(found, NAMED))));
    }

    private static void foreign(String field, List<String> paths, List<String> found) {
        paths.forEach(path -> ForeignPaths.instead(path)
                .ifPresent(own ->
                        found.add(field + ": \"" + path + "\" is unlikely to match any request path; use " + own)));
    }

    /** Warns of limits that count by a credential without marking it as secret. */
    public static Optional<StatusCondition> exposedCredentials(Policy policy) {
        List<String> fields = new ArrayList<>();
        new TreeMap<>(policy.part().limits()).forEach((name, limit) -> {
            for (int i = 0; i < limit.key().size(); i++) {
                KeyPart part = limit.key().get(i);
                if (!part.secret() && isCredential(part)) {
                    fields.add("spec.limits." + name + ".key[" + i + "] (" + part.name() + ")");
                }
            }
        });
        return fields.isEmpty()
                ? Optional.empty()
                : Optional.of(CredentialsExposed.KEY_PART_NOT_SECRET.with(
                        "credentials appear unhashed in Redis keys and backups; set secret: true in "
                                + String.join(", ", fields)));
    }

    private static boolean isCredential(KeyPart part) {
        return switch (part.from()) {
            case Header -> CREDENTIAL_HEADERS.contains(part.name().toLowerCase(Locale.ROOT));
            case Query -> CREDENTIAL_PARAMETERS.contains(part.name().toLowerCase(Locale.ROOT));
            default -> false;
        };
    }
}
