package io.redtier.operator.rediscluster.tls;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The one procedure for every change of trust, wherever the certificates come from. First all pods and clients trust both CAs, then
 * the certificates change, and then the old CA is removed. Every state in between is safe for any length of time. Pure.
 *
 * @param observed what the pods were last seen to have loaded
 * @param notice how long clients take to get a changed binding; unlike pods, they cannot be asked
 */
record TrustChange(ObservedTrust observed, Instant now, Duration notice) {

    /** How long an old CA stays trusted, for clients that still present a certificate from it. */
    static final Duration OVERLAP = Duration.ofHours(1);

    /** Returns whether certificates of any CA in {@code before} may be used. Expired certificates leave nothing to protect. */
    boolean mayUseNewCa(TlsFiles before) {
        return before.notAfter().isBefore(now) || (observed.allTrust(before) && hasLasted(before, notice));
    }

    /**
     * Returns the files that pods get next.
     *
     * @param before what pods have
     * @param wanted what the spec asks for
     * @param meanwhile the certificates to use until the wanted ones are trusted
     */
    TlsFiles next(TlsFiles before, TlsFiles wanted, Supplier<TlsFiles> meanwhile) {
        TrustBundle had = new TrustBundle(before.trusted());
        TrustBundle needed = new TrustBundle(wanted.trusted());
        TrustBundle both = needed.with(had);
        boolean grows = !had.containsAll(needed);
        boolean otherCa = !both.haveSameIssuer(before.nodes(), wanted.nodes())
                || !both.haveSameIssuer(before.sentinels(), wanted.sentinels());
        Optional<Instant> changedAt =
                Optional.of(grows ? now : before.trustChangedAt().orElse(now));
        if (otherCa && !before.notAfter().isBefore(now) && (grows || !mayUseNewCa(before))) {
            TlsFiles held = meanwhile.get();
            return held.withTrust(had.with(needed).with(new TrustBundle(held.trusted())), changedAt, true);
        }
        boolean announces = wanted.authorities().flatMap(Authorities::next).isPresent();
        if (otherCa || grows) {
            return wanted.withTrust(both, Optional.of(now), announces);
        }
        if (!needed.containsAll(had) && observed.allPresent(before) && hasLasted(before, OVERLAP)) {
            return wanted.withTrust(needed, changedAt, announces);
        }
        return wanted.withTrust(both, announces ? changedAt : before.trustChangedAt(), announces);
    }

    private boolean hasLasted(TlsFiles files, Duration time) {
        return files.trustChangedAt().filter(at -> at.plus(time).isAfter(now)).isEmpty();
    }
}
