import io.lettuce.core.*;
import io.lettuce.core.cluster.*;
import io.lettuce.core.cluster.api.sync.RedisClusterCommands;
import java.io.File;
import java.nio.file.*;
import java.time.Duration;

/** Lettuce: {@code java WithLettuce.java service|sentinels|cluster}. */
class WithLettuce {
    /** An entry of the Secret {@code <cluster>-binding}, which the pod has there. */
    static String binding(String entry) throws Exception {
        return Files.readString(Path.of("/binding", entry));
    }

    public static void main(String[] args) throws Exception {
        RedisClusterCommands<String, String> commands = connect(args[0]);
        commands.set("greeting", "hello from Lettuce");
        System.out.println(commands.get("greeting"));
        System.exit(0); // its threads run on until the client is shut down
    }

    static RedisClusterCommands<String, String> connect(String way) throws Exception {
        RedisURI uri = RedisURI.create(binding("uri"));
        uri.setTimeout(Duration.ofSeconds(5));
        SslOptions tls = SslOptions.builder().trustManager(new File("/binding/ca.crt")).build();
        if (way.equals("cluster")) {
            ClusterTopologyRefreshOptions refresh = ClusterTopologyRefreshOptions.builder()
                    .enablePeriodicRefresh(Duration.ofSeconds(5)).dynamicRefreshSources(false).build();
            RedisClusterClient client = RedisClusterClient.create(uri);
            client.setOptions(ClusterClientOptions.builder().sslOptions(tls).topologyRefreshOptions(refresh).build());
            return client.connect().sync();
        }
        if (way.equals("sentinels")) {
            RedisURI sentinel = RedisURI.builder(uri)
                    .withHost(binding("sentinel-host")).withPort(Integer.parseInt(binding("sentinel-port"))).build();
            uri = RedisURI.builder()
                    .withSentinel(sentinel).withSentinelMasterId(binding("primary-name"))
                    .withSsl(true).withAuthentication(uri).withTimeout(uri.getTimeout()).build();
        }
        RedisClient client = RedisClient.create(uri);
        client.setOptions(ClientOptions.builder().sslOptions(tls).build());
        return client.connect().sync();
    }
}
