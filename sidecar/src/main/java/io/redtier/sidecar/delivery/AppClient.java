package io.redtier.sidecar.delivery;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import io.redtier.runtime.Job;
import io.redtier.runtime.trace.Tracing;
import io.redtier.sidecar.config.ApiConfig;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.impl.ConnectionBase;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** Posts jobs to the app, for threads that wait for the response. Thread-safe. */
final class AppClient {
    private static final int CONNECT_MILLIS = 5000;
    /** The policies' {@code workers} bound the connections. */
    private static final int MAX_CONNECTIONS = 10_000;
    /** Servers close idle connections after two seconds or more. A job sent at that moment would lose an attempt. */
    private static final Duration MAX_IDLE = Duration.ofSeconds(1);

    private static final AttributeKey<Long> IDLE_SINCE = AttributeKey.valueOf("redtier-idle-since");

    private final Context context;
    private final HttpClient client;
    private final String host;
    private final int port;
    private final String authorization;
    private final Tracing tracing;

    /** Where the app last accepted a connection: {@link #host}, or the IPv6 loopback address. */
    private volatile String listeningOn;

    /**
     * The app's response.
     *
     * @param body  at most {@link Job#MAX_RESULT_BYTES}
     * @param whole whether that is all of the body
     */
    record Reply(int status, String contentType, Buffer body, boolean whole) {}

    AppClient(Vertx vertx, String host, ApiConfig config, Tracing tracing) {
        this.tracing = tracing;
        this.context = vertx.getOrCreateContext();
        this.client = vertx.createHttpClient(
                new HttpClientOptions().setConnectTimeout(CONNECT_MILLIS).setMaxHeaderSize(64 << 10),
                new PoolOptions().setHttp1MaxSize(MAX_CONNECTIONS));
        this.host = host;
        this.listeningOn = host;
        this.port = config.jobPort();
        this.authorization = "Bearer " + config.jobToken();
    }

    String address() {
        return host + ":" + port;
    }

    /** Also tries {@code ::1}, because on IPv6 clusters many apps listen only on {@code ::}. */
    boolean isListening() {
        return accepts(host) || (host.equals("127.0.0.1") && accepts("::1"));
    }

    private boolean accepts(String address) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, port), CONNECT_MILLIS);
            listeningOn = address;
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Posts JSON and waits for the response. An interrupt closes the connection.
     *
     * @throws ConnectException if nothing was sent
     * @throws IOException      if the connection broke before the status arrived
     */
    Reply post(String path, Buffer json) throws IOException, InterruptedException {
        Exchange exchange = new Exchange(path, json);
        context.runOnContext(now -> exchange.connect());
        try {
            return exchange.reply.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException known ? known : new IOException(e.getCause());
        } catch (InterruptedException e) {
            exchange.reply.cancel(false);
            context.runOnContext(now -> exchange.abort());
            throw e;
        }
    }

    /** One request, on the event loop. */
    private final class Exchange {
        private final CompletableFuture<Reply> reply = new CompletableFuture<>();
        private final String path;
        private final Buffer json;
        /** The span of the job's attempt, which is current on the thread that posts. Null if it is not sampled. */
        private final String traceParent = tracing.current().traceParent();

        private final Buffer body = Buffer.buffer(0);
        private HttpClientRequest open;
        private boolean whole = true;

        Exchange(String path, Buffer json) {
            this.path = path;
            this.json = json;
        }

        void connect() {
            client.request(new RequestOptions()
                            .setServer(SocketAddress.inetSocketAddress(port, listeningOn))
                            .setMethod(HttpMethod.POST)
                            .setHost(host)
                            .setPort(port)
                            .setURI(path))
                    .onSuccess(this::send)
                    .onFailure(failure -> reply.completeExceptionally(new ConnectException(failure.getMessage())));
        }

        private void send(HttpClientRequest request) {
            Channel channel = ((ConnectionBase) request.connection()).channel();
            request.exceptionHandler(reportedByTheResponse -> {});
            Long idleSince = channel.attr(IDLE_SINCE).get();
            if (idleSince == null) {
                request.connection().exceptionHandler(reportedByTheResponse -> {});
            }
            if (reply.isDone()) {
                request.connection().close();
            } else if (idleSince != null
                    && (!channel.isActive() || System.nanoTime() - idleSince > MAX_IDLE.toNanos())) {
                request.connection().close();
                connect();
            } else {
                open = request;
                if (traceParent != null) {
                    request.putHeader("traceparent", traceParent);
                }
                request.putHeader(HttpHeaders.CONTENT_TYPE, "application/json")
                        .putHeader(HttpHeaders.AUTHORIZATION, authorization)
                        .send(json)
                        .onSuccess(response -> receive(response, channel))
                        .onFailure(failure -> reply.completeExceptionally(new IOException(failure.getMessage())));
            }
        }

        private void receive(HttpClientResponse response, Channel channel) {
            channel.attr(IDLE_SINCE).set(System.nanoTime());
            response.handler(part -> {
                whole &= body.length() + part.length() <= Job.MAX_RESULT_BYTES;
                if (whole) {
                    body.appendBuffer(part);
                }
            });
            response.end().onComplete(end -> {
                open = null;
                channel.attr(IDLE_SINCE).set(System.nanoTime());
                reply.complete(new Reply(
                        response.statusCode(),
                        Objects.requireNonNullElse(response.getHeader(HttpHeaders.CONTENT_TYPE), ""),
                        body,
                        whole && end.succeeded()));
            });
        }

        void abort() {
            if (open != null) {
                open.reset();
            }
        }
    }
}
