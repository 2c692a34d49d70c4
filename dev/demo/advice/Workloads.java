import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.redtier.runtime.Redtier;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * Sends seeded traffic on a fixed schedule, a third of it through the sidecar's local API and the rest through the library.
 * /start, /reseed and /stop control the reads of the caches, and /counts prints "cache reads hits" for each cache. /requests sends
 * the requests of 2,000 users and three floods for 25 s, and prints "requests rejected". /late prints the percentage of the calls
 * since the previous /late that ended more than half a second behind the schedule.
 */
public final class Workloads {
    private static final int TICKS_PER_SECOND = 10;
    private static final int READS_PER_TICK = 5;
    private static final int USERS = 2_000;
    private static final int REQUEST_TICKS = 25 * TICKS_PER_SECOND;
    private static final List<String> CACHES = List.of("zipf", "uniform", "scan", "forgetful");
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Redtier redtier = Redtier.builder().commandTimeout(Duration.ofSeconds(10)).build();
    // On a busy machine, a call takes long although it needs little CPU.
    private final ExecutorService workers = Executors.newFixedThreadPool(100);
    private final Map<String, AtomicLong> counters = new ConcurrentHashMap<>();
    private final Map<String, Integer> origin = new ConcurrentHashMap<>();
    private volatile boolean reading;
    private volatile long tickDue;
    private volatile Random reads = new Random(1);

    public static void main(String[] arguments) throws IOException {
        System.setProperty("http.maxConnections", "100");
        HttpServer server = HttpServer.create(new InetSocketAddress(System.getenv("LISTEN_ADDRESS"), 8080), 16);
        server.createContext("/", new Workloads()::handle);
        server.setExecutor(Executors.newCachedThreadPool());
        server.start();
    }

