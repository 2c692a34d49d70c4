package io.redtier.sidecar;

import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.cache.format.UnpackLimit;
import io.redtier.runtime.trace.Tracing;
import io.redtier.sidecar.api.ApiLimits;
import io.redtier.sidecar.cache.BodyMemoryBudget;
import io.redtier.sidecar.cache.CacheRules;
import io.redtier.sidecar.cache.ResponseCache;
import io.redtier.sidecar.config.SidecarConfig;
import io.redtier.sidecar.cors.CorsMemory;
import io.redtier.sidecar.http.Listeners;
import io.redtier.sidecar.http.ProxyWorkers;
import io.redtier.sidecar.internals.Buffers;
import io.redtier.sidecar.memory.MemoryBudget;
import io.redtier.sidecar.proxy.ConnectionReuse;
import io.redtier.sidecar.proxy.InFlightRequests;
import io.redtier.sidecar.proxy.LoadLimits;
import io.redtier.sidecar.proxy.LoadShedding;
import io.redtier.sidecar.proxy.ProxyVerticle;
import io.redtier.sidecar.trace.TraceExport;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A reverse proxy for one app that applies the rate limits and response caches of the workload's policy document. To be closed;
 * thread-safe.
 */
public final class Sidecar implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Sidecar.class);
    /** Threads that wait for Redis, most of them for many requests at a time. */
    private static final int WORKERS = 16;

    /** What bodies may take of the heap: one of as many parts. */
    private static final int BODIES_SHARE = 4;

    /** All near caches together get at most a quarter of the heap. */
    private static final int NEAR_CACHES_SHARE = 4;

    private final SidecarConfig config;
    private final PrometheusMeterRegistry meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final InFlightRequests inFlightRequests;
    private final MemoryBudget memory;
    private final BodyMemoryBudget bodies;
    private final CorsMemory corsMemory = new CorsMemory();
    private final ConnectionReuse connectionReuse = new ConnectionReuse();
    private final LoadShedding shedding;
    private final TraceExport traces;
    private final Redtier redtier;
    private final ResponseCache caching;
    private final Vertx vertx;
    private final List<ProxyVerticle> proxyVerticles = new CopyOnWriteArrayList<>();
    private HttpServer management;
    private LocalApi localApi;
    private volatile boolean ending;

    /** Listens on nothing yet. */
    public Sidecar(SidecarConfig config) {
        this(config, Redtier.builder());
    }

    /** With another way to get policies. */
    Sidecar(SidecarConfig config, Redtier.Builder policies) {
        this(config, policies, LoadLimits.of(Runtime.getRuntime().maxMemory(), Buffers.maxDirectMemory()));
    }

    Sidecar(SidecarConfig config, Redtier.Builder policies, LoadLimits limits) {
        this(config, policies, limits, TraceExport.of(TraceExport.Program.SIDECAR, System.getenv()));
    }

    Sidecar(SidecarConfig config, Redtier.Builder policies, LoadLimits limits, TraceExport traces) {
        this.traces = traces;
        this.config = config;
        this.memory = new MemoryBudget(limits.bytes());
        meters.gauge("redtier.sidecar.memory.reserved.bytes", memory, MemoryBudget::used);
        meters.gauge("redtier.sidecar.memory.cached.bytes", memory, MemoryBudget::cached);
        this.inFlightRequests = new InFlightRequests(meters, memory);
        this.shedding = new LoadShedding(limits, memory, inFlightRequests::count, meters);
        CacheRules cacheRules = new CacheRules();
        this.redtier = policies.meterRegistry(meters)
                // In JSON the bodies of responses would take a third more, and longer to read.
                .objectMapper(new CBORMapper())
                // A worker asks for limits and responses at the same time.
                .maxConnections(2 * WORKERS + 1)
                .onPolicyChange(cacheRules::update)
                .internal(internal -> {
                    internal.nearCacheBytes = Runtime.getRuntime().maxMemory() / NEAR_CACHES_SHARE;
                    internal.unpackLimit = UnpackLimit.of(MemoryBudget.UNRESERVED_VALUE_BYTES);
                    // The proxy creates its own spans.
                    internal.tracing = config.api() == null ? Tracing.NONE : traces.forLibrary();
                })
                .build();
        cacheRules.connect(redtier);
        memory.shareWith(redtier.internals().nearCacheBudget());
        this.bodies = new BodyMemoryBudget(
                Runtime.getRuntime().maxMemory() / BODIES_SHARE, memory, shedding::recordStalledClient);
        this.caching = new ResponseCache(cacheRules, bodies);
        this.vertx = EventLoops.start();
    }

    /** Listens. Waits for neither the app, Redis nor a policy document. */
    public void start() {
        start(EventLoops.proxyCount());
    }

    /** Listens with the given number of event loops, which take turns accepting connections. */
    void start(int eventLoops) {
        start(eventLoops, ApiLimits.of(Runtime.getRuntime().maxMemory()));
    }

    void start(int eventLoops, ApiLimits apiLimits) {
        if (!vertx.isNativeTransportEnabled()) {
            LOG.info("using the Java NIO transport because Netty's native transport cannot be loaded");
        }
        IgnoredManifests.watch(vertx, System.getenv());
        if (config.api() != null) {
            localApi = new LocalApi(vertx, redtier, config, apiLimits, memory, meters);
        }
        if (config.hasProxy()) {
            startProxy(eventLoops);
        }
        management = EventLoops.await(Listeners.listen(
                vertx.createHttpServer(new HttpServerOptions().setTcpKeepAlive(true))
                        .requestHandler(new Management(
                                        redtier,
                                        meters,
                                        inFlightRequests,
                                        () -> true,
                                        () -> ending,
                                        config.quietToken())
                                .draining(localApi == null ? Management.Work.NONE : localApi)),
                config.managementPort(),
                config.listenHost()));
        if (!config.hasProxy()) {
            LOG.info("running without a proxy; health and metrics on port {}", managementPort());
            return;
        }
        LOG.info(
                "listening on {}:{} in front of {}:{}; health and metrics on port {}",
                config.listenHost(),
                port(),
                config.appHost(),
                config.appPort(),
                managementPort());
    }

    private void startProxy(int eventLoops) {
        ProxyWorkers workers = ProxyWorkers.of(vertx, WORKERS);
        EventLoops.await(vertx.deployVerticle(
                () -> {
                    ProxyVerticle proxyVerticle = new ProxyVerticle(
                            config,
                            redtier.internals().limiter(),
                            caching,
                            workers,
                            inFlightRequests,
                            shedding,
                            corsMemory,
                            redtier.internals().untrustedProxies(),
                            connectionReuse,
                            traces.forEventLoop());
                    proxyVerticles.add(proxyVerticle);
                    return proxyVerticle;
                },
                new DeploymentOptions().setInstances(eventLoops)));
    }

    /** Where clients connect. */
    public int port() {
        return proxyVerticles.get(0).port();
    }

    MemoryBudget memory() {
        return memory;
    }

    BodyMemoryBudget bodies() {
        return bodies;
    }

    LocalApi localApi() {
        return localApi;
    }

    /** Where health and metrics are. */
    public int managementPort() {
        return management.actualPort();
    }

    /** Is not ready any more at once, serves what is open and what still comes for a moment, and ends. */
    @Override
    public void close() {
        ending = true;
        long deadline = System.nanoTime() + config.drain().toNanos();
        if (localApi != null) {
            localApi.podTerminates();
        }
        inFlightRequests.drainConnections();
        inFlightRequests.awaitNone(config.drain());
        if (localApi != null) {
            localApi.drain(deadline);
        }
        EventLoops.await(vertx.close());
        redtier.close();
        traces.close();
    }
}
