package io.redtier.relay.api;

import io.redtier.runtime.protocol.RespConnection;
import java.io.IOException;
import java.time.Duration;
import javax.net.ssl.SSLSocketFactory;

/** The operator's connection to a relay. Must be closed; not thread-safe. */
public final class RelayClient implements AutoCloseable {
    /** The user that the operator authenticates as. */
    public static final String USER = "redtier-operator";

    private final RespConnection connection;

    private RelayClient(RespConnection connection) {
        this.connection = connection;
    }

    /**
     * Connects and authenticates.
     *
     * @param port the port of any shard
     * @param tls  null without TLS
     */
    public static RelayClient connect(String host, int port, String operatorKey, SSLSocketFactory tls, Duration timeout)
            throws IOException {
        RespConnection connection = RespConnection.open(host, port, tls, timeout);
        try {
            connection.call("AUTH", USER, operatorKey);
            return new RelayClient(connection);
        } catch (IOException e) {
            connection.close();
            throw e;
        }
    }

    /** Returns the status of all shards. */
    public RelayStatus status() throws IOException {
        try {
            return RelayStatus.fromJson(connection.call("RELAY", "STATUS").text());
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Puts a configuration into effect immediately. It stays in effect until the relay's file changes. */
    public void apply(RelayConfig config) throws IOException {
        connection.call("RELAY", "APPLY", config.toJson());
    }

    @Override
    public void close() {
        connection.close();
    }
}
