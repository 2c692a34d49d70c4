package io.redtier.sample;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.AgroalConnectionPoolConfiguration;
import io.quarkus.arc.Arc;
import java.time.Duration;

/**
 * Extends the time for which the shop waits for a database connection, while a test prepares an outage. On a busy machine, opening
 * a connection can take longer than the production timeout of one second.
 */
public final class ExtendedPoolTimeout implements AutoCloseable {
    private final AgroalConnectionPoolConfiguration pool = Arc.container()
            .instance(AgroalDataSource.class)
            .get()
            .getConfiguration()
            .connectionPoolConfiguration();
    private final Duration original = pool.acquisitionTimeout();

    public ExtendedPoolTimeout() {
        pool.setAcquisitionTimeout(Duration.ofSeconds(20));
    }

    @Override
    public void close() {
        pool.setAcquisitionTimeout(original);
    }
}
