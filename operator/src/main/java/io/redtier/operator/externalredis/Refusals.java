package io.redtier.operator.externalredis;

import io.redtier.crds.conditions.ExternalRedisConditions.ExternalReady;
import io.redtier.operator.externalredis.Servers.Target;
import io.redtier.operator.status.Brief;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.security.cert.CertificateException;
import java.util.Locale;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;

/** Says what is wrong where a server does not let the operator in, and what to write instead. Pure. */
final class Refusals {

    private Refusals() {}

    /** What a server said to a login, or to a command without one. */
    static Obstacle ofLogin(Target target, String words) {
        String field = target.loginField();
        if (words.startsWith("NOAUTH")) {
            return new Obstacle(
                    ExternalReady.PASSWORD_NEEDED,
                    target.address() + " requires a password; set " + field
                            + ": {name: SECRET}, a Secret with the key password");
        }
        if (words.startsWith("WRONGPASS") || words.contains("invalid password")) {
            return new Obstacle(
                    ExternalReady.WRONG_PASSWORD,
                    target.address() + " rejects the credentials of " + field
                            + "; correct the username and password in that Secret");
        }
        if (words.contains("without any password configured") || words.contains("no password is set")) {
            return new Obstacle(
                    ExternalReady.NO_PASSWORD_NEEDED,
                    target.address() + " has no password for the default user; remove " + field);
        }
        return new Obstacle(ExternalReady.REFUSED, target.address() + " denies the operator access: " + words);
    }

    static Obstacle ofUnknownHost(Target target) {
        return new Obstacle(
                ExternalReady.UNREACHABLE,
                target.address() + ": the cluster's DNS cannot resolve this name; use an IP address or a name that"
                        + " pods can resolve");
    }

    static Obstacle ofConnection(Target target, Throwable failure) {
        if (isOfCertificate(failure)) {
            boolean given = target.transport()
                    .tls()
                    .filter(tls -> !tls.authorities().isEmpty())
                    .isPresent();
            return new Obstacle(
                    ExternalReady.CERTIFICATE_REFUSED,
                    target.address() + ": " + Brief.quote(root(failure).getMessage())
                            + (given
                                    ? "; its certificate must name the host of the first endpoint, and be signed by ca.crt"
                                    : "; for a custom CA, set tls: {secretRef: {name: SECRET}} with its ca.crt"));
        }
        if (causes(failure).anyMatch(SSLException.class::isInstance)) {
            return new Obstacle(
                    ExternalReady.TLS_FAILED,
                    target.address() + " aborted the TLS handshake: "
                            + Brief.quote(root(failure).getMessage())
                            + "; if it requires a client certificate (mTLS), add tls.crt and tls.key to the"
                            + " Secret of spec.tls.secretRef");
        }
        if (causes(failure).anyMatch(ConnectException.class::isInstance)) {
            return new Obstacle(
                    ExternalReady.UNREACHABLE,
                    target.address()
                            + " refuses connections: no server is listening there; correct the host and port, or start"
                            + " the server");
        }
        if (isTimeoutOfConnecting(failure)) {
            return new Obstacle(
                    ExternalReady.UNREACHABLE,
                    target.address()
                            + " does not respond; correct the address, or allow the operator's pods through its"
                            + " firewall or security group");
        }
        return new Obstacle(
                ExternalReady.UNREACHABLE,
                target.address() + " does not respond like a Redis server: "
                        + Brief.quote(root(failure).getMessage()));
    }

    static boolean isTimeoutOfConnecting(Throwable failure) {
        return causes(failure)
                .anyMatch(cause -> cause instanceof SocketTimeoutException
                        && String.valueOf(cause.getMessage())
                                .toLowerCase(Locale.ROOT)
                                .contains("connect"));
    }

    /** Whether a server has said something that belongs to TLS, if only that it wants another certificate. */
    static boolean isOfTls(Throwable failure) {
        return causes(failure)
                .anyMatch(cause -> cause instanceof CertificateException
                        || cause instanceof SSLHandshakeException
                        || cause instanceof SSLException
                                && String.valueOf(cause.getMessage()).contains("fatal alert"));
    }

    static boolean isOfCertificate(Throwable failure) {
        return causes(failure).anyMatch(CertificateException.class::isInstance);
    }

    private static Throwable root(Throwable failure) {
        return causes(failure).reduce((first, second) -> second).orElse(failure);
    }

    /** Jedis notes earlier attempts as suppressed. */
    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, cause -> cause != null, Throwable::getCause)
                .flatMap(cause -> Stream.concat(Stream.of(cause), Stream.of(cause.getSuppressed())));
    }
}
