package io.redtier.sidecar.transparency;

import java.io.InterruptedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** One execution of an exchange, directly or through the sidecar. The client and the app record it here, and wait for each other. */
final class Run {
    /** The request header by which the app finds the run. */
    static final String HEADER = "x-run";

    final String id;
    final Exchange exchange;
    final Received response = new Received();

    /** Each request that the app has processed. More than one is a repeat. */
    final List<Received> requests = new CopyOnWriteArrayList<>();

    /** Completes when the script reaches its pause, or ends. */
    final CompletableFuture<Void> paused = new CompletableFuture<>();

    final CompletableFuture<Void> resumed = new CompletableFuture<>();

    /** Guards the following fields. */
    final Monitor monitor = new Monitor();

    boolean requestSent;
    boolean appHasFirstPart;
    int requestsFinished;

    /** The parts of the response that the client has received, or -1 before its head. */
    int clientParts = -1;

    Run(String id, Exchange exchange) {
        this.id = id;
        this.exchange = exchange;
    }

    boolean hasExpectedStatus() {
        return response.head.get(":status").equals(exchange.response().head().get(":status"));
    }

    void pause() {
        paused.complete(null);
        resumed.join();
    }

    void awaitClient(int parts) throws InterruptedIOException {
        monitor.await(() -> clientParts >= parts);
    }
}
