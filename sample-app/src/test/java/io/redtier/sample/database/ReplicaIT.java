package io.redtier.sample.database;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.Driver;

@Tag("outage")
class ReplicaIT {
    private static final String STANDS_BY = "SELECT pg_is_in_recovery()";

    /** What the replica of the demo begins with. */
    private static final Path BASE_BACKUP = Path.of("../dev/demo/postgres/BaseBackup.java");

    private static EmbeddedPostgres.Builder server() {
        return EmbeddedPostgres.builder().setServerConfig("listen_addresses", "127.0.0.1");
    }

    private static boolean answer(Database database, String sql, boolean fromReplica) {
        Database.Row<Boolean> first = columns -> columns.getBoolean(1);
        List<Boolean> rows = fromReplica ? database.queryReplica(sql, first) : database.query(sql, first);
        return rows.get(0);
    }

    @Test
    void readsGoToTheReplicaAndToThePrimaryWhileItIsAway(@TempDir Path folder) throws Exception {
        try (EmbeddedPostgres primary = server().start()) {
            Path data = folder.resolve("replica");
            copy(primary, data);
            EmbeddedPostgres replica =
                    server().setDataDirectory(data).setCleanDataDirectory(false).start();
            AtomicInteger asked = new AtomicInteger();
            try (replica) {
                Database database =
                        new Database(primary.getPostgresDatabase(), counted(replica.getPostgresDatabase(), asked), 4);
                assertThat(answer(database, STANDS_BY, true)).isTrue();
                assertThat(answer(database, STANDS_BY, false)).isFalse();
                assertThat(database.replicaReads()).isEqualTo(1);

                try (Connection connection = primary.getPostgresDatabase().getConnection();
                        Statement statement = connection.createStatement()) {
                    statement.execute("CREATE TABLE seen (id bigint)");
                }
                eventually("what is written reaches the replica")
                        .until(() -> answer(database, "SELECT to_regclass('seen') IS NOT NULL", true));

                replica.close();
                asked.set(0);
                assertThat(answer(database, STANDS_BY, true)).isFalse();
                assertThat(answer(database, STANDS_BY, true)).isFalse();
                assertThat(asked).as("tries of a replica that is away").hasValue(1);
            }
        }
    }

    private static DataSource counted(DataSource server, AtomicInteger connections) {
        return (DataSource) Proxy.newProxyInstance(
                ReplicaIT.class.getClassLoader(), new Class<?>[] {DataSource.class}, (proxy, method, arguments) -> {
                    connections.incrementAndGet();
                    try {
                        return method.invoke(server, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    private static void copy(EmbeddedPostgres primary, Path to) throws Exception {
        Path driver = Path.of(
                Driver.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        ProcessBuilder copy = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        driver.toString(),
                        BASE_BACKUP.toString(),
                        "--pgdata=" + to,
                        "--write-recovery-conf",
                        "--checkpoint=fast")
                .inheritIO();
        copy.environment()
                .putAll(Map.of(
                        "PGHOST", "127.0.0.1",
                        "PGPORT", Integer.toString(primary.getPort()),
                        "PGUSER", "postgres",
                        "PGPASSWORD", "it's \\ secret"));
        assertThat(copy.start().waitFor()).isZero();
    }
}
