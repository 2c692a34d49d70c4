package io.redtier.sample.database;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/**
 * Exports PgBouncer's statistics, summed over its databases, if {@code DB_POOLER_URL} names its admin console. All instances
 * report the same values, and NaN while PgBouncer does not respond.
 */
@Singleton
class PoolerMetrics implements MeterBinder {
    private static final Logger LOG = Logger.getLogger(PoolerMetrics.class);

    /** The meters of one scrape share one query. */
    private static final Duration MAX_AGE = Duration.ofSeconds(1);

    private static final String LONGEST_WAIT = "maxwait";
    private static final String QUERIES = "total_query_count";

    private final Optional<String> url;
    private final Properties settings = new Properties();
    private Connection console;
    private MeterRegistry registry;
    private List<Meter> meters = List.of();
    private Map<String, Double> values = Map.of();
    private long readAt = System.nanoTime() - MAX_AGE.toNanos();

    PoolerMetrics(
            @ConfigProperty(name = "db.pooler.url") Optional<String> url,
            @ConfigProperty(name = "quarkus.datasource.username") Optional<String> user,
            @ConfigProperty(name = "quarkus.datasource.password") Optional<String> password) {
        this.url = url;
        settings.putAll(Map.of(
                "user", user.orElse(""),
                "password", password.orElse(""),
                // The admin console supports only the simple query protocol.
                "preferQueryMode", "simple",
                // Stops the driver from sending a SET command, which PgBouncer allows only for admin_users.
                "replication", "database",
                "connectTimeout", "1",
                "socketTimeout", "2"));
    }

    @Override
    public void bindTo(MeterRegistry target) {
        registry = target;
        if (url.isPresent()) {
            meters = List.of(
                    gauge(
                            "clients.active",
                            "cl_active",
                            "Client connections that are idle or have a server connection"),
                    gauge("clients.waiting", "cl_waiting", "Client connections that wait for a server connection"),
                    gauge("servers.active", "sv_active", "Connections to PostgreSQL that a client has borrowed"),
                    gauge("servers.idle", "sv_idle", "Connections to PostgreSQL that are free"),
                    gauge("wait.seconds", LONGEST_WAIT, "How long the oldest waiting client has waited"),
                    FunctionCounter.builder("shop.pooler.queries", this, metrics -> metrics.value(QUERIES))
                            .description("Queries that PgBouncer has forwarded")
                            .register(registry));
        }
    }

    /** Removes the meters, because the registry outlives the app in tests and in dev mode. */
    @PreDestroy
    void unbind() {
        meters.forEach(meter -> registry.remove(meter));
        disconnect();
    }

    private synchronized void disconnect() {
        try {
            if (console != null) {
                console.close();
            }
        } catch (SQLException e) {
            LOG.debug("cannot close the connection to PgBouncer's admin console", e);
        }
        console = null;
    }

    private Meter gauge(String name, String column, String description) {
        return Gauge.builder("shop.pooler." + name, this, metrics -> metrics.value(column))
                .description(description)
                .register(registry);
    }

    private synchronized double value(String column) {
        if (System.nanoTime() - readAt >= MAX_AGE.toNanos()) {
            try {
                values = read();
            } catch (SQLException e) {
                LOG.warnf("cannot read PgBouncer's statistics from DB_POOLER_URL: %s", e.getMessage());
                values = Map.of();
                disconnect();
            }
            readAt = System.nanoTime();
        }
        return values.getOrDefault(column, Double.NaN);
    }

    private Map<String, Double> read() throws SQLException {
        Map<String, Double> sums = new HashMap<>();
        if (console == null) {
            console = DriverManager.getConnection(url.orElseThrow(), settings);
        }
        try (Statement statement = console.createStatement()) {
            try (ResultSet pools = statement.executeQuery("SHOW POOLS")) {
                while (nextDatabase(pools)) {
                    for (String column : List.of("cl_active", "cl_waiting", "sv_active", "sv_idle")) {
                        sums.merge(column, pools.getDouble(column), Double::sum);
                    }
                    sums.merge(
                            LONGEST_WAIT, pools.getDouble("maxwait") + pools.getDouble("maxwait_us") / 1e6, Math::max);
                }
            }
            try (ResultSet stats = statement.executeQuery("SHOW STATS")) {
                while (nextDatabase(stats)) {
                    sums.merge(QUERIES, stats.getDouble(QUERIES), Double::sum);
                }
            }
        }
        return sums;
    }

    /** Moves to the next row that is not about the admin console itself. */
    private static boolean nextDatabase(ResultSet rows) throws SQLException {
        while (rows.next()) {
            if (!rows.getString("database").equals("pgbouncer")) {
                return true;
            }
        }
        return false;
    }
}
