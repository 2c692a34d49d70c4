package io.redtier.operator.rediscluster.tls;

import io.redtier.crds.rediscluster.ClientCertificates;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The certificates of a RedisCluster, as its pods get them. Immutable.
 *
 * @param trusted certificates of all authorities that are trusted, in PEM
 * @param nodes the certificate of the data pods, which take a new one while they run
 * @param sentinels that of the sentinels
 * @param client the certificate that all clients show; empty when they need none, or bring their own
 * @param authorities those that the operator signs with; empty when the certificates are given
 * @param trustChangedAt when a CA was last added, or started to sign; empty if that never happened
 * @param awaitsTrust whether certificates of another CA wait until all pods trust it; not stored
 * @param keepsPreviousCa whether {@code trusted} has a CA that the last step of a CA change will remove; not stored
 */
public record TlsFiles(
        String trusted,
        KeyedCertificate nodes,
        KeyedCertificate sentinels,
        Optional<KeyedCertificate> client,
        Optional<Authorities> authorities,
        Optional<Instant> trustChangedAt,
        boolean awaitsTrust,
        boolean keepsPreviousCa) {

    private static final String CHANGED_AT = "trust-changed-at";

    /** Files whose trust has never changed. */
    TlsFiles(
            String trusted,
            KeyedCertificate nodes,
            KeyedCertificate sentinels,
            Optional<KeyedCertificate> client,
            Optional<Authorities> authorities) {
        this(trusted, nodes, sentinels, client, authorities, Optional.empty(), false, false);
    }

    TlsFiles withTrust(TrustBundle bundle, Optional<Instant> changedAt, boolean awaits) {
        boolean previous = !awaits
                && (!new TrustBundle(trusted).containsAll(bundle)
                        || authorities.flatMap(Authorities::previous).isPresent());
        return new TlsFiles(bundle.pem(), nodes, sentinels, client, authorities, changedAt, awaits, previous);
    }

    TlsFiles withIssuer(Optional<Authorities> issuer, Optional<KeyedCertificate> ofClients) {
        return new TlsFiles(trusted, nodes, sentinels, ofClients, issuer, trustChangedAt, awaitsTrust, keepsPreviousCa);
    }

    /** Returns whether the operator has the key of the CA that signed the certificate of the nodes. */
    boolean isIssuedByOperator() {
        return authorities.filter(own -> nodes.isSignedBy(own.signing())).isPresent();
    }

    /** Returns a name for the set of trusted CAs; empty until it first changes, so that an operator upgrade changes no pod. */
    public Optional<String> trustId() {
        return trustChangedAt.map(at -> new TrustBundle(trusted).id());
    }

    /** Returns the name of a copy of ca.crt that data pods have exactly when they have the bundle {@code trustId}. */
    public static String bundleFile(String trustId) {
        return "ca-" + trustId + ".crt";
    }

    /** Returns why Redis would reject the certificate of the nodes; empty if it accepts it. */
    public Optional<String> problem(Instant now) {
        return authorities.isPresent() ? Optional.empty() : OpenSslRules.problem(nodes.certificate(), trusted, now);
    }

    /** Reads them from the entries of their Secrets; empty unless there are certificates for both. */
    static Optional<TlsFiles> read(
            Map<String, String> nodes, Map<String, String> sentinels, Map<String, String> authority) {
        return Authorities.text(nodes, "ca.crt").flatMap(trusted -> Authorities.keyed(nodes, "tls")
                .map(certificate -> new TlsFiles(
                        trusted,
                        certificate,
                        Authorities.keyed(sentinels, "tls").orElse(certificate),
                        Authorities.keyed(authority, "client"),
                        Authorities.read(authority),
                        Authorities.text(nodes, CHANGED_AT).flatMap(TlsMove::instant),
                        false,
                        false)));
    }

    /** Entries of the Secret for data pods, in Base64. */
    public Map<String, String> nodeData() {
        Map<String, String> data = data(nodes);
        trustChangedAt.ifPresent(at -> Authorities.put(data, CHANGED_AT, at.toString()));
        trustId().ifPresent(id -> Authorities.put(data, bundleFile(id), trusted));
        return data;
    }

    /** Entries of the Secret for sentinels, in Base64. */
    public Map<String, String> sentinelData() {
        return data(sentinels);
    }

    /** Entries of the Secret with the authority, in Base64; empty when the certificates are given. */
    public Optional<Map<String, String>> authorityData() {
        return authorities.map(signing -> {
            Map<String, String> data = signing.data();
            client.ifPresent(certificate -> {
                Authorities.put(data, "client.crt", certificate.certificate());
                Authorities.put(data, "client.key", certificate.key());
            });
            return data;
        });
    }

    /** Entries of a binding Secret by which clients connect, in plain text. */
    public Map<String, String> clientEntries() {
        Map<String, String> entries = new TreeMap<>(Map.of("ca.crt", trusted));
        client.ifPresent(certificate -> {
            entries.put("tls.crt", certificate.certificate());
            entries.put("tls.key", certificate.key());
        });
        return entries;
    }

    /**
     * A certificate with its key by which the operator shows nodes who it is, in PEM; empty where others have signed them,
     * for nodes ask nobody to show one then.
     */
    public String identity() {
        return authorities.map(own -> nodes.certificate() + nodes.key()).orElse("");
    }

    /**
     * What nodes are to ask of clients now. Nobody is shut out before all pods have had the time to get their
     * certificate, also after a renewal.
     *
     * @param notice how long that takes
     */
    String clientAuthentication(ClientCertificates wanted, Instant now, Duration notice) {
        boolean known = client.filter(certificate -> !certificate
                        .x509()
                        .getNotBefore()
                        .toInstant()
                        .plus(CertificateIssuer.CLOCK_SKEW)
                        .plus(notice)
                        .isAfter(now))
                .isPresent();
        return switch (wanted) {
            case None -> "no";
            case Optional -> "optional";
            case Required -> known ? "yes" : "optional";
        };
    }

    private Map<String, String> data(KeyedCertificate certificate) {
        Map<String, String> data = new TreeMap<>();
        Authorities.put(data, "tls.crt", certificate.certificate());
        Authorities.put(data, "tls.key", certificate.key());
        Authorities.put(data, "ca.crt", trusted);
        return data;
    }

    /** Whether clients that call the nodes by {@code host} can verify them. */
    public boolean isNamed(String host) {
        return GivenCertificate.names(nodes.names(), CertificateNames.canonical(host));
    }

    /** Returns whether a certificate is valid for a host or address. */
    public static boolean names(X509Certificate certificate, String host) {
        return GivenCertificate.names(KeyedCertificate.names(certificate), CertificateNames.canonical(host));
    }

    /** Serial number of the certificate of the data pods. */
    public String nodeSerial() {
        return serial(nodes);
    }

    /** Serial number of that of the sentinels. */
    public String sentinelSerial() {
        return serial(sentinels);
    }

    private static String serial(KeyedCertificate certificate) {
        return certificate.x509().getSerialNumber().toString(16);
    }

    /** When the first certificate ends. */
    public Instant notAfter() {
        return nodes.notAfter().isBefore(sentinels.notAfter()) ? nodes.notAfter() : sentinels.notAfter();
    }

    @Override
    public String toString() {
        return "TlsFiles"; // never the keys
    }
}
