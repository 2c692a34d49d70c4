package io.redtier.runtime.document;

import io.redtier.runtime.document.JwtEntry.Issuer;
import io.redtier.runtime.document.JwtEntry.OnInvalidToken;
import java.net.URI;
import java.net.URISyntaxException;
import java.security.cert.CertificateException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Decodes the token settings of a rate limit. Pure functions, apart from the errors they collect. */
final class JwtDecoder {
    /** Hosts that plain HTTP may reach: a Service of the Kubernetes cluster, or the pod itself. */
    private static final Pattern IN_CLUSTER = Pattern.compile(
            "(?i)localhost|127(\\.[0-9]{1,3}){3}|\\[::1]|[a-z0-9-]+\\.[a-z0-9-]+\\.svc(\\.cluster\\.local)?\\.?");

    private JwtDecoder() {}

    /** Returns the field {@code jwt} of a limit, or null if the limit has none. */
    static JwtEntry of(DocumentNode limit) {
        if (!limit.has("jwt")) {
            return null;
        }
        DocumentNode node = limit.object("jwt");
        Set<String> names = new HashSet<>();
        List<Issuer> issuers = node.objects("issuers", issuer -> issuer(issuer, names));
        if (issuers.isEmpty()) {
            node.error("issuers", "is empty; list at least one issuer");
        }
        return new JwtEntry(
                issuers,
                node.has("header") ? node.text("header", "Authorization") : "Authorization",
                node.constant("onInvalidToken", OnInvalidToken.class, OnInvalidToken.Anonymous));
    }

    private static Issuer issuer(DocumentNode node, Set<String> names) {
        String name = node.text("issuer", "https://login.example.com");
        if (!names.add(name)) {
            node.error("issuer", '"' + name + "\" is listed twice; list each issuer once");
        }
        List<String> audiences = node.texts("audiences");
        if (audiences.isEmpty()) {
            node.error("audiences", "is empty; list the values of the claim aud that identify your API");
        }
        String url = node.optionalText("jwksUrl", null);
        String keys = node.optionalText("jwks", null);
        if ((url == null) == (keys == null)) {
            node.error("jwksUrl", "set exactly one source of keys: a URL or a key set");
        } else if (url != null && !isAllowed(url)) {
            // The URL is not quoted, because it may contain a password.
            node.error(
                    "jwksUrl",
                    "is not allowed; use https://, or http:// with localhost or <service>.<namespace>.svc,"
                            + " without credentials");
        }
        String caBundle = node.optionalText("caBundle", null);
        if (caBundle != null && !hasCertificates(caBundle)) {
            node.error("caBundle", "contains no valid certificate; use PEM, starting with -----BEGIN CERTIFICATE-----");
        }
        return new Issuer(name, audiences, url, caBundle, keys);
    }

    private static boolean isAllowed(String text) {
        try {
            URI url = new URI(text);
            return url.getHost() != null
                    && url.getUserInfo() == null
                    && url.getPort() <= 65_535
                    && ("https".equals(url.getScheme())
                            || "http".equals(url.getScheme())
                                    && IN_CLUSTER.matcher(url.getHost()).matches());
        } catch (URISyntaxException e) {
            return false;
        }
    }

    private static boolean hasCertificates(String pem) {
        try {
            return !PemCertificates.parse(pem).isEmpty();
        } catch (CertificateException e) {
            return false;
        }
    }
}
