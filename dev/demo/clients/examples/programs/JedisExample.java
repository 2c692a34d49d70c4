// Jedis: java JedisExample.java
// Needs TLS, and the binding Secret at /binding; see docs/clients.md.
import java.io.*;
import java.nio.file.*;
import java.security.KeyStore;
import java.security.cert.*;
import java.util.Set;
import redis.clients.jedis.*;

class JedisExample {
    public static void main(String[] args) throws Exception {
        HostAndPort address = new HostAndPort(binding("host"), Integer.parseInt(binding("port")));
        JedisClientConfig config = DefaultJedisClientConfig.builder()
                .user(binding("username")).password(binding("password"))
                .sslOptions(trust("/binding/ca.crt"))
                .connectionTimeoutMillis(5000).socketTimeoutMillis(5000)
                .build();
        try (UnifiedJedis client = binding("mode").equals("Cluster")
                ? RedisClusterClient.builder().nodes(Set.of(address)).clientConfig(config).build()
                : RedisClient.builder().hostAndPort(address).clientConfig(config).build()) {
            client.set("greeting", "hello from Jedis");
            System.out.println(client.get("greeting"));
        }
    }

    static String binding(String entry) throws IOException {
        return Files.readString(Path.of("/binding", entry));
    }

    /** Converts PEM certificates to the trust store that Jedis needs. */
    static SslOptions trust(String file) throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        try (InputStream pem = new FileInputStream(file)) {
            for (Certificate ca : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
                store.setCertificateEntry("ca-" + store.size(), ca);
            }
        }
        char[] password = "not a secret".toCharArray();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        store.store(bytes, password);
        return SslOptions.builder().truststore(() -> new ByteArrayInputStream(bytes.toByteArray()), password).build();
    }
}
