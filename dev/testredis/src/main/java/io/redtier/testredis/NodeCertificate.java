package io.redtier.testredis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/**
 * A self-signed certificate for 127.0.0.1, which Redis nodes and their clients both present and trust.
 *
 * @param certificate in PEM
 * @param key         in PEM
 * @param sockets     for clients
 */
public record NodeCertificate(String certificate, String key, SSLSocketFactory sockets) {
    private static final String PASSWORD = "password";
    private static NodeCertificate shared;

    /** Returns the certificate of this JVM. */
    public static synchronized NodeCertificate get() {
        if (shared == null) {
            try {
                shared = of(generate());
            } catch (IOException | GeneralSecurityException e) {
                throw new IllegalStateException("cannot create a certificate with keytool", e);
            }
        }
        return shared;
    }

    private static KeyStore generate() throws IOException, GeneralSecurityException {
        Path directory = Files.createTempDirectory("redtier-certificate");
        Path file = directory.resolve("node.p12");
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/keytool"));
        command.addAll(List.of("-J-XX:TieredStopAtLevel=1", "-genkeypair", "-alias", "node", "-keyalg", "EC"));
        command.addAll(List.of("-dname", "CN=node", "-ext", "san=ip:127.0.0.1"));
        command.addAll(List.of("-keystore", file.toString(), "-storepass", PASSWORD));
        try {
            new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .onExit()
                    .join();
            return KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        } finally {
            Files.deleteIfExists(file);
            Files.delete(directory);
        }
    }

    private static NodeCertificate of(KeyStore store) throws GeneralSecurityException {
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, PASSWORD.toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return new NodeCertificate(
                pem("CERTIFICATE", store.getCertificate("node").getEncoded()),
                pem("PRIVATE KEY", store.getKey("node", PASSWORD.toCharArray()).getEncoded()),
                context.getSocketFactory());
    }

    private static String pem(String type, byte[] content) {
        String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
        return "-----BEGIN " + type + "-----\n" + text + "\n-----END " + type + "-----\n";
    }

    /** Writes {@code ca.crt}, {@code tls.crt} and {@code tls.key}, as a binding Secret has them. */
    public void writeTo(Path directory) {
        try {
            Files.writeString(directory.resolve("ca.crt"), certificate);
            Files.writeString(directory.resolve("tls.crt"), certificate);
            Files.writeString(directory.resolve("tls.key"), key);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
