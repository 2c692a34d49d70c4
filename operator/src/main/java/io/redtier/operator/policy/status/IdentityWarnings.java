package io.redtier.operator.policy.status;

import io.redtier.crds.conditions.PolicyConditions.CredentialsExposed;
import io.redtier.crds.conditions.PolicyConditions.IssuerKeysUnavailable;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.operator.policy.rules.Policy;
import io.redtier.runtime.document.InstanceReport;
import io.redtier.runtime.document.JwtEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LimitEntry.KeyPart;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Conditions about the credentials and tokens that limits use. Each is present only while it applies. Pure. */
final class IdentityWarnings {

    private static final Set<String> CREDENTIAL_HEADERS =
            Set.of("authorization", "proxy-authorization", "x-api-key", "api-key", "apikey", "x-auth-token", "cookie");
    private static final Set<String> CREDENTIAL_PARAMETERS = Set.of("api_key", "api-key", "apikey", "access_token");
    private static final int ERROR_LENGTH = 100;

    private IdentityWarnings() {}

    /** Warns of limits that count by a credential without marking it as secret. */
    static Optional<StatusCondition> exposedCredentials(Policy policy) {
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
                        "credentials appear unhashed in Redis keys and top keys; set secret: true in "
                                + String.join(", ", fields)));
    }

    private static boolean isCredential(KeyPart part) {
        return switch (part.from()) {
            case Header -> CREDENTIAL_HEADERS.contains(part.name().toLowerCase(Locale.ROOT));
            case Query -> CREDENTIAL_PARAMETERS.contains(part.name().toLowerCase(Locale.ROOT));
            default -> false;
        };
    }

    /** Warns of issuers whose keys some instance cannot load. */
    static Optional<StatusCondition> unavailableKeys(Policy policy, Collection<PublishResult> publishResults) {
        List<InstanceReport> reports = publishResults.stream()
                .flatMap(result -> result.instances().reports().stream())
                .filter(report -> !report.keyErrors().isEmpty())
                .sorted(Comparator.comparing(InstanceReport::instance))
                .toList();
        List<String> problems = policy.part().limits().values().stream()
                .map(LimitEntry::jwt)
                .filter(Objects::nonNull)
                .flatMap(jwt -> jwt.issuers().stream())
                .map(JwtEntry.Issuer::issuer)
                .distinct()
                .flatMap(issuer -> reports.stream()
                        .filter(report -> report.keyErrors().containsKey(issuer))
                        .limit(1)
                        .map(report -> report.instance() + " cannot load the keys of " + issuer + ": "
                                + printable(report.keyErrors().get(issuer))))
                .toList();
        return problems.isEmpty()
                ? Optional.empty()
                : Optional.of(IssuerKeysUnavailable.KEYS_NOT_LOADED.with(
                        String.join("; ", problems) + ". Check spec.jwt.issuers and the pod's egress rules"));
    }

    /** Workloads can write any text into their reports. */
    private static String printable(String error) {
        return error.substring(0, Math.min(error.length(), ERROR_LENGTH)).replaceAll("[^ -~]", "?");
    }
}
