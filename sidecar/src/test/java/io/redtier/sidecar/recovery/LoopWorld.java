package io.redtier.sidecar.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.sidecar.Origin;
import io.redtier.sidecar.Sidecar;
import io.redtier.sidecar.Sidecars;
import io.redtier.testredis.RestartableRedis;
import io.redtier.testredis.Waits;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.core.ThrowingRunnable;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** A sidecar with one event loop. The slow logs of its Redis nodes tell which connection has made each call. */
final class LoopWorld implements AutoCloseable {
    static final String LOOP = "redtier-event-loop";
    static final String WORKER = "redtier";
    static final int QUOTA = 100;

    private static final Pattern REMAINING = Pattern.compile("\"quota\";r=(\\d+)");

    /** A request that follows a miss waits for its store. With a shorter maxWait, a slow machine would load twice. */
    private static final String DOCUMENT = """
            {"schemaVersion": 1, "generation": 1,
             "workload": {"namespace": "shop", "kind": "Deployment", "name": "catalog"},
             "clusters": {"shop/shop": CLUSTER},
             "caches": {
               "pages": {CACHE, "http": {"paths": ["/limited/pages/**"]}},
               "near": {CACHE, "http": {"paths": ["/limited/near/**"]}, "nearCache": {"ttl": "1h"}},
               "tagged": {CACHE, "http": {"paths": ["/limited/tagged/**"]}, "tags": {"enabled": true}},
               "packed": {CACHE, "http": {"paths": ["/limited/packed/**"]},
                          "storage": {"maxValueSize": "1Mi", "compressAbove": "64Ki"}}},
             "limits": {
               "quota": {LIMIT, "keyPrefix": "rl:quota:", "key": [{"from": "Query", "name": "user"}],
                         "when": {"paths": ["/limited/**"]}},
               "team": {LIMIT, "keyPrefix": "rl:team:", "key": [{"from": "Query", "name": "team"}],
                        "when": {"paths": ["/limited/team"]}}}}
            """.replace("CACHE", """
                    "cluster": "shop/shop", "policy": "shop/catalog", "keyPrefix": "catalog:", "ttl": "1h",
                    "stampedeProtection": {"lease": "5m", "maxWait": "5m"}
                    """).replace("LIMIT", """
                    "cluster": "shop/shop", "policy": "shop/limits", "onRedisFailure": "Deny",
                    "algorithm": "TokenBucket", "rate": {"limit": 100, "window": "24h"}
                    """);

    final Deployment redis;
    final Origin app = new Origin();
    private final Sidecar sidecar;

    /** @param remaining of the limit {@code quota}, or -1 */
    record Response(int status, int remaining, boolean hit, String body) {}

    /** @param redis has started, and is closed with this world */
    LoopWorld(Deployment redis, ClusterEntry entry, Duration commandTimeout) throws IOException {
        this.redis = redis;
        redis.dataNodes.forEach(
                node -> node.run("CONFIG", "SET", "slowlog-log-slower-than", "0", "slowlog-max-len", "10000"));
        List.of("/free", "/limited/app", "/limited/team").forEach(app::answer);
        String document = DOCUMENT.replace("CLUSTER", new ObjectMapper().writeValueAsString(entry));
        this.sidecar = Sidecars.start(
                app,
                Redtier.builder()
                        .bindingDirectory(redis.directory)
                        .commandTimeout(commandTimeout)
                        .document(PolicyDocuments.read(document.getBytes(UTF_8))),
                1);
    }

    Response get(String target) {
        return send("GET", target);
    }

    Response send(String method, String target) {
        try {
            HttpURLConnection request = (HttpURLConnection) URI.create("http://127.0.0.1:" + sidecar.port() + target)
                    .toURL()
                    .openConnection(Proxy.NO_PROXY);
            request.setRequestMethod(method);
            request.setReadTimeout(60_000);
            int status = request.getResponseCode();
            Matcher remaining = REMAINING.matcher(String.valueOf(request.getHeaderField("RateLimit")));
            try (InputStream body = status < 400 ? request.getInputStream() : request.getErrorStream()) {
                return new Response(
                        status,
                        remaining.find() ? Integer.parseInt(remaining.group(1)) : -1,
                        String.valueOf(request.getHeaderField("Cache-Status")).startsWith("redtier; hit"),
                        new String(body.readAllBytes(), UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends a request of a user to the app. */
    Response count(String user) {
        return get("/limited/app?user=" + user);
    }

    /** Sends requests of a user until the event loop decides one, and returns what remains of the user's quota. */
    int awaitLoop(String user) {
        int[] remaining = {0};
        eventually(() -> {
            forgetCalls();
            Response response = count(user);
            assertThat(response.status()).isEqualTo(200);
            assertThat(callers("EVAL", "rl:quota:")).containsExactly(LOOP);
            remaining[0] = response.remaining();
        });
        return remaining[0];
    }

    /** Sends requests until one is decided and answered from the cache without a worker's call to Redis. */
    Response awaitHitOnLoop(String target) {
        Response[] last = {null};
        eventually(() -> {
            forgetCalls();
            last[0] = get(target);
            assertThat(last[0].hit()).isTrue();
            assertThat(callers("EVAL", "rl:quota:")).containsExactly(LOOP);
            assertThat(callers("GET", "catalog:")).containsOnly(LOOP);
        });
        return last[0];
    }

    void forgetCalls() {
        redis.dataNodes.forEach(node -> node.run("SLOWLOG", "RESET"));
    }

    /** Returns the connection name of each call whose command starts with {@code command}, and has this text. */
    List<String> callers(String command, String text) {
        return redis.dataNodes.stream()
                .flatMap(node -> ((List<?>) node.reply("SLOWLOG", "GET", "-1")).stream())
                .map(entry -> (List<?>) entry)
                .filter(entry -> entry.get(3).toString().startsWith("[" + command)
                        && entry.get(3).toString().contains(text))
                .map(entry -> entry.get(5).toString())
                .filter(name -> name.startsWith(WORKER))
                .toList();
    }

    /** Returns the client IDs of the event loop's connections, sorted because Redis rotates its list of clients. */
    static List<String> loopConnections(RestartableRedis node) {
        return node.run("CLIENT", "LIST")
                .lines()
                .filter(client -> client.contains(" name=" + LOOP + " "))
                .map(client -> client.substring("id=".length(), client.indexOf(' ')))
                .sorted()
                .toList();
    }

    /** Polls so slowly that the requests of an assertion do not use up a quota. */
    static void eventually(ThrowingRunnable assertion) {
        Waits.eventually()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(250))
                // Sentinels close the connections of a node whose role they change.
                .ignoreExceptionsInstanceOf(JedisConnectionException.class)
                .untilAsserted(assertion);
    }

    @Override
    public void close() {
        sidecar.close();
        app.close();
        redis.close();
    }
}
