package io.redtier.relay.source;

import io.redtier.relay.api.RelayConfig.Login;
import io.redtier.relay.api.RelayConfig.Source;
import io.redtier.relay.api.RelayConfig.Tls;
import io.redtier.relay.api.RelayStatus.Reason;
import io.redtier.runtime.contract.AddressRule;
import io.redtier.runtime.protocol.ErrorReplyException;
import io.redtier.runtime.protocol.NodeAddress;
import io.redtier.runtime.protocol.RespConnection;
import io.redtier.runtime.tls.NodeSocketFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLSocketFactory;

/** Opens authenticated connections to the servers of the source. Thread-safe. */
public final class Connector {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final Source source;
    private final AddressRule addresses;
    private final List<NodeAddress> endpoints;
    private final SSLSocketFactory tls;

    public Connector(Source source, AddressRule addresses) {
        this.addresses = addresses;
        this.source = source;
        this.endpoints = source.endpoints().stream().map(NodeAddress::parse).toList();
        this.tls = source.tls() == null
                ? null
                : sockets(source.tls(), endpoints.get(0).host());
    }

    private static SSLSocketFactory sockets(Tls tls, String host) {
        if (tls.caPem() == null) {
            return NodeSocketFactory.withPublicCas(host);
        }
        String identity = tls.certPem() == null || tls.keyPem() == null ? "" : tls.certPem() + "\n" + tls.keyPem();
        return new NodeSocketFactory(tls::caPem, () -> identity, host);
    }

    public Source source() {
        return source;
    }

    List<NodeAddress> endpoints() {
        return endpoints;
    }

    /** Connects to a Redis node. */
    public RespConnection node(NodeAddress address) throws ProblemException {
        return open(address, source.login(), "auth.secretRef");
    }

    RespConnection sentinel(NodeAddress address) throws ProblemException {
        return open(address, source.sentinelLogin(), "sentinel.secretRef");
    }

    private RespConnection open(NodeAddress address, Login login, String field) throws ProblemException {
        RespConnection connection;
        try {
            addresses.require(InetAddress.getAllByName(address.host()));
            connection = RespConnection.open(address.host(), address.port(), tls, TIMEOUT);
        } catch (IOException e) {
            throw ProblemException.of(address, "connections", e);
        }
        try {
            // The name can have resolved differently the second time.
            addresses.require(InetAddress.getByName(connection.peer()));
            if (login != null && (login.user() == null || login.user().isEmpty())) {
                connection.call("AUTH", login.password());
            } else if (login != null) {
                connection.call("AUTH", login.user(), login.password());
            }
            return connection;
        } catch (ErrorReplyException e) {
            connection.close();
            if (e.getMessage().startsWith("ERR max number of clients")) {
                throw ProblemException.of(address, "AUTH", new IOException("too many clients", e));
            }
            // The reply is not quoted, because it can repeat the password.
            throw new ProblemException(
                    Reason.AuthenticationFailed,
                    "the source rejects the credentials; correct the Secret in spec." + field
                            + " of the ExternalRedis (" + address + ")");
        } catch (IOException e) {
            connection.close();
            throw ProblemException.of(address, "AUTH", e);
        }
    }
}
