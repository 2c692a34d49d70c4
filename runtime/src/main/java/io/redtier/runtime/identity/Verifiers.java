package io.redtier.runtime.identity;

import io.redtier.runtime.document.JwtEntry;
import io.redtier.runtime.document.JwtEntry.Issuer;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.PolicyDocument;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The verifiers of one policy document. Limits with equal token settings share a verifier, so a token is verified once.
 * Immutable.
 *
 * @param document null before the first document
 * @param byLimit  by the name of the limit
 * @param remote   the key sources that need a thread
 */
record Verifiers(PolicyDocument document, Map<String, Shared> byLimit, Map<KeyDownload, RemoteKeys> remote) {
    static final Verifiers NONE = new Verifiers(null, Map.of(), Map.of());

    private static final AtomicLong IDS = new AtomicLong();

    /** @param id identifies the verifier in {@link VerifiedTokens} */
    record Shared(long id, JwtEntry settings, Set<String> claimNames, TokenVerifier verifier) {}

    /** Returns the key sets that the limits of a document download. */
    static Set<KeyDownload> downloads(PolicyDocument document) {
        return document.limits().values().stream()
                .filter(limit -> limit.jwt() != null)
                .flatMap(limit -> limit.jwt().issuers().stream())
                .filter(issuer -> issuer.jwksUrl() != null)
                .map(Verifiers::download)
                .collect(Collectors.toSet());
    }

    /**
     * Returns the verifiers of another document. Unchanged verifiers and downloaded keys are carried over.
     *
     * @param start returns the source for a download that this document does not have
     */
    Verifiers next(PolicyDocument next, Function<KeyDownload, RemoteKeys> start) {
        Map<JwtEntry, Set<String>> claims = new HashMap<>();
        next.limits().values().stream().filter(limit -> limit.jwt() != null).forEach(limit -> claims.computeIfAbsent(
                        limit.jwt(), settings -> new HashSet<>())
                .addAll(limit.claimNames()));
        Map<KeyDownload, RemoteKeys> sources = new HashMap<>();
        for (KeyDownload download : downloads(next)) {
            sources.put(download, remote.containsKey(download) ? remote.get(download) : start.apply(download));
        }
        Map<JwtEntry, Shared> shared = new HashMap<>();
        claims.forEach((settings, names) -> shared.put(settings, shared(settings, names, sources)));
        Map<String, Shared> limits = new HashMap<>();
        next.limits().forEach((name, limit) -> {
            if (limit.jwt() != null) {
                limits.put(name, shared.get(limit.jwt()));
            }
        });
        return new Verifiers(next, limits, sources);
    }

    /** Returns whether an enforced limit requires tokens, and has an issuer without keys. */
    boolean lacksRequiredKeys() {
        return byLimit.entrySet().stream().anyMatch(entry -> {
            LimitEntry limit = document.limits().get(entry.getKey());
            return limit.mode() == LimitEntry.Mode.Enforce
                    && limit.rejectsInvalidTokens()
                    && entry.getValue().verifier().lacksKeys();
        });
    }

    private Shared shared(JwtEntry settings, Set<String> names, Map<KeyDownload, RemoteKeys> sources) {
        for (Shared present : byLimit.values()) {
            if (present.settings().equals(settings) && present.claimNames().equals(names)) {
                return present;
            }
        }
        TokenVerifier verifier = new TokenVerifier(
                settings.issuers(),
                names,
                issuer -> issuer.jwksUrl() == null ? KeySource.of(issuer.jwks()) : sources.get(download(issuer)));
        return new Shared(IDS.incrementAndGet(), settings, names, verifier);
    }

    private static KeyDownload download(Issuer issuer) {
        return new KeyDownload(issuer.jwksUrl(), issuer.caBundle());
    }

    // Each document is a new object, and comparing contents at every request would take too long.
    @SuppressWarnings("ReferenceEquality")
    boolean isFor(PolicyDocument other) {
        return document == other;
    }
}
