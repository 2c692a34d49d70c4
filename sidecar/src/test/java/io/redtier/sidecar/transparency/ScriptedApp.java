package io.redtier.sidecar.transparency;

import io.redtier.sidecar.transparency.Exchange.Message;
import io.redtier.sidecar.transparency.Exchange.Script;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/** Plays the app's part of each exchange, in HTTP/1 or HTTP/2. */
final class ScriptedApp implements AutoCloseable {
    enum Refusal {
        REFUSED_STREAM,
        GOAWAY_BEFORE_STREAM,
        GOAWAY_AFTER_STREAM
    }

    final Map<String, Run> runs = new ConcurrentHashMap<>();

    private final ServerSocket server = new ServerSocket(0, 500, InetAddress.getByName("127.0.0.1"));
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final Map<Socket, Http2Connection> http2 = new ConcurrentHashMap<>();
    private final AtomicInteger streamsUntilRefusal = new AtomicInteger();
    private final Executor threads;
    private volatile Refusal refusal;

    ScriptedApp(Executor threads) throws IOException {
        this.threads = threads;
        start(() -> {
            while (true) {
                Socket socket = server.accept();
                start(() -> serve(socket));
            }
        });
    }

    int port() {
        return server.getLocalPort();
    }

    /** Applies the refusal once, to the stream with this position among the next ones. */
    void refuse(Refusal how, int position) {
        refusal = how;
        streamsUntilRefusal.set(position);
    }

    /** Closes all connections as an idle timeout does, with GOAWAY in HTTP/2. */
    void closeConnections() {
        for (Socket socket : sockets) {
            ignoreClosed(() -> {
                try (socket) {
                    Http2Connection connection = http2.get(socket);
                    if (connection != null) {
                        connection.goAway();
                    }
                    // Unlike close, this does not wait for the reading thread.
                    socket.shutdownOutput();
                }
            });
        }
    }

    private void serve(Socket socket) throws IOException {
        sockets.add(socket);
        try (socket) {
            socket.setTcpNoDelay(true);
            BufferedInputStream input = new BufferedInputStream(socket.getInputStream());
            input.mark(Http2Connection.PREFACE.length);
            if (Arrays.equals(input.readNBytes(Http2Connection.PREFACE.length), Http2Connection.PREFACE)) {
                Http2Connection connection = new Http2Connection(socket);
                http2.put(socket, connection);
                connection.read(input, stream -> ignoreClosed(() -> accept(stream)));
            } else {
                input.reset();
                Http1Connection connection = new Http1Connection(socket, input);
                while (connection.isReusable()) {
                    process(connection);
                }
            }
        } finally {
            sockets.remove(socket);
            http2.remove(socket);
        }
    }

    private void accept(Http2Stream stream) throws IOException {
        if (streamsUntilRefusal.decrementAndGet() != 0) {
            start(() -> process(stream));
        } else if (refusal == Refusal.REFUSED_STREAM) {
            stream.abort(Wire.REFUSED_STREAM);
        } else if (refusal == Refusal.GOAWAY_BEFORE_STREAM) {
            stream.connection.goAway(stream.id - 2);
        } else {
            stream.connection.goAway(stream.id);
            start(() -> process(stream));
        }
    }

    private void process(Wire wire) throws IOException {
        Received request = new Received();
        request.head = wire.readHead();
        Run run = runs.get(request.head.get(Run.HEADER));
        if (run == null) {
            throw new IOException("the request belongs to an earlier seed");
        }
        run.requests.add(request);
        try {
            play(run, wire, request);
        } catch (IOException e) {
            request.failed(e);
            throw e;
        } finally {
            run.monitor.update(() -> run.requestsFinished++);
        }
        if (run.exchange.script() == Script.REJECTS_UPLOAD) {
            wire.stopReading();
        }
    }

    private static void play(Run run, Wire wire, Received request) throws IOException {
        Exchange exchange = run.exchange;
        Message response = exchange.response();
        if (request.head.has("expect")) {
            wire.writeHead(Head.EMPTY.with(":status", 100), false);
        }
        if (exchange.script() == Script.DIALOG) {
            converse(exchange, wire, request);
            return;
        }
        request.read(wire, exchange.request().length(1));
        run.monitor.update(() -> run.appHasFirstPart = true);
        if (exchange.script() != Script.REJECTS_UPLOAD && exchange.script() != Script.RESPONDS_FIRST) {
            request.readAll(wire);
        }
        for (Head interim : exchange.interim()) {
            wire.writeHead(interim, false);
        }
        switch (exchange.script()) {
            case EVENTS -> {
                wire.writeHead(response.head(), false);
                for (int part = 0; part < response.parts().size(); part++) {
                    run.awaitClient(part);
                    wire.write(response.parts().get(part));
                }
                wire.end(response.trailers());
            }
            case RESPONDS_FIRST -> {
                response.writeTo(wire);
                request.readAll(wire);
            }
            case ABORTS_BEFORE_HEAD -> wire.abort(exchange.abort());
            case ABORTS_IN_BODY, ABORTS_IN_STREAM -> {
                wire.writeHead(response.head(), false);
                wire.write(response.parts().get(0));
                run.awaitClient(exchange.script() == Script.ABORTS_IN_STREAM ? 1 : -1);
                wire.abort(exchange.abort());
            }
            case CLIENT_LEAVES_DOWNLOAD -> {
                wire.writeHead(response.head(), false);
                ignoreClosed(() -> wire.write(response.parts().get(0)));
                wire.awaitAbort();
            }
            case APP_PAUSES -> {
                run.pause();
                response.writeTo(wire);
            }
            default -> response.writeTo(wire);
        }
    }

    private static void converse(Exchange exchange, Wire wire, Received request) throws IOException {
        Message response = exchange.response();
        wire.writeHead(response.head(), false);
        for (int part = 0; part < response.parts().size(); part++) {
            request.read(wire, exchange.request().length(part + 1));
            wire.write(response.parts().get(part));
        }
        wire.end(response.trailers());
        request.readAll(wire);
    }

    private interface Task {
        void run() throws IOException;
    }

    private void start(Task task) {
        threads.execute(() -> ignoreClosed(task));
    }

    private static void ignoreClosed(Task task) {
        try {
            task.run();
        } catch (IOException e) {
            // Connections close all the time. The runs record the effect on their exchanges.
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        closeConnections();
    }
}
