package io.redtier.sidecar.delivery;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import io.redtier.runtime.Job;
import io.redtier.runtime.queue.JobTrace;
import io.redtier.sidecar.config.ApiConfig;
import io.redtier.sidecar.http.AppAddress;
import io.redtier.sidecar.internals.Channels;
import io.redtier.sidecar.internals.QueuedMessages;
import io.vertx.core.Context;
import io.vertx.core.MultiMap;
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
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;

/** Posts jobs to the app, on one event loop. Thread-safe, except for exchanges, which belong to that event loop. */
final class AppClient {
    private static final int CONNECT_MILLIS = 5000;
    /** The policies' {@code workers} bound the connections. */
    private static final int MAX_CONNECTIONS = 10_000;
    /** Servers close idle connections after two seconds or more. */
    private static final Duration MAX_IDLE = Duration.ofSeconds(1);

    private static final AttributeKey<Long> IDLE_SINCE = AttributeKey.valueOf("redtier-idle-since");

    private final Context context;
    private final HttpClient client;
    private final String host;
    private final int port;
    private final String authorization;
    private final AtomicInteger exchanges = new AtomicInteger();

    /** Where the app last accepted a connection: {@link #host}, or the IPv6 loopback address. */
    private volatile String listeningOn;

    /**
     * The app's response.
     *
     * @param body  at most {@link Job#MAX_RESULT_BYTES}
     * @param whole whether that is all of the body
     */
    record Reply(int status, MultiMap headers, Buffer body, boolean whole) {}

    /** Says that the app has reset the connection before any response, so it has not read the whole request. */
    static final class UnreadException extends IOException {
        private static final long serialVersionUID = 1L;

        UnreadException() {
            super("Connection reset");
        }
    }

    /**
     * A request to the app.
     *
     * @param reuse whether an open connection may be used
     */
    record Request(String path, JobTrace trace, boolean reuse) {}

    AppClient(Vertx vertx, String host, ApiConfig config) {
        this.context = vertx.getOrCreateContext();
        this.client = AppAddress.clientBuilder(vertx)
                .with(new HttpClientOptions().setConnectTimeout(CONNECT_MILLIS).setMaxHeaderSize(64 << 10))
                .with(new PoolOptions().setHttp1MaxSize(MAX_CONNECTIONS))
                .withConnectHandler(QueuedMessages::protect)
                .build();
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

    void runOnEventLoop(Runnable task) {
        context.runOnContext(now -> task.run());
    }

    /** Returns whether no exchange is in progress. */
    boolean isIdle() {
        return exchanges.get() == 0;
    }

    /**
     * Returns an exchange that posts JSON when it is connected.
     *
     * @param outcome is called once, with the response or with a failure: a {@link ConnectException} if nothing was sent, an
     *     {@link UnreadException} if the app has not read the request, or another {@link IOException} if the connection broke
     *     before the status arrived
     */
    Exchange prepare(Request request, Buffer json, BiConsumer<Reply, Exception> outcome) {
        return new Exchange(request, json, outcome);
    }

    /** One request. */
    final class Exchange {
        private final Request posted;
        private final BiConsumer<Reply, Exception> outcome;
        private final Buffer body = Buffer.buffer(0);
        /** Null after it was written. */
        private Buffer json;

        private HttpClientRequest open;
        private boolean whole = true;
        private boolean ended;

        private Exchange(Request posted, Buffer json, BiConsumer<Reply, Exception> outcome) {
            this.posted = posted;
            this.json = json;
            this.outcome = outcome;
            exchanges.incrementAndGet();
        }

        private void end(Reply reply, Exception failure) {
            if (!ended) {
                ended = true;
                exchanges.decrementAndGet();
                outcome.accept(reply, failure);
            }
        }

        /** Ends the exchange with a failure, and closes its connection if the response has not arrived. */
        void abort(Exception reason) {
            end(null, reason);
            if (open != null) {
                open.reset();
            }
        }

        void connect() {
            client.request(new RequestOptions()
                            .setServer(SocketAddress.inetSocketAddress(port, listeningOn))
                            .setMethod(HttpMethod.POST)
                            .setHost(host)
                            .setPort(port)
                            .setURI(posted.path()))
                    .onSuccess(this::send)
                    .onFailure(failure -> end(null, new ConnectException(failure.getMessage())));
        }

        private void send(HttpClientRequest request) {
            Channel channel = Channels.of(request.connection());
            request.exceptionHandler(reportedByTheResponse -> {});
            Long idleSince = channel.attr(IDLE_SINCE).get();
            if (idleSince == null) {
                request.connection().exceptionHandler(reportedByTheResponse -> {});
            }
            if (idleSince != null
                    && (!posted.reuse() || !channel.isActive() || System.nanoTime() - idleSince > MAX_IDLE.toNanos())) {
                request.connection().close();
                connect();
            } else if (ended) {
                request.connection().close();
            } else {
                write(request, channel);
            }
        }

        private void write(HttpClientRequest request, Channel channel) {
            open = request;
            UnreadRequests watcher = UnreadRequests.watch(channel);
            if (posted.trace().parent() != null) {
                request.putHeader("traceparent", posted.trace().parent());
            }
            if (posted.trace().state() != null) {
                request.putHeader("tracestate", posted.trace().state());
            }
            request.putHeader(HttpHeaders.CONTENT_TYPE, "application/json")
                    .putHeader(HttpHeaders.AUTHORIZATION, authorization)
                    .send(json)
                    .onSuccess(response -> receive(response, channel))
                    // Later, because the failure can arrive from within the write that reveals a reset.
                    .onFailure(failure -> context.runOnContext(now -> end(
                            null, watcher.isUnread() ? new UnreadException() : new IOException(failure.getMessage()))));
            json = null;
        }

        private void receive(HttpClientResponse response, Channel channel) {
            channel.attr(IDLE_SINCE).set(System.nanoTime());
            response.handler(part -> {
                whole &= body.length() + part.length() <= Job.MAX_RESULT_BYTES;
                if (whole) {
                    body.appendBuffer(part);
                }
            });
            response.end().onComplete(read -> {
                open = null;
                // Servers such as uvicorn close the connection after an error without saying so.
                channel.attr(IDLE_SINCE)
                        .set(System.nanoTime() - (response.statusCode() >= 500 ? MAX_IDLE.toNanos() : 0));
                end(new Reply(response.statusCode(), response.headers(), body, whole && read.succeeded()), null);
            });
        }
    }
}
