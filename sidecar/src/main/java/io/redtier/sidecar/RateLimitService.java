package io.redtier.sidecar;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.redtier.runtime.Health;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.thread.Sleep;
import io.redtier.sidecar.check.ActiveRoutes;
import io.redtier.sidecar.check.CallStatistics;
import io.redtier.sidecar.check.CheckBudget;
import io.redtier.sidecar.check.Checker;
import io.redtier.sidecar.check.Probes;
import io.redtier.sidecar.config.ServiceConfig;
import io.redtier.sidecar.http.Listeners;
import io.redtier.sidecar.internals.Buffers;
import io.redtier.sidecar.memory.MemoryBudget;
import io.redtier.sidecar.proxy.InFlightRequests;
import io.redtier.sidecar.proxy.LoadLimits;
import io.redtier.sidecar.proxy.LoadShedding;
import io.redtier.sidecar.trace.TraceExport;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import java.time.Duration;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The service that gateways ask whether a request is within the rate limits of its route. Must be closed; thread-safe. */
public final class RateLimitService implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RateLimitService.class);
    private static final int WORKERS = 16;
    /** How long readiness waits for Redis. After that, the policies' {@code onRedisFailure} decides. */
    private static final Duration WAIT_FOR_REDIS = Duration.ofSeconds(10);

    private final ServiceConfig config;
    private final LoadLimits limits;
    private final TraceExport traces;
    private final PrometheusMeterRegistry meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final InFlightRequests inFlight = new InFlightRequests(meters, MemoryBudget.unlimited());
    private final CallStatistics statistics = new CallStatistics(meters);
    private final long startNanos = System.nanoTime();
    private final Redtier redtier;
    private final Vertx vertx = EventLoops.start();
    private volatile ActiveRoutes routes = ActiveRoutes.NONE;
    private volatile CheckVerticle verticle;
    private volatile boolean wasReady;
    private volatile boolean ending;
    private HttpServer management;

    /** Creates a service that does not listen yet. */
    public RateLimitService(ServiceConfig config) {
        this(config, Redtier.builder());
    }

    RateLimitService(ServiceConfig config, Redtier.Builder policies) {
        this(config, policies, LoadLimits.of(Runtime.getRuntime().maxMemory(), Buffers.maxDirectMemory()));
    }

    RateLimitService(ServiceConfig config, Redtier.Builder policies, LoadLimits limits) {
        this(config, policies, limits, TraceExport.of(TraceExport.Program.RATE_LIMIT_SERVICE, System.getenv()));
    }

    RateLimitService(ServiceConfig config, Redtier.Builder policies, LoadLimits limits, TraceExport traces) {
        this.traces = traces;
        this.limits = limits;
        this.config = config;
        this.redtier = policies.meterRegistry(meters)
                .maxConnections(WORKERS + 1)
                .onPolicyChange(document -> {
                    routes = ActiveRoutes.of(document);
                    statistics.retainPolicies(routes);
                })
                .internal(internal -> internal.gatewayCalls = statistics::report)
                .build();
    }

    /** Listens, without waiting for Redis or a policy document. */
    public void start() {
        WorkerExecutor workers = vertx.createSharedWorkerExecutor("redtier-limits", WORKERS);
        LoadShedding shedding = new LoadShedding(
                limits,
                // The CheckBudget bounds the checks. A 503 would let requests pass a gateway that fails open.
                MemoryBudget.unlimited(),
                inFlight::count,
                meters,
                "the rate limit service sheds load because it reached its limit of {} {}; increase spec.gateway.replicas");
        CheckBudget budget = new CheckBudget(limits.requests(), shedding::recordShedRequest);
        EventLoops.await(vertx.deployVerticle(
                () -> {
                    verticle = new CheckVerticle(
                            config,
                            () -> checker(workers, budget),
                            statistics,
                            inFlight,
                            shedding,
                            traces.forEventLoop());
                    return verticle;
                },
                new DeploymentOptions().setInstances(EventLoops.count())));
        // The service has no preStop hook, so a token that nobody knows keeps other pods from draining it.
        management = EventLoops.await(Listeners.listen(
                vertx.createHttpServer(new HttpServerOptions().setTcpKeepAlive(true))
                        .requestHandler(new Management(
                                redtier,
                                meters,
                                inFlight,
                                this::isReady,
                                () -> ending,
                                UUID.randomUUID().toString())),
                config.managementPort(),
                config.listenHost()));
        LOG.info(
                "listening on {}: HTTP checks on port {}, gRPC on port {}, health and metrics on port {}",
                config.listenHost(),
                httpPort(),
                grpcPort(),
                managementPort());
    }

    private Checker checker(WorkerExecutor workers, CheckBudget budget) {
        Probes probes = new Probes(workers, redtier.limiter(), redtier.internals()::redeemProbeToken, statistics);
        return new Checker(vertx, workers, redtier.internals().limiter(), () -> routes, statistics, budget, probes);
    }

    /** A new pod gets no calls before it can count them. A later outage of Redis must not remove all pods. */
    private boolean isReady() {
        if (!wasReady) {
            Health health = redtier.health();
            wasReady = health.policyLoaded()
                    && (!health.clusters().containsValue(false)
                            || System.nanoTime() - startNanos > WAIT_FOR_REDIS.toNanos());
        }
        return wasReady;
    }

    public int httpPort() {
        return verticle.httpPort();
    }

    public int grpcPort() {
        return verticle.grpcPort();
    }

    public int managementPort() {
        return management.actualPort();
    }

    /**
     * Stops without failing a call. The service keeps answering while it is removed from the Service's endpoints, and
     * closes each connection after its next response, so that gateways reconnect to other pods.
     */
    @Override
    public void close() {
        ending = true;
        inFlight.drainConnections();
        Duration delay = config.shutdownDelay().compareTo(config.drain()) < 0 ? config.shutdownDelay() : config.drain();
        Sleep.forMillis(delay.toMillis());
        inFlight.awaitNone(config.drain().minus(delay));
        EventLoops.await(vertx.close());
        redtier.close();
        traces.close();
    }
}
