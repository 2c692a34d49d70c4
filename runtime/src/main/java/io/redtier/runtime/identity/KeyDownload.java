package io.redtier.runtime.identity;

import io.redtier.runtime.tls.PemContext;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLException;

/**
 * Downloads a key set. Redirects are not followed, so a URL that passed validation cannot lead to plain HTTP.
 *
 * @param caBundle PEM certificates of the trusted CAs; null for those of the JVM
 */
record KeyDownload(String url, String caBundle) {
    static final int MAX_BYTES = 256 * 1024;
    private static final int TIMEOUT_MILLIS = 5000;
    private static final Pattern TUNNEL_REJECTED =
            Pattern.compile("Unable to tunnel through proxy(?:.*?HTTP/\\S+ (\\d{3}))?");
    private static final String PROXY_CREDENTIALS = "the proxy requires valid credentials; put them into HTTPS_PROXY,"
            + " and start a Java app with -Djdk.http.auth.tunneling.disabledSchemes=";

    /** Returns the keys. The message of the exception is for a policy's status, so it never quotes the response. */
    PublicKeys run() throws IOException {
        // The JVM's proxy settings take precedence.
        return run(System.getProperty("https.proxyHost") == null ? System.getenv() : Map.of());
    }

    /** @param environment selects the proxy */
    PublicKeys run(Map<String, String> environment) throws IOException {
        URI uri = URI.create(url);
        Optional<EgressProxy> proxy = EgressProxy.select(uri, environment);
        if (proxy.isEmpty()) {
            return load((HttpURLConnection) uri.toURL().openConnection());
        }
        try {
            return load(proxy.get().open(uri));
        } catch (IOException e) {
            throw new IOException("through the proxy " + proxy.get() + " (HTTPS_PROXY): " + withoutResponse(e), e);
        }
    }

    /** Java quotes the status line of a proxy that rejects the tunnel. */
    private static String withoutResponse(IOException failure) {
        Matcher rejected = TUNNEL_REJECTED.matcher(String.valueOf(failure.getMessage()));
        if (!rejected.lookingAt()) {
            return failure.getMessage();
        }
        return "407".equals(rejected.group(1))
                ? PROXY_CREDENTIALS
                : "the proxy rejects the connection"
                        + (rejected.group(1) == null ? "" : " with status " + rejected.group(1))
                        + "; allow the host at the proxy, or add it to NO_PROXY";
    }

    private PublicKeys load(HttpURLConnection connection) throws IOException {
        try {
            return PublicKeys.parse(body(connection));
        } catch (IllegalArgumentException e) {
            throw new IOException("the response is not a JSON Web Key Set", e);
        } catch (UnknownHostException e) {
            throw new IOException("the host name cannot be resolved", e);
        } catch (SocketTimeoutException e) {
            throw new IOException("no complete response within " + TIMEOUT_MILLIS / 1000 + " s", e);
        } catch (SSLException e) {
            throw new IOException("the TLS handshake failed; for a private CA, set caBundle", e);
        }
    }

    private String body(HttpURLConnection connection) throws IOException {
        try {
            if (caBundle != null && connection instanceof HttpsURLConnection https) {
                https.setSSLSocketFactory(PemContext.of(caBundle, "").getSocketFactory());
            }
            connection.setConnectTimeout(TIMEOUT_MILLIS);
            connection.setReadTimeout(TIMEOUT_MILLIS);
            connection.setInstanceFollowRedirects(false);
            connection.setUseCaches(false);
            connection.setRequestProperty("Accept", "application/jwk-set+json, application/json");
            connection.setRequestProperty("User-Agent", "redtier");
            int status = connection.getResponseCode();
            if (status == HttpURLConnection.HTTP_PROXY_AUTH) {
                throw new IOException(PROXY_CREDENTIALS);
            }
            if (status != HttpURLConnection.HTTP_OK) {
                throw new IOException("the response has status " + status);
            }
            return read(connection.getInputStream());
        } finally {
            connection.disconnect();
        }
    }

    private static String read(InputStream in) throws IOException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MILLIS);
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        byte[] buffer = new byte[8192];
        for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
            body.write(buffer, 0, count);
            if (body.size() > MAX_BYTES) {
                throw new IOException("the response is larger than " + MAX_BYTES / 1024 + " KiB");
            }
            if (System.nanoTime() - deadline > 0) {
                throw new SocketTimeoutException();
            }
        }
        return body.toString(StandardCharsets.UTF_8);
    }
}
