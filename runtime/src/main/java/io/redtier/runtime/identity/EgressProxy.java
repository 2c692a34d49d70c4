package io.redtier.runtime.identity;

import io.redtier.runtime.document.Network;
import io.redtier.runtime.protocol.PercentEncoding;
import java.io.IOException;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The HTTP proxy that the environment variables {@code HTTPS_PROXY} and {@code NO_PROXY} select for a URL. Immutable.
 *
 * @param credentials {@code user:password}, percent-encoded; null if the proxy needs none
 */
record EgressProxy(String host, int port, String credentials) {
    private static final Pattern PROXY_URL = Pattern.compile(
            "(?i)(?:http://)?(?:((?:[^/%]|%\\p{XDigit}{2})*)@)?([\\w.-]+|\\[[\\p{XDigit}:.]+])(?::(\\d{1,5}))?/?");
    private static final Pattern WITH_PORT = Pattern.compile("([^:]+|\\[.+]):(\\d+)");
    private static final int MAX_PORT = 65_535;

    /** The pod itself and the Services of the cluster, which an egress proxy cannot reach. */
    private static final List<String> ALWAYS_DIRECT =
            List.of("localhost", "127.0.0.1", "::1", "svc", "svc.cluster.local");

    /**
     * Returns the proxy for a URL, or empty for a direct connection.
     *
     * @throws IOException if {@code HTTPS_PROXY} is invalid; the message does not quote it, because of the password
     */
    static Optional<EgressProxy> select(URI url, Map<String, String> environment) throws IOException {
        String proxy = variable(environment, "HTTPS_PROXY");
        if (proxy.isEmpty()
                || !"https".equalsIgnoreCase(url.getScheme())
                || isDirect(url, variable(environment, "NO_PROXY"))) {
            return Optional.empty();
        }
        Matcher parts = PROXY_URL.matcher(proxy);
        int port = !parts.matches() ? 0 : parts.group(3) == null ? 80 : Integer.parseInt(parts.group(3));
        if (port == 0 || port > MAX_PORT) {
            throw new IOException("HTTPS_PROXY is not valid; use http://[user:password@]host:port");
        }
        return Optional.of(new EgressProxy(parts.group(2), port, parts.group(1)));
    }

    private static String variable(Map<String, String> environment, String name) {
        String value = environment.getOrDefault(name, "").strip();
        return value.isEmpty()
                ? environment.getOrDefault(name.toLowerCase(Locale.ROOT), "").strip()
                : value;
    }

    private static boolean isDirect(URI url, String noProxy) {
        String host = bare(String.valueOf(url.getHost()));
        String port = Integer.toString(url.getPort() < 0 ? 443 : url.getPort());
        for (String entry : noProxy.split("[,\\s]+", -1)) {
            Matcher parts = WITH_PORT.matcher(entry);
            if (parts.matches() ? parts.group(2).equals(port) && covers(parts.group(1), host) : covers(entry, host)) {
                return true;
            }
        }
        return ALWAYS_DIRECT.stream().anyMatch(entry -> covers(entry, host));
    }

    /** Returns whether an entry of {@code NO_PROXY}, without its port, applies to a host. Names are not resolved. */
    private static boolean covers(String entry, String host) {
        if (entry.equals("*")) {
            return true;
        }
        String name = bare(entry).replaceFirst("^\\*?\\.", "");
        return Network.address(host)
                .map(address -> {
                    try {
                        return Network.parse(name).contains(address);
                    } catch (IllegalArgumentException e) {
                        return false;
                    }
                })
                .orElseGet(() -> host.equals(name) || host.endsWith("." + name));
    }

    /** Removes the brackets of an IPv6 address and the final dot of a name. */
    private static String bare(String host) {
        return host.toLowerCase(Locale.ROOT).replaceAll("^\\[|]$|\\.$", "");
    }

    /** Returns a connection that tunnels through this proxy. TLS remains between this process and the URL's server. */
    HttpURLConnection open(URI url) throws IOException {
        HttpURLConnection connection = (HttpURLConnection)
                url.toURL().openConnection(new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(host, port)));
        if (credentials != null) {
            connection.setAuthenticator(new ProxyAuthenticator(credentials.split(":", 2)));
        }
        return connection;
    }

    /** Leaves out the credentials. */
    @Override
    public String toString() {
        return host + ":" + port;
    }

    /** Gives the credentials to the proxy only, and only once, so that a wrong password is not repeated. */
    private static final class ProxyAuthenticator extends Authenticator {
        private PasswordAuthentication remaining;

        ProxyAuthenticator(String[] parts) {
            remaining = new PasswordAuthentication(
                    PercentEncoding.decode(parts[0]),
                    (parts.length > 1 ? PercentEncoding.decode(parts[1]) : "").toCharArray());
        }

        @Override
        protected PasswordAuthentication getPasswordAuthentication() {
            if (getRequestorType() != RequestorType.PROXY) {
                return null;
            }
            PasswordAuthentication answer = remaining;
            remaining = null;
            return answer;
        }
    }
}
