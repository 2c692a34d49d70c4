package io.redtier.operator.externalredis;

import io.redtier.crds.conditions.ExternalRedisConditions.ExternalReady;
import io.redtier.crds.externalredis.ExternalAddresses;
import io.redtier.operator.connection.ConnectionDeniedException;
import io.redtier.operator.connection.NodeConnector;
import io.redtier.operator.connection.Transport;
import io.redtier.operator.externalredis.ExternalAccess.Login;
import io.redtier.operator.status.Brief;
import jakarta.enterprise.context.ApplicationScoped;
import java.net.UnknownHostException;
import java.util.Optional;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/** Connects to the servers of an ExternalRedis, and finds out why where that fails. Thread-safe. */
@ApplicationScoped
public class Servers {

    private final NodeConnector connector;

    public Servers(NodeConnector connector) {
        this.connector = connector;
    }

    /**
     * How a server is reached.
     *
     * @param address {@code host:port}
     * @param login empty if no password is needed
     * @param loginField where the spec names the login
     */
    record Target(String address, Optional<Login> login, String loginField, Transport transport) {}

    /**
     * Connects and logs in.
     *
     * @throws Obstacle if that fails
     */
    Jedis open(Target target) throws Obstacle {
        try {
            Jedis jedis = connector.open(
                    HostAndPort.from(target.address()),
                    target.login().map(Login::user).orElse(null),
                    target.login().map(Login::password).orElse(null),
                    target.transport());
            try {
                jedis.ping();
                return jedis;
            } catch (JedisException e) {
                jedis.close();
                throw e;
            }
        } catch (ConnectionDeniedException e) {
            throw new Obstacle(e.reason(), target.address() + ": " + e.getMessage());
        } catch (JedisDataException e) {
            throw Refusals.ofLogin(target, Brief.quote(e.getMessage()));
        } catch (JedisConnectionException e) {
            throw unreachable(target, e);
        }
    }

    private Obstacle unreachable(Target target, JedisConnectionException failure) {
        if (failure.getCause() instanceof UnknownHostException) {
            return Refusals.ofUnknownHost(target);
        }
        if (Refusals.isTimeoutOfConnecting(failure)) {
            return Refusals.ofConnection(target, failure);
        }
        boolean encrypted = target.transport().tls().isPresent();
        if (encrypted && speaks(target, Transport.PLAIN)) {
            return new Obstacle(
                    ExternalReady.NO_TLS,
                    target.address() + " does not use TLS; remove spec.tls, or use the server's TLS port");
        }
        if (!encrypted && speaks(target, Transport.tls("", ExternalAddresses.host(target.address()), ""))) {
            return new Obstacle(
                    ExternalReady.TLS_NEEDED,
                    target.address()
                            + " requires TLS; set tls: {}, or for a custom CA tls: {secretRef: {name: SECRET}} with"
                            + " its ca.crt");
        }
        return Refusals.ofConnection(target, failure);
    }

    /** Whether anything of the protocol comes back; no password is sent. */
    private boolean speaks(Target target, Transport transport) {
        Transport checked =
                target.transport().requester().map(transport::onBehalfOf).orElse(transport);
        try (Jedis jedis = connector.open(HostAndPort.from(target.address()), null, null, checked)) {
            jedis.ping();
            return true;
        } catch (ConnectionDeniedException e) {
            return false;
        } catch (JedisDataException e) {
            return true;
        } catch (JedisConnectionException e) {
            return transport.tls().isPresent() && Refusals.isOfTls(e);
        }
    }
}
