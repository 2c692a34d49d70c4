import com.sun.net.httpserver.HttpServer;
import io.redtier.runtime.Cache;
import io.redtier.runtime.Decision;
import io.redtier.runtime.LockHandle;
import io.redtier.runtime.NewJob;
import io.redtier.runtime.Queue;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.Redtier;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * The app of the scenario migrate. It holds a lock and runs a long job from start to finish. Meanwhile it adds and runs short
 * jobs, records write-behind changes, counts requests and takes fencing tokens. Every HTTP request returns its counters, and
 * a request to /finish ends the work.
 */
public class Worker {
    private static final int MOST_PENDING_JOBS = 20;
    private static final String LONG_JOB = "report";

    private final Redtier redtier =
            Redtier.builder().commandTimeout(Duration.ofSeconds(2)).build();
    private final Cache<String> products = redtier.cache("products", String.class);
    private final Cache<Integer> views = redtier.cache("views", Integer.class);
    private final Queue<String> jobs = redtier.queue("jobs", String.class);
    private final Queue<String> reports = redtier.queue("reports", String.class);
    private final Map<String, Integer> runs = new ConcurrentHashMap<>();
    private final Set<Integer> flushed = ConcurrentHashMap.newKeySet();
    private final CountDownLatch finish = new CountDownLatch(1);

    private int added;
    private int changes;
    private int counted;
    private int lowerTokens;
    private long lastToken;
    private long lastRound = System.nanoTime();
    private long longestPause;
    private volatile String status = "state=starting";

    public static void main(String[] arguments) throws Exception {
        Worker worker = new Worker();
        HttpServer server = HttpServer.create(new InetSocketAddress(System.getenv("LISTEN_ADDRESS"), 8080), 0);
        server.createContext("/", exchange -> {
            if (exchange.getRequestURI().getPath().equals("/finish")) {
                worker.finish.countDown();
            }
            byte[] body = worker.status.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        worker.run();
    }

    private void run() {
        LockHandle held = begin();
        while (finish.getCount() > 0) {
            try {
                round();
            } catch (RedisUnavailableException e) {
                System.out.println("retrying: " + e.getMessage());
            }
            status = "state=working requests=" + counted;
            pause(100);
        }
        while (isBusy(jobs) || isBusy(reports) || redtier.writeBehind("views", Integer.class).stats().pending() > 0) {
            pause(100);
        }
        status = "state=finished " + result(held);
    }

    private LockHandle begin() {
        LockHandle held = null;
        while (held == null) {
            try {
                reports.add(NewJob.of(LONG_JOB).withId(LONG_JOB));
                if (products.put("1", "cached")) {
                    held = redtier.lock("import").acquire("held");
                }
            } catch (RedisUnavailableException e) {
                System.out.println("waiting for Redis: " + e.getMessage());
                pause(500);
            }
        }
        lastToken = held.fencingToken().orElseThrow();
        reports.work(job -> {
            runs.merge(job.id(), 1, Integer::sum);
            finish.await();
        });
        jobs.work(job -> {
            runs.merge(job.id(), 1, Integer::sum);
            Thread.sleep(400);
        });
        redtier.writeBehind("views", Integer.class)
                .flushWith(batch -> batch.changes().forEach(change -> flushed.add(change.value())));
        lastRound = System.nanoTime();
        return held;
    }

    /** Each counter increases only after Redis has acknowledged the write. */
    private void round() {
        if (added - runs.size() < MOST_PENDING_JOBS) {
            jobs.add(NewJob.of("payload").withId("job-" + added));
            added++;
        }
        views.put("view-" + changes, changes);
        changes++;
        redtier.lock("import").tryAcquire("short").ifPresent(lock -> {
            try (lock) {
                long token = lock.fencingToken().orElseThrow();
                lowerTokens += token > lastToken ? 0 : 1;
                lastToken = token;
            }
        });
        countRequest();
        long now = System.nanoTime();
        longestPause = Math.max(longestPause, now - lastRound);
        lastRound = now;
    }

    private Decision countRequest() {
        Decision decision = redtier.limiter().check("calls", "ann", 1);
        counted += decision.degraded() ? 0 : 1;
        return decision;
    }

    private String result(LockHandle held) {
        Decision.Limit limit = countRequest().limits().get(0);
        long used = limit.policy().rate().limit() - limit.remaining();
        boolean exclusive = held.isHeld() && redtier.lock("import").explain("held").leaseLeft() != null;
        held.close();
        return String.join(
                " ",
                "lock=" + (exclusive ? "held" : "lost"),
                "released=" + redtier.lock("import").tryAcquire("held").isPresent(),
                "lowerTokens=" + lowerTokens,
                "product=" + products.get("1", key -> "reloaded").value(),
                "jobs=" + added,
                "jobsLost=" + IntStream.range(0, added).filter(id -> !runs.containsKey("job-" + id)).count(),
                "jobsRepeated=" + runs.values().stream().filter(count -> count > 1).count(),
                "longJobRuns=" + runs.getOrDefault(LONG_JOB, 0),
                "changes=" + changes,
                "changesLost=" + IntStream.range(0, changes).filter(id -> !flushed.contains(id)).count(),
                "requests=" + counted,
                "requestsLost=" + Math.max(0, counted - used),
                "pauseMillis=" + Duration.ofNanos(longestPause).toMillis());
    }

    private static boolean isBusy(Queue<String> queue) {
        var stats = queue.stats();
        return stats.waiting() + stats.running() + stats.delayed() > 0;
    }

    private static void pause(long millis) {
        LockSupport.parkNanos(Duration.ofMillis(millis).toNanos());
    }
}
