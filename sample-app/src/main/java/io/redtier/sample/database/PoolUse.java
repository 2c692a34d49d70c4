package io.redtier.sample.database;

import io.agroal.api.AgroalDataSource;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.smallrye.health.api.AsyncHealthCheck;
import io.smallrye.mutiny.Uni;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.util.List;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;

/**
 * Raises an alarm while more than 80 % of this instance's connections are in use: {@code shop_database_alarm} in the metrics,
 * {@code alarm} in the health. The instance stays ready, as it does without a database: what is cached it can still serve, and to
 * take it away would only load the others more.
 */
@Readiness
@Singleton
class PoolUse implements AsyncHealthCheck, MeterBinder {
    private static final double HIGH = 0.8;

    private final AgroalDataSource pool;
    private final Database database;
    private MeterRegistry meters;
    private List<Meter> gauges = List.of();

    PoolUse(AgroalDataSource pool, Database database) {
        this.pool = pool;
        this.database = database;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        meters = registry;
        gauges = List.of(
                Gauge.builder("shop.database.use", this, PoolUse::use)
                        .description("Connections in use, of those that this instance may have; 1 is all")
                        .register(registry),
                Gauge.builder("shop.database.alarm", this, use -> use.isHigh() ? 1 : 0)
                        .description("1 while more than 80 % are in use")
                        .register(registry),
                Gauge.builder("shop.database.waiting", database, Database::waiting)
                        .description("Requests that wait for a database to come back")
                        .register(registry),
                FunctionCounter.builder("shop.database.replica.reads", database, Database::replicaReads)
                        .description("Reads that the replica has answered")
                        .register(registry),
                FunctionCounter.builder("shop.database.repeats", database, Database::repeats)
                        .description("Statements sent again because they met no database")
                        .register(registry));
    }

    /** An app that starts anew in the same process, as in tests and in dev mode, would else be told of this pool. */
    @PreDestroy
    void unbind() {
        gauges.forEach(meters::remove);
    }

    /** Runs on the event loop. A blocking check would wait behind all requests for a worker thread. */
    @Override
    public Uni<HealthCheckResponse> call() {
        return Uni.createFrom().item(this::response);
    }

    private HealthCheckResponse response() {
        return HealthCheckResponse.named("database")
                .withData("connections", pool.getMetrics().activeCount())
                .withData("limit", limit())
                .withData("alarm", isHigh())
                .withData("waiting", database.waiting())
                .up()
                .build();
    }

    private double use() {
        return (double) pool.getMetrics().activeCount() / limit();
    }

    private boolean isHigh() {
        return use() > HIGH;
    }

    private int limit() {
        return pool.getConfiguration().connectionPoolConfiguration().maxSize();
    }
}
