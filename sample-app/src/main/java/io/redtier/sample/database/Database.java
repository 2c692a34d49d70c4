package io.redtier.sample.database;

import io.quarkus.arc.InjectableInstance;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import javax.sql.DataSource;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/**
 * Runs single SQL statements, each in a transaction of its own. What the database can't have seen is tried again while another one
 * takes over; a write that may have been done is not. Thread-safe; its calls block.
 */
@ApplicationScoped
public class Database {
    private static final Logger LOG = Logger.getLogger(Database.class);

    /** Of all threads that answer requests, one in so many may wait for a database to come back. */
    private static final int THREADS_PER_WAITING = 4;

    /** For how long a replica that did not answer is left alone: to find that out takes seconds each time. */
    private static final Duration REPLICA_PAUSE = Duration.ofSeconds(5);

    private final DataSource primary;
    private final DataSource replica;
    private final FailoverRetry retry;
    private final LongAdder replicaReads = new LongAdder();
    private volatile long replicaFrom = System.nanoTime();

    /**
     * The database of the settings.
     *
     * @param replicas one where the settings name it
     * @param threads  that answer requests
     */
    @Inject
    Database(
            DataSource primary,
            @io.quarkus.agroal.DataSource("replica") InjectableInstance<DataSource> replicas,
            @ConfigProperty(name = "quarkus.thread-pool.max-threads") int threads) {
        this(primary, replicas.getHandle().getBean().isActive() ? replicas.get() : primary, threads);
    }

    /** The same of two servers; the primary twice where there is no replica. */
    Database(DataSource primary, DataSource replica, int threads) {
        this.primary = primary;
        this.replica = replica;
        this.retry = new FailoverRetry(
                Math.max(1, threads / THREADS_PER_WAITING), time -> TimeUnit.NANOSECONDS.sleep(time.toNanos()));
    }

    /** Makes a value of the row that a result stands at. */
    @FunctionalInterface
    public interface Row<T> {
        /** @throws SQLException when a column is missing or of another type */
        T read(ResultSet columns) throws SQLException;
    }

    /**
     * The rows that a statement returns, in order.
     *
     * @param sql       with a {@code ?} for each argument
     * @param row       what to make of a row
     * @param arguments one per {@code ?}
     * @throws DatabaseException when the database refuses or cannot be reached
     */
    public <T> List<T> query(String sql, Row<T> row, Object... arguments) {
        return retry.call(() -> run(primary, sql, row, arguments));
    }

    /**
     * The same for a {@code SELECT} whose answer may be a moment old: from the replica where there is one, so that the primary has
     * its time for what only it can do; from the primary while the replica is away.
     */
    @SuppressWarnings("ReferenceEquality") // Identity is intended.
    public <T> List<T> queryReplica(String sql, Row<T> row, Object... arguments) {
        if (replica != primary && System.nanoTime() - replicaFrom >= 0) {
            try {
                List<T> rows = run(replica, sql, row, arguments);
                replicaReads.increment();
                return rows;
            } catch (DatabaseException e) {
                if (!e.isTemporary()) {
                    throw e;
                }
                replicaFrom = System.nanoTime() + REPLICA_PAUSE.toNanos();
                LOG.warnf("the primary answers in place of the replica: %s", e.getMessage());
            }
        }
        return query(sql, row, arguments);
    }

    /** How many requests wait for a database to come back. */
    int waiting() {
        return retry.waiting();
    }

    /** How often a statement was sent again since the start, because it met no database. */
    long repeats() {
        return retry.repeats();
    }

    /** How often the replica has answered since the start. */
    long replicaReads() {
        return replicaReads.sum();
    }

    private static <T> List<T> run(DataSource database, String sql, Row<T> row, Object... arguments) {
        boolean harmless = true;
        try (Connection connection = database.getConnection();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < arguments.length; i++) {
                statement.setObject(i + 1, arguments[i]);
            }
            harmless = isRead(sql);
            try (ResultSet result = statement.executeQuery()) {
                List<T> rows = new ArrayList<>();
                while (result.next()) {
                    rows.add(row.read(result));
                }
                return rows;
            }
        } catch (SQLException e) {
            throw new DatabaseException(e, harmless);
        }
    }

    private static boolean isRead(String sql) {
        return sql.stripLeading().regionMatches(true, 0, "SELECT", 0, "SELECT".length());
    }
}