    private void handle(HttpExchange exchange) throws IOException {
        int status = 200;
        String reply = "ok";
        try {
            switch (exchange.getRequestURI().getPath()) {
                case "/start" -> {
                    reading = true;
                    workers.submit(this::readCaches);
                }
                case "/reseed" -> reads = new Random(1);
                case "/late" -> reply = Long.toString(
                        100 * counter("late").getAndSet(0) / Math.max(1, counter("calls").getAndSet(0)));
                case "/stop" -> reading = false;
                case "/requests" -> reply = sendRequests();
                default -> reply = CACHES.stream()
                        .map(cache -> cache + " " + counter(cache + " reads") + " " + counter(cache + " hits"))
                        .collect(Collectors.joining("\n"));
            }
        } catch (Exception e) {
            e.printStackTrace();
            status = 500;
        }
        byte[] body = (reply + "\n").getBytes(StandardCharsets.UTF_8);
        try (exchange) {
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private Void readCaches() throws InterruptedException {
        double[] zipf = new double[2_000];
        Arrays.setAll(zipf, rank -> 1.0 / (rank + 1));
        Arrays.parallelPrefix(zipf, Double::sum);
        long start = System.nanoTime();
        for (int tick = 0; reading; tick++) {
            awaitTick(start, tick);
            Random random = reads;
            for (int i = 0; i < READS_PER_TICK; i++) {
                int rank = -1 - Arrays.binarySearch(zipf, random.nextDouble() * zipf[zipf.length - 1]);
                use("zipf", rank, random, 0.02, true);
                use("uniform", random.nextInt(400), random, 0.02, true);
                // One pass takes 6 s.
                use("scan", (tick * READS_PER_TICK + i) % (6 * TICKS_PER_SECOND * READS_PER_TICK), random, 0, true);
            }
            use("forgetful", random.nextInt(30), random, 0.1, random.nextBoolean());
        }
        return null;
    }

    /** Reads a key, or changes its value in the origin. */
    private void use(String cache, int id, Random random, double changeShare, boolean invalidates) {
        boolean sidecar = random.nextInt(3) == 0;
        boolean changes = random.nextDouble() < changeShare;
        String key = "item-" + id;
        submit(() -> {
            if (!changes) {
                boolean hit = sidecar
                        ? readThroughSidecar(cache, key)
                        : redtier.cache(cache, String.class).get(key, same -> load(cache, key)).isHit();
                counter(cache + " reads").incrementAndGet();
                counter(cache + " hits").addAndGet(hit ? 1 : 0);
                return null;
            }
            origin.merge(cache + key, 1, Integer::sum);
            if (invalidates && sidecar) {
                call("DELETE", "caches/" + cache + "/keys/" + key, null);
            } else if (invalidates) {
                redtier.cache(cache, String.class).invalidate(key);
            }
            return null;
        });
    }

    private String load(String cache, String key) {
        return "version " + origin.getOrDefault(cache + key, 0) + "x".repeat(100 + Math.floorMod(31 * key.hashCode(), 900));
    }

    private boolean readThroughSidecar(String cache, String key) throws IOException {
        String path = "caches/" + cache + "/keys/" + key;
        JsonNode read = call("GET", path, null);
        if (read.has("lease")) {
            call("PUT", path + "?lease=" + read.get("lease").asText(), JSON.writeValueAsString(load(cache, key)));
        }
        return read.has("value");
    }

    private String sendRequests() throws Exception {
        Random random = new Random(2);
        List<List<String>> ticks = new ArrayList<>();
        for (int tick = 0; tick < REQUEST_TICKS; tick++) {
            ticks.add(new ArrayList<>());
            for (int flood = 2; flood <= 4; flood++) {
                for (int i = 0; i < flood; i++) {
                    ticks.get(tick).add("flood-" + flood);
                }
            }
        }
        for (int user = 0; user < USERS; user++) {
            for (int requests = random.nextInt(10) == 0 ? 4 : 1; requests > 0; requests--) {
                ticks.get(random.nextInt(REQUEST_TICKS)).add("user-" + user);
            }
        }
        List<Future<Boolean>> decisions = new ArrayList<>();
        long start = System.nanoTime();
        for (int tick = 0; tick < REQUEST_TICKS; tick++) {
            awaitTick(start, tick);
            for (String subject : ticks.get(tick)) {
                boolean sidecar = random.nextInt(3) == 0;
                decisions.add(submit(() -> sidecar
                        ? call("POST", "limits/per-user/check", "{\"subject\": \"" + subject + "\"}").get("allowed").asBoolean()
                        : redtier.limiter().check("per-user", subject, 1).allowed()));
            }
        }
        int rejected = 0;
        for (Future<Boolean> allowed : decisions) {
            rejected += allowed.get() ? 0 : 1;
        }
        return decisions.size() + " " + rejected;
    }

    /** The schedule is absolute, so that traffic catches up after a pause. */
    private void awaitTick(long start, int tick) throws InterruptedException {
        tickDue = start + TimeUnit.SECONDS.toNanos(tick) / TICKS_PER_SECOND;
        TimeUnit.NANOSECONDS.sleep(tickDue - System.nanoTime());
    }

    private <T> Future<T> submit(Callable<T> task) {
        long deadline = tickDue + TimeUnit.MILLISECONDS.toNanos(500);
        return workers.submit(() -> {
            try {
                return task.call();
            } catch (Exception e) {
                System.err.println(e);
                throw e;
            } finally {
                counter("calls").incrementAndGet();
                counter("late").addAndGet(System.nanoTime() - deadline > 0 ? 1 : 0);
            }
        });
    }

    private AtomicLong counter(String name) {
        return counters.computeIfAbsent(name, unknown -> new AtomicLong());
    }

    private static JsonNode call(String method, String path, String body) throws IOException {
        URI uri = URI.create(System.getenv("REDTIER_API_URL") + "/v1/" + path);
        HttpURLConnection request = (HttpURLConnection) uri.toURL().openConnection();
        request.setRequestMethod(method);
        request.setRequestProperty("Redtier-Api", "1");
        if (body != null) {
            request.setDoOutput(true);
            request.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
        }
        try (var answer = request.getInputStream()) {
            return JSON.readTree(answer.readAllBytes());
        }
    }
}
