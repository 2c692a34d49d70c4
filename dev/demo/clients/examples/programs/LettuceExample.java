// Lettuce: java LettuceExample.java
// Needs TLS, and the binding Secret at /binding; see docs/clients.md.
import io.lettuce.core.*;
import io.lettuce.core.api.sync.RedisStringCommands;
import io.lettuce.core.cluster.*;
import java.io.File;
import java.nio.file.*;
import java.time.Duration;

class LettuceExample {
    public static void main(String[] args) throws Exception {
        RedisURI uri = RedisURI.create(Files.readString(Path.of("/binding/uri")));
        uri.setTimeout(Duration.ofSeconds(5));
        SocketOptions socket = SocketOptions.builder().connectTimeout(Duration.ofSeconds(5)).build();
        SslOptions tls = SslOptions.builder().trustManager(new File("/binding/ca.crt")).build();
        ClientOptions options = ClientOptions.builder().socketOptions(socket).sslOptions(tls).build();

        if (Files.readString(Path.of("/binding/mode")).equals("Cluster")) {
            ClusterTopologyRefreshOptions refresh = ClusterTopologyRefreshOptions.builder()
                    .enablePeriodicRefresh(Duration.ofSeconds(5)).dynamicRefreshSources(false).build();
            try (RedisClusterClient client = RedisClusterClient.create(uri)) {
                client.setOptions(ClusterClientOptions.builder(options).topologyRefreshOptions(refresh).build());
                greet(client.connect().sync());
            }
        } else {
            try (RedisClient client = RedisClient.create(uri)) {
                client.setOptions(options);
                greet(client.connect().sync());
            }
        }
    }

    static void greet(RedisStringCommands<String, String> commands) {
        commands.set("greeting", "hello from Lettuce");
        System.out.println(commands.get("greeting"));
    }
}
