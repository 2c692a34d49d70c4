package io.redtier.sidecar.transparency;

import io.redtier.sidecar.transparency.Exchange.Message;
import io.redtier.sidecar.transparency.Exchange.Protocol;
import io.redtier.sidecar.transparency.Exchange.Script;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;

/** Plays the client's part of each exchange, and never retries. Reuses HTTP/1 connections, and shares one HTTP/2 connection. */
final class ScriptedClient implements AutoCloseable {
    private final int port;
    private final Executor threads;
    private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
    private final Queue<Http1Connection> idle = new ConcurrentLinkedQueue<>();
    private Http2Connection shared;

    ScriptedClient(int port, Executor threads) {
        this.port = port;
        this.threads = threads;
    }

    /** Returns when the client and the app have finished the run. */
    void play(Run run, Protocol protocol) {
        try {
            Wire wire = protocol == Protocol.HTTP_2 ? openStream() : openHttp1();
            try {
                play(run, wire, protocol == Protocol.HTTP_1_0 ? "HTTP/1.0" : "HTTP/1.1");
            } catch (IOException e) {
                run.response.failed(e);
            }
            boolean clean = run.response.end.equals(Received.COMPLETE)
                    && run.hasExpectedStatus()
                    && run.exchange.script() != Script.REJECTS_UPLOAD;
            if (wire instanceof Http1Connection connection) {
                if (clean && connection.isReusable()) {
                    idle.add(connection);
                } else {
                    wire.abort(Wire.CLOSE);
                }
            } else if (!clean && wire instanceof Http2Stream stream && stream.connection.isReusable()) {
                wire.abort(Wire.CANCEL);
            }
        } catch (IOException e) {
            // The connection was refused, which leaves the response empty, or has closed after the exchange.
        }
        run.paused.complete(null);
        run.monitor.update(() -> run.clientParts = Integer.MAX_VALUE);
        try {
            run.monitor.await(() -> run.requestsFinished == run.requests.size());
        } catch (IOException e) {
            run.requests.forEach(request -> request.failed(e));
        }
    }

    private static void play(Run run, Wire wire, String version) throws IOException {
        Script script = run.exchange.script();
        Message request = run.exchange.request();
        Message expected = run.exchange.response();
        Received response = run.response;
        Head head = request.head().with(Run.HEADER, run.id).with(":version", version);
        wire.writeHead(head, request.isHeadOnly());
        if (head.has("expect")) {
            response.interim.add(wire.readHead());
        }
        switch (script) {
            case DIALOG -> {}
            case REJECTS_UPLOAD, RESPONDS_FIRST -> wire.write(request.parts().get(0));
            case CLIENT_LEAVES_UPLOAD, CLIENT_PAUSES_UPLOAD -> {
                wire.write(request.parts().get(0));
                run.monitor.await(() -> run.appHasFirstPart);
                run.pause();
                if (script == Script.CLIENT_LEAVES_UPLOAD) {
                    return;
                }
                request.writeFrom(1, wire);
            }
            default -> request.writeFrom(0, wire);
        }
        run.monitor.update(() -> run.requestSent = true);
        for (response.head = wire.readHead(); response.head.isInterim(); response.head = wire.readHead()) {
            response.interim.add(response.head);
            response.head = Head.EMPTY;
        }
        if (script == Script.CLIENT_PAUSES_DOWNLOAD || script == Script.CLIENT_LEAVES_DOWNLOAD) {
            run.pause();
            if (script == Script.CLIENT_LEAVES_DOWNLOAD) {
                return;
            }
        }
        for (int part = 0; part < expected.parts().size(); part++) {
            run.monitor.update(() -> run.clientParts++);
            if (script == Script.DIALOG && run.hasExpectedStatus()) {
                wire.write(request.parts().get(part));
                if (part == request.parts().size() - 1 && !head.has("upgrade")) {
                    wire.end(request.trailers());
                }
            }
            response.read(wire, expected.length(part + 1));
        }
        response.readAll(wire);
        if (script == Script.RESPONDS_FIRST) {
            request.writeFrom(1, wire);
        }
    }

    private Wire openHttp1() throws IOException {
        Http1Connection kept = idle.poll();
        if (kept != null) {
            return kept;
        }
        Socket socket = connect();
        return new Http1Connection(socket, new BufferedInputStream(socket.getInputStream()));
    }

    private synchronized Wire openStream() throws IOException {
        if (shared == null || !shared.isReusable()) {
            Socket socket = connect();
            socket.getOutputStream().write(Http2Connection.PREFACE);
            Http2Connection connection = new Http2Connection(socket);
            InputStream input = new BufferedInputStream(socket.getInputStream());
            threads.execute(() -> connection.read(input, pushed -> {}));
            shared = connection;
        }
        return new Http2Stream(shared, 0);
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket("127.0.0.1", port);
        sockets.add(socket);
        socket.setTcpNoDelay(true);
        return socket;
    }

    @Override
    public void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
