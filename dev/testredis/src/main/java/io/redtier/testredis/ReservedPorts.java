package io.redtier.testredis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Loopback ports that no other test gets, even while their server is stopped. Otherwise, the clients and sentinels of a
 * killed server could reach the server of a test in another JVM. A JVM reserves a TCP port by holding the UDP port of the
 * same number until it exits.
 */
public final class ReservedPorts {
    private static final int FIRST = 10_000;
    /** Linux gives the higher ports to clients. */
    private static final int LAST = 32_767;

    private static final List<DatagramSocket> RESERVATIONS = new ArrayList<>();

    private ReservedPorts() {}

    public static int next() {
        while (true) {
            int port = ThreadLocalRandom.current().nextInt(FIRST, LAST + 1);
            if (reserve(port)) {
                return port;
            }
        }
    }

    /** Also reserves the port of the cluster bus, which is 10,000 higher. */
    static int nextWithBus() {
        int port = next();
        while (!reserve(port + 10_000)) {
            port = next();
        }
        return port;
    }

    /** Returns false if the port is in use, reserved or out of range. */
    static synchronized boolean reserve(int port) {
        if (port > LAST) {
            return false;
        }
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket probe = new ServerSocket(port, 1, loopback)) {
            RESERVATIONS.add(new DatagramSocket(probe.getLocalPort(), loopback));
            return true;
        } catch (BindException e) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
