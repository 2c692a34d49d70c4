package io.redtier.sidecar;

import static io.redtier.testredis.Waits.eventually;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.sidecar.config.SidecarConfig;
import io.redtier.sidecar.recovery.ControlledRedis;
import io.redtier.sidecar.recovery.Topology;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A rate limit service and two sidecars that share one changing policy, in front of an app that records its requests. */
final class ConservationWorld implements AutoCloseable {
    static final List<String> QUOTAS = List.of("monthly", "daily");
    private static final String BY_CUSTOMER = "'key':[{'from':'Header','name':'X-Customer'}],'onRedisFailure':'Deny'";
    private static final String READ_COUNT = "return (struct.unpack('>d', redis.call('GET', KEYS[1])))";
    private static final List<String> ZONES = zonesInOneMonth();

    final Vertx vertx = Vertx.vertx();
    final ServiceWorld gateway;
    final List<Sidecar> sidecars = new ArrayList<>();
    private final Set<String> reached = ConcurrentHashMap.newKeySet();
    private final ControlledRedis redis;
    private final Path policies;
    private long generation = 1;

    ConservationWorld(Path directory, Topology topology) throws IOException {
        redis = new ControlledRedis(topology, directory.resolve("redis"));
        gateway = new ServiceWorld(directory, redis, documents -> {
            documents.route("/", "api").settings("api", "{'targetsWorkloads':true}");
            choosePolicy(documents, new SplittableRandom(0));
        });
        policies = Files.createDirectory(directory.resolve("workload"));
        publishToSidecars();
        HttpServer app = EventLoops.await(
                vertx.createHttpServer().requestHandler(this::serve).listen(0, "127.0.0.1"));
        SidecarConfig config = new SidecarConfig(
                "127.0.0.1",
                0,
                "127.0.0.1",
                app.actualPort(),
                SidecarConfig.AppProtocol.Http1,
                SidecarConfig.SourceAddress.Pod,
                0,
                List.of(),
                Duration.ZERO,
                "",
                null);
        for (int i = 0; i < 2; i++) {
            Sidecar sidecar = new Sidecar(
                    config,
                    Redtier.builder()
                            .bindingDirectory(redis.bindingDirectory())
                            .policyDirectory(policies)
                            .commandTimeout(Duration.ofSeconds(10)));
            sidecar.start();
            sidecars.add(sidecar);
        }
        awaitGeneration();
    }

    /** Returns time zones in which no month ends during the test. */
    private static List<String> zonesInOneMonth() {
        Instant now = Instant.now();
        return IntStream.rangeClosed(-12, 12)
                .mapToObj(hours -> "Etc/GMT" + (hours < 0 ? "" : "+") + hours)
                .filter(zone -> month(now, zone).equals(month(now.plus(Duration.ofHours(2)), zone)))
                .collect(Collectors.groupingBy(zone -> month(now, zone)))
                .values()
                .stream()
                .max(Comparator.comparing(List::size))
                .orElseThrow();
    }

    private static YearMonth month(Instant time, String zone) {
        return YearMonth.from(time.atZone(ZoneId.of(zone)));
    }

    /** A lease outlasts the test, so a permit disappears only if it is released. */
    private static void choosePolicy(GatewayDocuments documents, SplittableRandom random) {
        documents
                .limit(
                        "api",
                        "monthly",
                        "{'algorithm':'CalendarWindow','calendar':{'period':'Month','timeZone':'%s'},'rate':{'limit':%s},%s}"
                                .formatted(ZONES.get(random.nextInt(ZONES.size())), random.nextInt(8, 24), BY_CUSTOMER))
                .limit(
                        "api",
                        "daily",
                        "{'rate':{'limit':%s,'window':'24h'},%s}".formatted(random.nextInt(8, 24), BY_CUSTOMER))
                .limit(
                        "api",
                        "parallel",
                        "{'algorithm':'Concurrency','rate':{'limit':%s},'lease':'%sm','mode':'%s',%s}"
                                .formatted(
                                        random.nextInt(1, 5),
                                        random.nextInt(5, 10),
                                        random.nextInt(5) == 0 ? "Shadow" : "Enforce",
                                        BY_CUSTOMER))
                // Only the sidecars apply a limit by principal.
                .limit(
                        "api",
                        "closed",
                        "{'when':{'paths':['/closed']},'key':[{'from':'Principal'}],'rate':{'limit':0,'window':'1h'}}");
    }

    /** Publishes other limits, and waits until all instances have them. */
    void changePolicy(SplittableRandom random) throws IOException {
        choosePolicy(gateway.documents, random);
        generation++;
        gateway.publish();
        publishToSidecars();
        awaitGeneration();
    }

    private void publishToSidecars() throws IOException {
        JsonObject document = new JsonObject(Buffer.buffer(PolicyDocuments.write(gateway.documents.ofWorkload("api"))));
        Path next = Files.writeString(
                policies.resolve("next"), document.put("generation", generation).encode());
        Files.move(next, policies.resolve("policies.json"), StandardCopyOption.ATOMIC_MOVE);
    }

    private void awaitGeneration() {
        eventually().until(() -> Stream.concat(
                        Stream.of(gateway.service.managementPort()),
                        sidecars.stream().map(Sidecar::managementPort))
                .map(port -> gateway.get(port, "/health/live").body())
                .allMatch(state ->
                        state.contains("\"generation\":" + generation + ",") && state.contains("\"shop/shop\":true")));
    }

    private void serve(HttpServerRequest request) {
        reached.add(request.getHeader("X-Id"));
        long millis = Long.parseLong(request.getHeader("X-Millis"));
        vertx.setTimer(millis, first -> {
            if (request.path().equals("/chunked")) {
                request.response().setChunked(true).write("first");
                vertx.setTimer(millis, last -> request.response().end("last"));
            } else {
                request.response().end("all");
            }
        });
    }

    boolean hasReachedTheApp(ConservationClient.Request request) {
        return reached.contains(request.id());
    }

    long permits() {
        return keys("rl:shop:api:parallel:*")
                .mapToLong(key -> (Long) redis.primaryOf(key).reply("ZCARD", key))
                .sum();
    }

    private Stream<String> keys(String pattern) {
        return redis.primaries().stream()
                .flatMap(primary -> ((List<?>) primary.reply("KEYS", pattern)).stream())
                .map(Object::toString);
    }

    double openRequests() {
        return sidecars.stream()
                .flatMap(sidecar ->
                        gateway.get(sidecar.managementPort(), "/metrics").body().lines())
                .filter(line -> line.startsWith("redtier_sidecar_open_requests"))
                .map(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .reduce(Double::sum)
                .orElseThrow();
    }

    /** Returns what Redis has counted for each customer. */
    Map<String, Long> usage(String quota) {
        return keys("rl:shop:api:" + quota + ":*}:[Df]*")
                .collect(Collectors.toMap(key -> key.substring(key.indexOf('{') + 1, key.indexOf('}')), key ->
                        (Long) redis.primaryOf(key).reply("EVAL", READ_COUNT, "1", key)));
    }

    @Override
    public void close() {
        sidecars.forEach(Sidecar::close);
        EventLoops.await(vertx.close());
        gateway.close();
        redis.close();
    }
}
