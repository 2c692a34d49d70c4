package io.redtier.operator.connection;

import io.redtier.crds.conditions.ExternalRedisConditions.ExternalReady;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.leaderelection.Fence;
import io.redtier.runtime.contract.AddressRule;
import io.redtier.runtime.tls.NodeSocketFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** The one way to the nodes of RedisClusters, with the operator's time limits. Thread-safe; what it opens is not. */
@ApplicationScoped
public class NodeConnector {

    private final Duration connectTimeout;
    private final Duration readTimeout;
    private final Fence fence;
    private final AddressRule addresses;
    private final ServerGuard guard;

    @Inject
    public NodeConnector(OperatorConfig config, Fence fence, ServerGuard guard) {
        this(
                config.redis().connectTimeout(),
                config.redis().readTimeout(),
                fence,
                AddressRule.parse(config.egress().orElse("")),
                guard);
    }

    public NodeConnector(OperatorConfig config, Fence fence) {
        this(config, fence, ServerGuard.NONE);
    }

    public NodeConnector(Duration connectTimeout, Duration readTimeout, Fence fence) {
        this(connectTimeout, readTimeout, fence, AddressRule.DEFAULT, ServerGuard.NONE);
    }

    private NodeConnector(
            Duration connectTimeout, Duration readTimeout, Fence fence, AddressRule addresses, ServerGuard guard) {
        this.addresses = addresses;
        this.guard = guard;
        this.connectTimeout = connectTimeout;
        this.readTimeout = readTimeout;
        this.fence = fence;
    }

    /**
     * Connects and logs in.
     *
     * @param user null for the default one
     * @param password null where none is needed
     * @throws redis.clients.jedis.exceptions.JedisException if the node does not answer in time, refuses the password or
     *     can't prove who it is
     * @throws IllegalStateException if this process may not act
     */
    public Jedis open(HostAndPort node, String user, String password, Transport transport) {
        return open(node, user, password, transport, rules(transport));
    }

    /** Opens a connection on which long key names arrive shortened; see {@link ShortenedStrings}. */
    public Jedis openForScan(HostAndPort node, String user, String password, Transport transport) {
        return open(node, user, password, transport, rules(transport).shorteningStrings());
    }

    private SocketRules rules(Transport transport) {
        return transport
                .requester()
                .map(requester -> new SocketRules(address -> check(requester, address), false))
                .orElse(SocketRules.POD);
    }

    private void check(Requester requester, InetAddress address) {
        try {
            addresses.require(address);
        } catch (AddressRule.DeniedException e) {
            throw new ConnectionDeniedException(ExternalReady.ADDRESS_NOT_ALLOWED, e.getMessage());
        }
        guard.checkAddress(requester, address);
    }

    /** Every connection is checked, because a name or a proxy can lead to another server each time. */
    private Jedis open(HostAndPort node, String user, String password, Transport transport, SocketRules rules) {
        if (transport.requester().isEmpty()) {
            return logIn(node, user, password, transport, rules);
        }
        try {
            Stream.of(InetAddress.getAllByName(node.getHost())).forEach(rules.addressCheck());
        } catch (UnknownHostException e) {
            throw new JedisConnectionException("cannot resolve " + node.getHost(), e);
        }
        Jedis jedis = logIn(node, user, password, transport, rules);
        try {
            guard.checkServer(transport.requester().get(), jedis.info("server"));
            return jedis;
        } catch (RuntimeException e) {
            jedis.close();
            throw e;
        }
    }

    private Jedis logIn(HostAndPort node, String user, String password, Transport transport, SocketRules rules) {
        if (transport.tls().isEmpty()) {
            return connect(node, config(user, password, Optional.empty()), rules, true);
        }
        if (transport.plain()) {
            // First: a server without TLS waits for the rest of what it does not understand.
            try {
                return connect(node, config(user, password, Optional.empty()), rules, false);
            } catch (JedisConnectionException e) {
                if (!ConnectionRefusal.isClosed(e)) {
                    throw e;
                }
            }
        }
        return connect(node, config(user, password, transport.tls()), rules, false);
    }

    /**
     * The certificate that a server shows. Nothing is said to it.
     *
     * @throws IOException if it shows none that can be verified
     */
    public X509Certificate certificate(HostAndPort node, Transport.Tls tls) throws IOException {
        Socket plain = new Socket();
        try (plain) {
            plain.connect(new InetSocketAddress(node.getHost(), node.getPort()), (int) connectTimeout.toMillis());
            plain.setSoTimeout((int) readTimeout.toMillis());
            SSLSocket socket = (SSLSocket) new NodeSocketFactory(tls::authorities, tls::identity, tls.host())
                    .createSocket(plain, node.getHost(), node.getPort(), true);
            socket.startHandshake();
            return (X509Certificate) socket.getSession().getPeerCertificates()[0];
        }
    }

    /** @param explains whether a server that closes the connection is asked once more why */
    private Jedis connect(HostAndPort node, DefaultJedisClientConfig config, SocketRules rules, boolean explains) {
        Jedis jedis = FencedConnection.open(node, config, fence, rules);
        try {
            jedis.connect();
            return jedis;
        } catch (JedisConnectionException e) {
            jedis.close();
            throw explains ? ConnectionRefusal.explained(e, node, connectTimeout, readTimeout) : e;
        } catch (RuntimeException e) {
            jedis.close();
            throw e;
        }
    }

    @SuppressWarnings("deprecation") // SslOptions compares certificates with the address alone
    private DefaultJedisClientConfig config(String user, String password, Optional<Transport.Tls> tls) {
        DefaultJedisClientConfig.Builder config = DefaultJedisClientConfig.builder()
                .connectionTimeoutMillis((int) connectTimeout.toMillis())
                .socketTimeoutMillis((int) readTimeout.toMillis())
                .serverDefaultProtocol()
                .user(user)
                .password(password);
        tls.ifPresent(with -> {
            if (with.authorities().isEmpty()) {
                config.ssl(true)
                        .sslSocketFactory(NodeSocketFactory.withPublicCas(with.host()))
                        .sslParameters(NodeSocketFactory.verification());
            } else {
                config.ssl(true)
                        .sslSocketFactory(new NodeSocketFactory(with::authorities, with::identity, with.host()))
                        .sslParameters(NodeSocketFactory.verification());
            }
        });
        return config.build();
    }
}
