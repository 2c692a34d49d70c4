package io.redtier.sidecar.delivery;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import io.redtier.runtime.Job;
import io.redtier.runtime.queue.JobTrace;
import io.redtier.sidecar.config.ApiConfig;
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
import io.vertx.core.net.impl.ConnectionBase;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Posts jobs to the app, for threads that wait for the response. Thread-safe. */
final class AppClient {
    private static final int CONNECT_MILLIS = 5000;
    private static final int POLL_MILLIS = 10;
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
     * @param reuse   whether an open connection may be used
     * @param sending runs on the event loop, so that calls have the order in which the app receives the requests
     */
    record Request(String path, JobTrace trace, boolean reuse, Runnable sending) {}

    AppClient(Vertx vertx, String host, ApiConfig config) {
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

    /** Starts to post JSON. The caller must close the result. */
    Exchange post(Request request, Buffer json) {
        Exchange exchange = new Exchange(request, json);
        context.runOnContext(now -> exchange.connect());
        return exchange;
    }

    /** One request. Its private methods run on the event loop. */
    final class Exchange implements AutoCloseable {
        private final CompletableFuture<Reply> reply = new CompletableFuture<>();
        private final Request posted;
        private final Buffer body = Buffer.buffer(0);
        /** Null after it was written. */
        private Buffer json;

        private HttpClientRequest open;
        private boolean whole = true;

        private Exchange(Request posted, Buffer json) {
            this.posted = posted;
            this.json = json;
        }

        /**
         * Returns the response, or empty if it has not arrived within the time.
         *
         * @throws ConnectException if nothing was sent
         * @throws UnreadException  if the app has not read the request
         * @throws IOException      if the connection broke in another way before the status arrived
         */
        Optional<Reply> await(Duration time) throws IOException, InterruptedException {
            try {
                return Optional.of(reply.get(time.toNanos(), TimeUnit.NANOSECONDS));
            } catch (ExecutionException e) {
                throw e.getCause() instanceof IOException known ? known : new IOException(e.getCause());
            } catch (TimeoutException e) {
                return Optional.empty();
            }
        }

        /** As {@link #await}, until the event loop has read what has arrived so far. A stalled sidecar is not the app's fault. */
        Optional<Reply> awaitArrived() throws IOException, InterruptedException {
            CountDownLatch polled = new CountDownLatch(1);
            // The event loop polls its sockets before it runs a timer that it has set itself.
            context.runOnContext(now -> context.owner().setTimer(POLL_MILLIS, fired -> polled.countDown()));
            var unused = polled.await(CONNECT_MILLIS, TimeUnit.MILLISECONDS);
            return await(Duration.ZERO);
        }

        /** Closes the connection if the response has not arrived. */
        @Override
        public synchronized void close() {
            if (reply.cancel(false)) {
                context.runOnContext(now -> abort());
            }
        }

        /** Returns false if the exchange is closed. */
        private synchronized boolean announce() {
            if (!reply.isDone()) {
                posted.sending().run();
            }
            return !reply.isDone();
        }

        private void connect() {
            client.request(new RequestOptions()
                            .setServer(SocketAddress.inetSocketAddress(port, listeningOn))
                            .setMethod(HttpMethod.POST)
                            .setHost(host)
                            .setPort(port)
                            .setURI(posted.path()))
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
            if (idleSince != null
                    && (!posted.reuse() || !channel.isActive() || System.nanoTime() - idleSince > MAX_IDLE.toNanos())) {
                request.connection().close();
                connect();
            } else if (!announce()) {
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
                    .onFailure(failure -> context.runOnContext(now -> reply.completeExceptionally(
                            watcher.isUnread() ? new UnreadException() : new IOException(failure.getMessage()))));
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
            response.end().onComplete(end -> {
                open = null;
                // Servers such as uvicorn close the connection after an error without saying so.
                channel.attr(IDLE_SINCE)
                        .set(System.nanoTime() - (response.statusCode() >= 500 ? MAX_IDLE.toNanos() : 0));
                reply.complete(new Reply(response.statusCode(), response.headers(), body, whole && end.succeeded()));
            });
        }

        private void abort() {
            if (open != null) {
                open.reset();
            }
        }
    }
}
