import java.io.*;
import java.nio.file.*;
import java.security.KeyStore;
import java.security.cert.*;
import java.util.Set;
import redis.clients.jedis.*;

/** Jedis: {@code java WithJedis.java service|sentinels|cluster}. */
class WithJedis {
    static final char[] PASSWORD = "of the trust store, which has no secrets".toCharArray();

    /** An entry of the Secret {@code <cluster>-binding}, which the pod has there. */
    static String binding(String entry) throws Exception {
        return Files.readString(Path.of("/binding", entry));
    }

    public static void main(String[] args) throws Exception {
        try (UnifiedJedis client = connect(args[0])) {
            client.set("greeting", "hello from Jedis");
            System.out.println(client.get("greeting"));
        }
    }

    static UnifiedJedis connect(String way) throws Exception {
        HostAndPort address = HostAndPort.from(binding("host") + ":" + binding("port"));
        JedisClientConfig config = DefaultJedisClientConfig.builder()
                .user(binding("username")).password(binding("password"))
                .sslOptions(SslOptions.builder().truststore(trusted("/binding/ca.crt"), PASSWORD).build())
                .build();

        return switch (way) {
            case "service" -> RedisClient.builder().hostAndPort(address).clientConfig(config).build();
            case "sentinels" -> RedisSentinelClient.builder()
                    .sentinels(Set.of(HostAndPort.from(binding("sentinel-host") + ":" + binding("sentinel-port"))))
                    .masterName(binding("primary-name"))
                    .sentinelClientConfig(config).clientConfig(config).build();
            default -> RedisClusterClient.builder().nodes(Set.of(address)).clientConfig(config).build();
        };
    }

    /** A trust store with certificates in PEM, which Java can't read as one. */
    static SslOptions.Resource trusted(String file) throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        try (InputStream certificates = Files.newInputStream(Path.of(file))) {
            for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(certificates)) {
                store.setCertificateEntry("authority-" + store.size(), each);
            }
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        store.store(bytes, PASSWORD);
        return () -> new ByteArrayInputStream(bytes.toByteArray());
    }
}
