package io.redtier.operator.rediscluster.tls;

import io.redtier.operator.SecretData;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The authority that signs the certificates of a RedisCluster, and those that are trusted beside it. A new one is trusted
 * everywhere before it signs, and the old one for as long as a node may have a certificate of it. Immutable.
 *
 * @param signing the one that signs
 * @param next the one that is to sign; empty when none is due
 * @param previous certificate of the one that signed before; empty when nobody has one of it any more
 * @param renewal the renewal that was asked for last; empty when none was
 */
record Authorities(
        KeyedCertificate signing, Optional<KeyedCertificate> next, Optional<String> previous, String renewal) {

    private static final Duration OVERLAP = Duration.ofHours(1);
    private static final Duration LEAST_LIFE = Duration.ofDays(365);
    private static final DateTimeFormatter SERIAL =
            DateTimeFormatter.ofPattern("yyyyMMddHHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    /**
     * The authorities to have now.
     *
     * @param before those that there are; empty when there are none
     * @param cluster name of the RedisCluster
     * @param asked what a person has written to ask for a renewal; each other text asks for another one
     * @param notice how long a new one is trusted before it signs
     * @param trusted whether all pods were seen to trust those of {@code before}
     */
    static Authorities current(
            Optional<Authorities> before, String cluster, String asked, Instant now, Duration notice, boolean trusted) {
        if (before.isEmpty()) {
            return new Authorities(create(cluster, now), Optional.empty(), Optional.empty(), asked);
        }
        Authorities present = before.get();
        if (present.next.isPresent()) {
            return !trusted || begun(present.next.get()).plus(notice).isAfter(now)
                    ? present
                    : new Authorities(
                            present.next.get(),
                            Optional.empty(),
                            Optional.of(present.signing.certificate()),
                            present.renewal);
        }
        boolean due = !asked.isEmpty() && !asked.equals(present.renewal)
                || present.signing.notAfter().minus(LEAST_LIFE).isBefore(now);
        if (due) {
            return new Authorities(present.signing, Optional.of(create(cluster, now)), Optional.empty(), asked);
        }
        boolean over = begun(present.signing).plus(notice).plus(OVERLAP).isBefore(now);
        return over && present.previous.isPresent()
                ? new Authorities(present.signing, Optional.empty(), Optional.empty(), present.renewal)
                : present;
    }

    private static KeyedCertificate create(String cluster, Instant now) {
        // An X.509 name has room for 64 characters.
        String name = cluster.substring(0, Math.min(cluster.length(), 40));
        return CertificateIssuer.authority("redtier " + name + " " + SERIAL.format(now), now);
    }

    private static Instant begun(KeyedCertificate authority) {
        return authority.x509().getNotBefore().toInstant().plus(CertificateIssuer.CLOCK_SKEW);
    }

    /** All that are trusted, in PEM. */
    String trusted() {
        return signing.certificate() + next.map(KeyedCertificate::certificate).orElse("") + previous.orElse("");
    }

    /** The entries of the Secret, in Base64. */
    Map<String, String> data() {
        Map<String, String> data = new TreeMap<>();
        put(data, "tls.crt", signing.certificate());
        put(data, "tls.key", signing.key());
        next.ifPresent(authority -> {
            put(data, "next.crt", authority.certificate());
            put(data, "next.key", authority.key());
        });
        previous.ifPresent(certificate -> put(data, "previous.crt", certificate));
        put(data, "renewal", renewal);
        return data;
    }

    /** Reads {@link #data()}; empty when the signing one is not there. */
    static Optional<Authorities> read(Map<String, String> data) {
        return keyed(data, "tls")
                .map(signing -> new Authorities(
                        signing,
                        keyed(data, "next"),
                        text(data, "previous.crt"),
                        text(data, "renewal").orElse("")));
    }

    static Optional<KeyedCertificate> keyed(Map<String, String> data, String name) {
        return text(data, name + ".crt")
                .flatMap(certificate -> text(data, name + ".key").map(key -> new KeyedCertificate(certificate, key)));
    }

    static Optional<String> text(Map<String, String> data, String entry) {
        return Optional.ofNullable(data).map(all -> all.get(entry)).map(SecretData::decode);
    }

    static void put(Map<String, String> data, String entry, String value) {
        data.put(entry, SecretData.encode(value));
    }

    @Override
    public String toString() {
        return "Authorities"; // never the keys
    }
}
