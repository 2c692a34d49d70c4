package io.redtier.sidecar;

import io.micrometer.core.instrument.MeterRegistry;
import io.redtier.runtime.Redtier;
import io.redtier.sidecar.api.ApiLimits;
import io.redtier.sidecar.api.ApiVerticle;
import io.redtier.sidecar.config.ApiConfig;
import io.redtier.sidecar.config.SidecarConfig;
import io.redtier.sidecar.delivery.Deliveries;
import io.redtier.sidecar.memory.MemoryBudget;
import io.vertx.core.Vertx;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The local API and the delivery of jobs, as one part of the sidecar's life cycle. Thread-safe. */
final class LocalApi implements Management.Work {
    private static final Logger LOG = LoggerFactory.getLogger(LocalApi.class);
    private static final Duration POLL = Duration.ofMillis(50);

    private final ApiConfig config;
    private final Deliveries deliveries;
    private final ApiVerticle server;

    /** Starts to listen, and to deliver jobs. */
    LocalApi(
            Vertx vertx,
            Redtier redtier,
            SidecarConfig sidecar,
            ApiLimits limits,
            MemoryBudget memory,
            MeterRegistry meters) {
        this.config = sidecar.api();
        this.deliveries = new Deliveries(vertx, redtier, sidecar.appHost(), config, memory, sidecar.hasProxy());
        this.server = new ApiVerticle(config, redtier, deliveries, limits, memory, meters);
        EventLoops.await(vertx.deployVerticle(server));
        deliveries.start();
        LOG.info(
                "the local API listens on {}:{}; queues delivered to this pod: {}",
                config.host(),
                server.port(),
                config.jobQueues());
    }

    ApiVerticle server() {
        return server;
    }

    @Override
    public void appStops(Duration atMost) {
        deliveries.appStops(atMost);
    }

    @Override
    public void exitAnnounced() {
        deliveries.exitAnnounced();
    }

    void podTerminates() {
        deliveries.podTerminates();
    }

    @Override
    public boolean isIdle() {
        return deliveries.isIdle();
    }

    /** Waits for running jobs and held locks until a time of {@link System#nanoTime}, then returns the remaining jobs. */
    void drain(long deadline) {
        try {
            while (!(deliveries.isIdle() && server.isIdle()) && System.nanoTime() - deadline < 0) {
                Thread.sleep(POLL.toMillis());
            }
            deliveries.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
