package io.redtier.sample;

import static io.redtier.testredis.Programs.assumeInstalled;
import static io.redtier.testredis.Waits.eventually;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.matchesPattern;

import io.agroal.api.AgroalDataSource;
import io.quarkus.test.common.ResourceArg;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.testredis.Slow;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
@WithTestResource(value = ShopBackends.class, initArgs = @ResourceArg(name = ShopBackends.IMPATIENT, value = "true"))
class DatabaseIT {
    /** With the app's own they are as many as the proxy takes. */
    private static final int CLIENTS = 90;

    /** From its fifth run on a driver would prepare a statement, unless it is told not to. */
    private static final int RUNS = 7;

    private static final int ATTEMPTS = 10;

    @Inject
    AgroalDataSource pool;

    @ConfigProperty(name = "DB_URL")
    String url;

    @ConfigProperty(name = "quarkus.flyway.jdbc-url")
    String directUrl;

    PoolingProxy proxy;

    @BeforeEach
    void connected() {
        ShopBackends.awaitConnected();
    }

    private static Response get(int id) {
        return given().header("X-User-Id", UUID.randomUUID()).get("/api/v1/products/" + id);
    }

    private static Connection connect(String url) throws SQLException {
        Properties settings = new Properties();
        // The driver waits only 5 s for the reply to its TLS request, which is too short on a busy machine.
        settings.putAll(Map.of("user", "postgres", "password", "postgres", "sslmode", "disable"));
        return DriverManager.getConnection(url, settings);
    }

    @Test
    @Slow
    void manyClientsShareTenConnections() throws Exception {
        assumeInstalled(PoolingProxy.isInstalled(), "no PgBouncer here; ./redtier test fetches it on Debian");
        List<Integer> rows = ConcurrentCalls.of(Collections.nCopies(CLIENTS, url), DatabaseIT::readOften);
        assertThat(rows).hasSize(CLIENTS).containsOnly(RUNS);
        try (Connection direct = connect(directUrl);
                ResultSet open = direct.createStatement()
                        .executeQuery("SELECT count(*) FROM pg_stat_activity"
                                + " WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()")) {
            open.next();
            assertThat(open.getInt(1)).isBetween(1, 10);
        }
    }

    /** As an app does: who has waited for 3 s is told so, and tries again. */
    private static int readOften(String url) {
        for (int attempt = 1; ; attempt++) {
            try {
                return read(url);
            } catch (SQLException e) {
                if (attempt == ATTEMPTS || !e.getMessage().contains("query_wait_timeout")) {
                    throw new AssertionError(e);
                }
            }
        }
    }

    private static int read(String url) throws SQLException {
        int rows = 0;
        try (Connection connection = connect(url);
                PreparedStatement statement = connection.prepareStatement("SELECT name FROM product WHERE id = ?")) {
            for (int run = 1; run <= RUNS; run++) {
                statement.setLong(1, run);
                try (ResultSet result = statement.executeQuery()) {
                    rows += result.next() ? 1 : 0;
                }
            }
            return rows;
        }
    }

    @Test
    void aFullPoolRaisesTheAlarmAndTurnsAwayOnlyWhatNeedsTheDatabase() throws SQLException {
        List<Connection> taken = new ArrayList<>();
        try {
            try (var timeout = new ExtendedPoolTimeout()) {
                get(70).then().statusCode(200);
                for (int i = 0;
                        i
                                < pool.getConfiguration()
                                        .connectionPoolConfiguration()
                                        .maxSize();
                        i++) {
                    taken.add(pool.getConnection());
                }
            }
            get(71).then()
                    .statusCode(503)
                    .contentType("application/problem+json")
                    .header("Retry-After", matchesPattern("[1-9]\\d*"));
            get(70).then().statusCode(200).header("X-Cache", "hit");
            given().get("/q/health/ready")
                    .then()
                    .statusCode(200)
                    .body("checks.find { it.name == 'database' }.data.alarm", equalTo(true));
            given().get("/q/metrics").then().body(containsString("shop_database_alarm 1.0"));
        } finally {
            for (Connection connection : taken) {
                connection.close();
            }
        }
    }

    @Test
    void withoutADatabaseAReadIsTriedAgainAndWhatIsCachedIsServed() {
        assumeInstalled(PoolingProxy.isInstalled(), "no PgBouncer here; ./redtier test fetches it on Debian");
        try (var timeout = new ExtendedPoolTimeout()) {
            get(72).then().statusCode(200);
        }
        double before = repeats();
        proxy.kill();
        try {
            get(73).then()
                    .statusCode(503)
                    .contentType("application/problem+json")
                    .header("Retry-After", matchesPattern("[1-9]\\d*"));
            assertThat(repeats() - before).isEqualTo(2);
            get(72).then().statusCode(200).header("X-Cache", "hit");
            given().get("/q/health/ready").then().statusCode(200);
        } finally {
            proxy.restart();
        }
        // At once: no connection to the server that is gone is left in the pool.
        try (var timeout = new ExtendedPoolTimeout()) {
            get(73).then().statusCode(200);
        }
    }

    @Test
    void exportsTheStatisticsOfPgBouncer() throws SQLException {
        assumeInstalled(PoolingProxy.isInstalled(), "no PgBouncer here; ./redtier test fetches it on Debian");
        try (Connection borrower = connect(url)) {
            borrower.setAutoCommit(false);
            borrower.createStatement().execute("SELECT 1");

            eventually().untilAsserted(() -> {
                assertThat(metric("shop_pooler_servers_active")).isBetween(1.0, 10.0);
                assertThat(metric("shop_pooler_clients_active")).isGreaterThanOrEqualTo(1);
                assertThat(metric("shop_pooler_queries_total")).isPositive();
            });
        }
    }

    private static double repeats() {
        return metric("shop_database_repeats_total");
    }

    private static double metric(String name) {
        return given().get("/q/metrics")
                .asString()
                .lines()
                .filter(line -> line.startsWith(name))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }
}
