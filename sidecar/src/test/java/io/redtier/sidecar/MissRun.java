package io.redtier.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.sidecar.MissOrigin.Answer;
import io.redtier.sidecar.MissOrigin.Query;
import io.redtier.sidecar.MissTraffic.Call;
import io.redtier.sidecar.MissTraffic.Kind;
import io.redtier.sidecar.MissTraffic.Policy;
import io.redtier.sidecar.MissTraffic.Redis;
import io.redtier.sidecar.MissTraffic.Round;
import io.redtier.sidecar.MissTraffic.Route;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Plays a {@link MissTraffic} in steps, and checks each caller. A step ends all loads that the origin holds, and begins only when
 * every other caller has returned or waits in a cache. A slow machine therefore cannot add to the loads that a caller waits for.
 */
final class MissRun {
    private static final int MAX_LOADS = 3;
    private static final Duration STUCK_AFTER = Duration.ofSeconds(Long.getLong("misses.timeout", 60));

    private final MissOrigin origin = new MissOrigin();
    private final List<Caller> callers = new CopyOnWriteArrayList<>();
    private final MissTraffic traffic;
    private final List<MissInstance> instances;
    private final ExecutorService threads;
    private final boolean cached;
    private final String key;
    private final String path;
    private int oldestValidVersion;

    /** @param mayWait false if the caller must reach the origin although no load ends */
    private record Caller(
            Call call,
            boolean mayWait,
            int oldestValidVersion,
            CompletableFuture<String> outcome,
            AtomicInteger loads) {}

    MissRun(MissTraffic traffic, List<MissInstance> instances, ExecutorService threads, boolean cached) {
        this.traffic = traffic;
        this.instances = instances;
        this.threads = threads;
        this.cached = cached;
        this.key = "k" + traffic.seed();
        this.path = "/" + (cached ? traffic.cache() : "uncached") + "/" + key;
    }

    /** Returns the call of each query that the origin got. */
    List<Call> play(Origin app) throws InterruptedException {
        app.answer(path, this::serve);
        try {
            for (Round round : traffic.rounds()) {
                play(round);
            }
        } finally {
            origin.open();
        }
        callers.forEach(this::check);
        return origin.queries().stream().map(Query::call).toList();
    }

    private void serve(HttpServerRequest request) {
        String id = request.getHeader(MissInstance.CALL_HEADER);
        if (id == null) {
            request.response().end();
            return;
        }
        Call call = callers.get(Integer.parseInt(id)).call();
        Future<?> unused = origin.query(call).thenAccept(answer -> answer.send(call, request.response()));
    }

    private void play(Round round) throws InterruptedException {
        write(round.kinds().get(0));
        boolean awaitsLease = traffic.policy() == Policy.LONG_WAIT && traffic.redis() != Redis.DOWN;
        for (Call call : round.first()) {
            start(call, awaitsLease && !origin.held().isEmpty());
            settle();
        }
        if (!awaitsLease) {
            // The crowd must not get the values of the running loads.
            write(round.kinds().get(0));
        }
        round.crowd().forEach(call -> start(call, true));
        int step = 0;
        for (List<Query> held = settle(); !held.isEmpty(); held = settle()) {
            if (cached && held.get(0).answer().kind() == Kind.SLOW) {
                // Several polls, and more than a short maxWait.
                Thread.sleep(200);
            }
            for (Caller caller : outside(origin.held())) {
                if (held.stream().anyMatch(query -> query.call().waitsWith(caller.call()))) {
                    caller.loads().incrementAndGet();
                }
            }
            origin.change(round.kinds().get(Math.min(++step, round.kinds().size() - 1)));
            held.forEach(Query::release);
        }
    }

    private void write(Kind kind) {
        int version = origin.change(kind);
        if (cached) {
            instances.forEach(instance -> instance.invalidate(traffic.family(), traffic.cache(), key));
        }
        oldestValidVersion = version;
    }

    private void start(Call call, boolean behindOthers) {
        Caller caller = new Caller(
                call,
                behindOthers && mayWait(call),
                oldestValidVersion,
                new CompletableFuture<>(),
                new AtomicInteger());
        callers.add(caller);
        Future<?> unused = caller.outcome().completeAsync(() -> outcome(call), threads);
    }

