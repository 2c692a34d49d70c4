package io.redtier.operator.rediscluster.tls;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Issues certificates: authorities, and by them certificates of nodes. Stateless. */
final class CertificateIssuer {

    static final Duration AUTHORITY_LIFE = Duration.ofDays(3650);
    static final Duration NODE_LIFE = Duration.ofDays(90);

    /** Clocks of clients may be behind. */
    static final Duration CLOCK_SKEW = Duration.ofMinutes(5);

    private static final SecureRandom RANDOM = new SecureRandom();

    private CertificateIssuer() {}

    /**
     * A new authority.
     *
     * @param name tells it from others
     */
    static KeyedCertificate authority(String name, Instant now) {
        KeyPair keys = keys();
        X500Principal subject = new X500Principal("CN=" + name);
        X509v3CertificateBuilder builder = builder(subject, subject, keys, now, AUTHORITY_LIFE);
        try {
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            return sign(builder, keys, keys.getPrivate());
        } catch (CertIOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * A certificate for servers, which are also clients of each other.
     *
     * @param names hosts and addresses; none for clients alone, whom nobody is to take for a server
     */
    static KeyedCertificate node(KeyedCertificate authority, String name, Collection<String> names, Instant now) {
        return node(authority, name, names, keys(), now);
    }

    /** The same for given keys. */
    static KeyedCertificate node(
            KeyedCertificate authority, String name, Collection<String> names, KeyPair keys, Instant now) {
        X509Certificate issuer = authority.x509();
        X509v3CertificateBuilder builder =
                builder(issuer.getSubjectX500Principal(), new X500Principal("CN=" + name), keys, now, NODE_LIFE);
        try {
            builder.addExtension(
                    Extension.authorityKeyIdentifier,
                    false,
                    new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(issuer.getPublicKey()));
            if (!names.isEmpty()) {
                builder.addExtension(
                        Extension.subjectAlternativeName,
                        false,
                        new GeneralNames(names.stream()
                                .map(each -> new GeneralName(
                                        isAddress(each) ? GeneralName.iPAddress : GeneralName.dNSName, each))
                                .toArray(GeneralName[]::new)));
            }
            KeyPurposeId[] both = {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
            KeyPurposeId[] client = {KeyPurposeId.id_kp_clientAuth};
            builder.addExtension(
                    Extension.extendedKeyUsage, false, new ExtendedKeyUsage(names.isEmpty() ? client : both));
            return sign(builder, keys, authority.privateKey());
        } catch (CertIOException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot generate a certificate", e);
        }
    }

    static boolean isAddress(String name) {
        return name.contains(":") || name.matches("[0-9.]+");
    }

    private static X509v3CertificateBuilder builder(
            X500Principal issuer, X500Principal subject, KeyPair keys, Instant now, Duration life) {
        X509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                issuer,
                new BigInteger(127, RANDOM).add(BigInteger.ONE),
                Date.from(now.minus(CLOCK_SKEW)),
                Date.from(now.plus(life)),
                subject,
                keys.getPublic());
        try {
            return builder.addExtension(
                    Extension.subjectKeyIdentifier,
                    false,
                    new JcaX509ExtensionUtils().createSubjectKeyIdentifier(keys.getPublic()));
        } catch (CertIOException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot generate a certificate", e);
        }
    }

    private static KeyedCertificate sign(X509v3CertificateBuilder builder, KeyPair keys, PrivateKey signer) {
        try {
            X509Certificate certificate = new JcaX509CertificateConverter()
                    .getCertificate(builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(signer)));
            return new KeyedCertificate(
                    Pem.write(certificate), Pem.write(new JcaPKCS8Generator(keys.getPrivate(), null)));
        } catch (OperatorCreationException | GeneralSecurityException | IOException e) {
            throw new IllegalStateException("a certificate could not be signed", e);
        }
    }

    private static KeyPair keys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"), RANDOM);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has this curve", e);
        }
    }
}
