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
import java.util.concurrent.TimeUnit;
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

    /** Returns the keys. The message of the exception is for a policy's status, so it never quotes the response. */
    PublicKeys run() throws IOException {
        try {
            return PublicKeys.parse(body());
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

    private String body() throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(url).toURL().openConnection();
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
