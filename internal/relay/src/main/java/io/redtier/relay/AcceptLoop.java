package io.redtier.relay;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes the connections of a server socket to a handler, until the socket is closed or the thread is interrupted. */
record AcceptLoop(ServerSocket server, Consumer<Socket> handler) implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(AcceptLoop.class);

    /** Without a free file descriptor, every attempt fails immediately. */
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMillis(100);

    @Override
    public void run() {
        boolean failing = false;
        while (!Thread.currentThread().isInterrupted()) {
            try {
                handler.accept(server.accept());
                if (failing) {
                    LOG.info("Port {} accepts connections again", server.getLocalPort());
                }
                failing = false;
            } catch (IOException e) {
                if (server.isClosed()) {
                    return;
                }
                if (!failing) {
                    LOG.warn(
                            "Port {} cannot accept connections: {}. The relay keeps trying; restart its pod if this persists.",
                            server.getLocalPort(),
                            e.getMessage());
                }
                failing = true;
                pause();
            }
        }
    }

    private static void pause() {
        try {
            Thread.sleep(PAUSE_AFTER_FAILURE.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