    private boolean mayWait(Call call) {
        return cached
                && (traffic.policy() == Policy.SHORT_WAIT || traffic.policy() == Policy.LONG_WAIT)
                && switch (call.route()) {
                    case BULK_WITH_OWN_KEY, METHOD_WITHOUT_SYNC -> false;
                    case USER ->
                        origin.queries().stream()
                                .anyMatch(query -> query.reply().isDone()
                                        && !query.answer().isPersonal(call));
                    default -> true;
                };
    }

    private String outcome(Call call) {
        MissInstance instance = instances.get(call.instance());
        try {
            String value = cached
                    ? instance.read(traffic.cache(), key, call, origin)
                    : call.isHttp()
                            ? instance.get(path, call)
                            : origin.query(call).join().value(call);
            return value == null ? MissOrigin.ABSENT : value.strip();
        } catch (MissOrigin.Failure e) {
            return e.getMessage();
        } catch (CompletionException e) {
            return e.getCause() instanceof MissOrigin.Failure failure ? failure.getMessage() : e.toString();
        }
    }

    /** Waits until only the origin holds callers up, and returns its queries; none if all callers have returned. */
    private List<Query> settle() throws InterruptedException {
        long start = System.nanoTime();
        List<Caller> before = List.of();
        for (int pause = 1; ; pause = Math.min(20, pause + 1)) {
            Thread.sleep(pause);
            List<Query> held = origin.held();
            List<Caller> outside = outside(held);
            if (outside.isEmpty() || (!held.isEmpty() && outside.equals(before) && areWaiting(outside))) {
                return held;
            }
            before = outside;
            if (System.nanoTime() - start > STUCK_AFTER.toNanos()) {
                List<Caller> stuck =
                        outside.stream().filter(caller -> !caller.mayWait()).toList();
                throw new AssertionError(
                        traffic + ": callers wait without a purpose, while " + held.size() + " loads run: "
                                + (stuck.isEmpty() ? outside : stuck)
                                        .stream().map(Caller::call).toList());
            }
        }
    }

    /** Returns the callers that have not returned, and are not in the origin. */
    private List<Caller> outside(List<Query> held) {
        return callers.stream()
                .filter(caller -> !caller.outcome().isDone()
                        && held.stream().noneMatch(query -> query.call().equals(caller.call())))
                .toList();
    }

    private boolean areWaiting(List<Caller> outside) {
        return outside.stream().allMatch(Caller::mayWait)
                && IntStream.range(0, instances.size()).allMatch(index -> {
                    List<Call> calls = outside.stream()
                            .map(Caller::call)
                            .filter(call -> call.instance() == index)
                            .toList();
                    long inSidecar = calls.stream()
                            .filter(call -> call.isHttp() || call.route() == Route.LOCAL_API)
                            .count();
                    MissInstance instance = instances.get(index);
                    return instance.waitingInLibrary(traffic.cache()) == calls.size() - inSidecar
                            && (inSidecar == 0 || instance.waitingInSidecar(traffic.cache()) == inSidecar);
                });
    }

    private void check(Caller caller) {
        Call call = caller.call();
        List<String> allowed = new ArrayList<>();
        for (Query query : origin.queries()) {
            Answer answer = query.answer();
            if (answer.version() < caller.oldestValidVersion()) {
                continue;
            }
            allowed.add(answer.outcome(call));
            if (call.gzip()) {
                allowed.add(answer.outcome(call).replace("gzip", "identity"));
            }
            if (answer.kind() == Kind.FAILING && !answer.isPersonal(query.call()) && !answer.isPersonal(call)) {
                allowed.add(MissOrigin.LOAD_FAILED);
            }
        }
        assertThat(caller.outcome().join())
                .as("%s: outcome of %s", traffic, call)
                .isIn(Set.copyOf(allowed));
        assertThat(caller.loads().get())
                .as("%s: loads awaited by %s", traffic, call)
                .isLessThanOrEqualTo(MAX_LOADS);
    }
}
