package io.redtier.sidecar.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;

/**
 * Tests whether the host lets an address connect to loopback. The rules of the kubelet and kube-proxy drop such packets on
 * a node's own network. The app takes no part in the test, so clients cannot change the result by overloading it.
 */
final class LoopbackProbe {
    /** The kernel completes a permitted connection immediately, so only a dropped one blocks the caller. */
    private static final int TIMEOUT_MILLIS = 500;

    private LoopbackProbe() {}

    /** Returns false only if a connection was attempted and failed. */
    static boolean isPermitted(InetAddress source, InetAddress loopback) {
        if (source.isLoopbackAddress()) {
            return true;
        }
        try (ServerSocket server = new ServerSocket(0, 1, loopback);
                Socket socket = new Socket()) {
            socket.bind(new InetSocketAddress(source, 0));
            return connects(socket, new InetSocketAddress(loopback, server.getLocalPort()));
        } catch (IOException e) {
            return true;
        }
    }

    private static boolean connects(Socket socket, InetSocketAddress server) {
        try {
            socket.connect(server, TIMEOUT_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
