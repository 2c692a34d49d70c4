package io.redtier.runtime.tls;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * Opens TLS connections to the nodes of one RedisCluster. Sentinels and nodes of a Redis Cluster name each other by
 * address, and a pod may have an address that no certificate names yet. So whatever the address is, the certificate must
 * name the host by which the RedisCluster is known. Thread-safe.
 */
public final class NodeSocketFactory extends SSLSocketFactory {

    private static final Pattern IP_ADDRESS = Pattern.compile("[0-9.]+|.*:.*");
    private static final Pattern HOST_NAME =
            Pattern.compile("(?i)([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\\.)*[a-z]([a-z0-9-]{0,61}[a-z0-9])?");

    /**
     * Java links each TLS session to the session that resumes it, so one open connection would keep the sessions of all
     * later connections in memory. A new context ends that chain, at the cost of a full handshake.
     */
    private static final int CONNECTIONS_PER_CONTEXT = 32;

    private final Supplier<String> authorities;
    private final Supplier<String> identity;
    private final String host;
    private final boolean publicCas;
    private volatile Trust last;

    /** What was made of some certificates. */
    private record Trust(String authorities, String identity, SSLContext context, AtomicInteger connections) {}

    /** For a client that shows no certificate of its own. */
    public NodeSocketFactory(Supplier<String> authorities, String host) {
        this(authorities, () -> "", host);
    }

    /**
     * Both are asked for each connection, since they are renewed.
     *
     * @param authorities trusted certificates in PEM
     * @param identity the client's own certificate with its key, in PEM; empty for none
     * @param host that the certificate of each node must name
     */
    public NodeSocketFactory(Supplier<String> authorities, Supplier<String> identity, String host) {
        this(authorities, identity, host, false);
    }

    private NodeSocketFactory(Supplier<String> authorities, Supplier<String> identity, String host, boolean publicCas) {
        this.authorities = authorities;
        this.identity = identity;
        this.host = host;
        this.publicCas = publicCas;
    }

    /**
     * Returns a factory that trusts the CAs of Java's trust store. A certificate must name the address of its node. If
     * that is an IP address, the certificate may name the endpoint instead, as on managed services that announce their
     * nodes by IP address.
     *
     * @param endpoint the host that the user has configured
     */
    public static NodeSocketFactory withPublicCas(String endpoint) {
        return new NodeSocketFactory(() -> "", () -> "", endpoint, true);
    }

    /** Parameters by which Java compares the certificate with the host. */
    public static SSLParameters verification() {
        SSLParameters parameters = new SSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        return parameters;
    }

    @Override
    public Socket createSocket(Socket connected, String address, int port, boolean autoClose) throws IOException {
        SSLSocket socket = (SSLSocket)
                trusting().getSocketFactory().createSocket(connected, publicCas ? address : host, port, autoClose);
        socket.setSSLParameters(parameters(address));
        return socket;
    }

    /** Returns the client's side of a non-blocking connection, which verifies the node as a socket does. */
    public SSLEngine createEngine(String address, int port) throws IOException {
        SSLEngine engine = trusting().createSSLEngine(publicCas ? address : host, port);
        engine.setUseClientMode(true);
        engine.setSSLParameters(parameters(address));
        return engine;
    }

    private SSLParameters parameters(String address) {
        SSLParameters parameters = verification();
        if (publicCas
                && IP_ADDRESS.matcher(address).matches()
                && HOST_NAME.matcher(host).matches()) {
            // Java compares the certificate with the server name (SNI) first, and then with the address.
            parameters.setServerNames(List.of(new SNIHostName(host)));
        }
        return parameters;
    }

    @Override
    public Socket createSocket(String address, int port) throws IOException {
        return createSocket(new Socket(address, port), address, port, true);
    }

    @Override
    public Socket createSocket(InetAddress address, int port) throws IOException {
        return createSocket(new Socket(address, port), host, port, true);
    }

    @Override
    public Socket createSocket(String address, int port, InetAddress local, int localPort) throws IOException {
        return createSocket(InetAddress.getByName(address), port, local, localPort);
    }

    @Override
    public Socket createSocket(InetAddress address, int port, InetAddress local, int localPort) throws IOException {
        Socket socket = new Socket();
        socket.bind(new InetSocketAddress(local, localPort));
        socket.connect(new InetSocketAddress(address, port));
        return createSocket(socket, host, port, true);
    }

    @Override
    public String[] getDefaultCipherSuites() {
        return ((SSLSocketFactory) SSLSocketFactory.getDefault()).getDefaultCipherSuites();
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return ((SSLSocketFactory) SSLSocketFactory.getDefault()).getSupportedCipherSuites();
    }

    private SSLContext trusting() throws IOException {
        String now = authorities.get();
        String own = identity.get();
        Trust trust = last;
        if (trust == null
                || trust.connections().incrementAndGet() > CONNECTIONS_PER_CONTEXT
                || !trust.authorities().equals(now)
                || !trust.identity().equals(own)) {
            SSLContext context = publicCas ? PemContext.withPublicCas() : PemContext.of(now, own);
            trust = new Trust(now, own, context, new AtomicInteger(1));
            last = trust;
        }
        return trust.context();
    }
}
