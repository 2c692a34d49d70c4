package io.redtier.operator.rediscluster.tls;

import io.redtier.runtime.protocol.Sha256;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The CAs that pods and clients trust: the content of ca.crt. Immutable.
 *
 * @param pem the certificates
 */
record TrustBundle(String pem) {

    /** Returns this bundle followed by the CAs that only {@code other} has. */
    TrustBundle with(TrustBundle other) {
        List<X509Certificate> own = Pem.certificates(pem);
        String added = Pem.certificates(other.pem).stream()
                .filter(ca -> !own.contains(ca))
                .map(Pem::write)
                .collect(Collectors.joining());
        return added.isEmpty() ? this : new TrustBundle(pem.stripTrailing() + "\n" + added);
    }

    boolean containsAll(TrustBundle other) {
        return pem.equals(other.pem) || Pem.certificates(pem).containsAll(Pem.certificates(other.pem));
    }

    /** Returns a short name of this set of CAs that does not depend on their order. */
    String id() {
        String sorted = Pem.certificates(pem).stream()
                .map(Pem::write)
                .distinct()
                .sorted()
                .collect(Collectors.joining());
        return Sha256.hex(sorted, 8);
    }

    /** Returns whether one CA has issued both certificates, directly or through intermediate CAs that they present. */
    boolean haveSameIssuer(KeyedCertificate one, KeyedCertificate other) {
        X509Certificate first = one.x509();
        X509Certificate second = other.x509();
        return first.equals(second)
                || Stream.of(pem, one.certificate(), other.certificate())
                        .flatMap(text -> Pem.certificates(text).stream())
                        .filter(ca -> !ca.equals(first) && !ca.equals(second))
                        .anyMatch(ca -> leadsTo(one, ca) && leadsTo(other, ca));
    }

    /** An intermediate CA that is only in ca.crt does not count: pods must get it before they can verify the chain. */
    private static boolean leadsTo(KeyedCertificate presented, X509Certificate ca) {
        return OpenSslRules.chain(Pem.certificates(presented.certificate()), List.of(), Instant.EPOCH).stream()
                .anyMatch(link -> Pem.isSigned(link, ca));
    }
}
