package io.redtier.kubectl.probe;

import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.PluginFailure;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxException;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/**
 * Sends GET requests to one URL, without a proxy and without following redirects. The JDK's client does not reveal the local
 * address of a connection. Must be closed.
 */
final class ProbeClient implements AutoCloseable {

    /** Longer than any gateway waits for a check by default. */
    private static final int TIMEOUT_SECONDS = 40;

    private static final int MAX_BODY = 16 * 1024;

    private final ProbeTarget target;
    private final Vertx vertx = Vertx.vertx(new VertxOptions()
            .setEventLoopPoolSize(1)
            .setFileSystemOptions(new FileSystemOptions().setClassPathResolvingEnabled(false)));

    ProbeClient(ProbeTarget target) {
        this.target = target;
    }

    /** @throws PluginFailure if no response arrives */
    ProbeResponse get(String pathAndQuery, Map<String, String> headers) {
        String host = target.connectTo() == null
                ? target.url().getHost()
                : target.connectTo().host();
        int port =
                target.connectTo() == null ? target.port() : target.connectTo().port();
        try {
            // The system's resolver, unlike that of Vert.x, knows the split DNS of a VPN.
            InetAddress remote = InetAddress.getByName(host);
            RequestOptions request = new RequestOptions()
                    .setServer(SocketAddress.inetSocketAddress(new InetSocketAddress(remote, port)))
                    .setHost(target.url().getHost())
                    .setPort(target.port())
                    .setURI(pathAndQuery);
            target.headers().forEach(header -> request.addHeader(header.getKey(), header.getValue()));
            headers.forEach(request::putHeader);
            return vertx.createHttpClient(options())
                    .request(request)
                    .compose(call -> call.send().compose(response -> read(response, remote)))
                    .toCompletionStage()
                    .toCompletableFuture()
                    .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .join();
        } catch (IOException | CompletionException | VertxException e) {
            Throwable cause = e instanceof CompletionException ? e.getCause() : e;
            throw new PluginFailure(
                    ExitCode.FAILED,
                    "no response from " + host + ":" + port + ": "
                            + Objects.requireNonNullElse(cause.getMessage(), "timed out")
                            + "; check the URL, and use --connect-to for another address or --cacert for a private CA");
        }
    }

    private HttpClientOptions options() {
        HttpClientOptions options = new HttpClientOptions()
                .setSsl(target.usesTls())
                .setSslHandshakeTimeout(TIMEOUT_SECONDS)
                .setForceSni(true)
                .setMaxHeaderSize(64 * 1024);
        try {
            return target.caFile() == null
                    ? options
                    : options.setTrustOptions(
                            new PemTrustOptions().addCertValue(Buffer.buffer(Files.readAllBytes(target.caFile()))));
        } catch (IOException e) {
            throw new PluginFailure(ExitCode.USAGE, "cannot read --cacert " + target.caFile() + "; pass a PEM file");
        }
    }

    /** Reads only the body of an error, because the app may answer with a download or an endless stream. */
    private static Future<ProbeResponse> read(HttpClientResponse response, InetAddress remote) {
        InetAddress local;
        try {
            local = InetAddress.getByName(
                    response.request().connection().localAddress().hostAddress());
        } catch (IOException e) {
            return Future.failedFuture(e);
        }
        Buffer body = Buffer.buffer();
        Promise<Void> read = Promise.promise();
        response.exceptionHandler(read::tryFail).endHandler(read::tryComplete).handler(part -> {
            if (body.length() < MAX_BODY) {
                body.appendBuffer(part);
            } else {
                read.tryComplete();
            }
        });
        if (response.statusCode() < 400) {
            read.tryComplete();
        }
        return read.future()
                .map(done -> new ProbeResponse(
                        response.statusCode(), body.toString(), local, remote, skew(response.getHeader("Date"))));
    }

    private static Duration skew(String date) {
        try {
            return date == null
                    ? Duration.ZERO
                    : Duration.between(
                                    Instant.now(),
                                    ZonedDateTime.parse(date, DateTimeFormatter.RFC_1123_DATE_TIME)
                                            .toInstant())
                            .abs();
        } catch (DateTimeParseException e) {
            return Duration.ZERO;
        }
    }

    @Override
    public void close() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }
}
