import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.redtier.runtime.LoadRejectedException;
import io.redtier.runtime.Redtier;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Serves /CACHE/KEY from PostgreSQL through one of three caches: "library" with the Java library, "pages" with the sidecar's
 * response cache, and "api" with the local API. Each has its own connection pool. The header X-Query-Millis sets how long a query
 * takes.
 */
public final class Catalog {
    private static final int POOL_SIZE = 20;
    private static final int POOL_TIMEOUT_SECONDS = 3;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Redtier redtier = Redtier.builder().build();
    private final Map<String, BlockingQueue<Connection>> pools = new HashMap<>();

    private record Reply(int status, String body) {}

    public static void main(String[] arguments) throws Exception {
        System.setProperty("http.maxConnections", "1000");
        System.setProperty("sun.net.httpserver.nodelay", "true");
        System.setProperty("sun.net.httpserver.maxIdleConnections", "5000");
        Catalog catalog = new Catalog();
        for (String cache : List.of("library", "pages", "api")) {
            catalog.pools.put(cache, connect(System.getenv("POD_NAME") + " " + cache));
        }
        HttpServer server = HttpServer.create(new InetSocketAddress(System.getenv("LISTEN_ADDRESS"), 8080), 4096);
        server.createContext("/", catalog::handle);
        server.setExecutor(Executors.newCachedThreadPool());
        server.start();
    }

    private static BlockingQueue<Connection> connect(String name) throws SQLException {
        Properties settings = new Properties();
        settings.put("user", System.getenv("PGUSER"));
        settings.put("password", System.getenv("PGPASSWORD"));
        settings.put("ApplicationName", name);
        BlockingQueue<Connection> pool = new ArrayBlockingQueue<>(POOL_SIZE);
        while (pool.remainingCapacity() > 0) {
            pool.add(DriverManager.getConnection("jdbc:postgresql://" + System.getenv("PGHOST") + "/shop", settings));
        }
        return pool;
    }

    private void handle(HttpExchange exchange) throws IOException {
        Reply reply;
        try {
            String[] path = exchange.getRequestURI().getPath().split("/", -1);
            reply = exchange.getRequestMethod().equals("DELETE")
                    ? call("POST", "caches/" + path[1] + "/purge", "")
                    : read(path[1], path[2], Integer.parseInt(exchange.getRequestHeaders().getFirst("X-Query-Millis")));
        } catch (LoadRejectedException e) {
            reply = new Reply(503, e.getMessage());
        } catch (Exception e) {
            reply = new Reply(500, String.valueOf(e.getMessage()));
        }
        if (reply.status() == 503) {
            exchange.getResponseHeaders().set("Retry-After", "1");
        }
        byte[] body = reply.body().getBytes(StandardCharsets.UTF_8);
        try (exchange) {
            exchange.sendResponseHeaders(reply.status(), body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private Reply read(String cache, String key, int millis) throws Exception {
        return switch (cache) {
            case "library" -> new Reply(200, redtier.cache(cache, String.class).get(key, id -> query(cache, id, millis)).value());
            case "api" -> readThroughApi(key, millis);
            default -> new Reply(200, query(cache, key, millis));
        };
    }

    private Reply readThroughApi(String key, int millis) throws Exception {
        String path = "caches/api/keys/" + key;
        Reply reply = call("GET", path, null);
        if (reply.status() != 200) {
            return reply;
        }
        JsonNode read = JSON.readTree(reply.body());
        if (read.has("value")) {
            return new Reply(200, read.get("value").asText());
        }
        String lease = read.get("lease").asText();
        try {
            String value = query("api", key, millis);
            call("PUT", path + "?lease=" + lease, JSON.writeValueAsString(value));
            return new Reply(200, value);
        } catch (SQLException e) {
            call("DELETE", path + "/leases/" + lease + "?failed=true", null);
            throw e;
        }
    }

    private static Reply call(String method, String path, String body) throws IOException {
        URI uri = URI.create(System.getenv("REDTIER_API_URL") + "/v1/" + path);
        HttpURLConnection request = (HttpURLConnection) uri.toURL().openConnection();
        request.setRequestMethod(method);
        request.setRequestProperty("Redtier-Api", "1");
        if (body != null) {
            request.setDoOutput(true);
            request.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
        }
        int status = request.getResponseCode();
        try (var answer = status < 400 ? request.getInputStream() : request.getErrorStream()) {
            return new Reply(status, new String(answer.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    private String query(String cache, String key, int millis) throws SQLException, InterruptedException {
        Connection connection = pools.get(cache).poll(POOL_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        if (connection == null) {
            throw new SQLException("the connection pool is exhausted");
        }
        try (PreparedStatement statement = connection.prepareStatement("SELECT 'product ' || ?, pg_sleep(? / 1000.0)")) {
            statement.setString(1, key);
            statement.setInt(2, millis);
            try (ResultSet rows = statement.executeQuery()) {
                rows.next();
                return rows.getString(1);
            }
        } finally {
            pools.get(cache).add(connection);
        }
    }
}
