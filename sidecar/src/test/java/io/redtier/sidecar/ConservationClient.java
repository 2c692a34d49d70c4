package io.redtier.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

/** Sends random requests to the sidecars, some of them after a gateway's check, and records how each one ends. */
final class ConservationClient {
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.1 (\\d{3}) ");
    private static final List<String> PATHS =
            List.of("/whole", "/whole", "/chunked", "/chunked", "/chunked", "/closed");
    private static final AtomicLong IDS = new AtomicLong();

    enum Outcome {
        SERVED,
        REJECTED,
        ABANDONED
    }

    /** @param millis how long the app takes for each part of its response */
    record Request(String id, String customer, String path, int millis, String ticket) {
        Map<String, String> headers() {
            return Map.of(
                    "X-Id",
                    id,
                    "X-Customer",
                    customer,
                    "X-Millis",
                    Integer.toString(millis),
                    "Redtier-Counted",
                    ticket);
        }
    }

    private final ConservationWorld world;
    private final SplittableRandom random;
    private final Map<Request, Outcome> outcomes;

    ConservationClient(ConservationWorld world, SplittableRandom random, Map<Request, Outcome> outcomes) {
        this.world = world;
        this.random = random;
        this.outcomes = outcomes;
    }

    /** Sends up to three requests on one connection. */
    void step(String customer, boolean mayHangUp) {
        int port = world.sidecars.get(random.nextInt(world.sidecars.size())).port();
        boolean hangUp = mayHangUp && random.nextBoolean();
        List<Request> requests = new ArrayList<>();
        for (int i = random.nextInt(3); i >= 0; i--) {
            add(requests, customer);
        }
        if (requests.isEmpty()) {
            return;
        }
        try {
            if (random.nextInt(3) == 0) {
                multiplex(port, requests, hangUp);
            } else {
                pipeline(port, requests, hangUp);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Adds a request, unless the gateway rejects it. */
    private void add(List<Request> requests, String customer) {
        String path = PATHS.get(random.nextInt(PATHS.size()));
        HttpResponse<String> check =
                random.nextBoolean() ? world.gateway.check("192.0.2.1", path, "X-Customer", customer) : null;
        boolean allowed = check == null || check.statusCode() == 200;
        String ticket = check != null && allowed ? ServiceWorld.header(check, "Redtier-Counted") : "-";
        Request request = new Request("r" + IDS.incrementAndGet(), customer, path, random.nextInt(1, 20), ticket);
        if (allowed) {
            requests.add(request);
            outcomes.put(request, Outcome.ABANDONED);
        } else {
            answered(request, check.statusCode());
        }
    }

    private void answered(Request request, int status) {
        assertThat(status).as("status of %s", request).isIn(200, 400, 429);
        outcomes.put(request, status == 200 ? Outcome.SERVED : Outcome.REJECTED);
    }

    private void pipeline(int port, List<Request> requests, boolean hangUp) throws IOException {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < requests.size(); i++) {
            text.append("GET ").append(requests.get(i).path()).append(" HTTP/1.1\r\nHost: shop\r\n");
            requests.get(i).headers().forEach((name, value) -> text.append(name + ": " + value + "\r\n"));
            // The sidecar rejects a second Host header before it asks the limits.
            text.append(random.nextInt(12) == 0 ? "Host: other\r\n" : "");
            text.append(i == requests.size() - 1 && !hangUp ? "Connection: close\r\n\r\n" : "\r\n");
        }
        if (hangUp) {
            hangUp(port, text.toString());
            return;
        }
        List<Integer> statuses = STATUS.matcher(RawClient.ask(port, text.toString()))
                .results()
                .map(status -> Integer.valueOf(status.group(1)))
                .toList();
        assertThat(statuses).hasSameSizeAs(requests);
        for (int i = 0; i < requests.size(); i++) {
            answered(requests.get(i), statuses.get(i));
        }
    }

    /** Disconnects after a random time, or at the first byte of a response. */
    private void hangUp(int port, String requests) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.setSoLinger(random.nextBoolean(), 0);
            socket.setSoTimeout(random.nextInt(1, 20));
            socket.getOutputStream().write(requests.getBytes(StandardCharsets.UTF_8));
            socket.getInputStream().read();
        } catch (SocketTimeoutException expected) {
            // The client has waited long enough.
        }
    }

    private void multiplex(int port, List<Request> requests, boolean hangUp) {
        HttpClient client = world.vertx.createHttpClient(
                new HttpClientOptions().setProtocolVersion(HttpVersion.HTTP_2).setHttp2ClearTextUpgrade(false));
        try {
            List<Future<?>> ends = new ArrayList<>();
            for (Request request : requests) {
                int patience = hangUp ? random.nextInt(1, 20) : 0;
                boolean resetOnly = random.nextBoolean();
                Future<Void> end = client.request(HttpMethod.GET, port, "127.0.0.1", request.path())
                        .compose(stream -> exchange(stream, request, patience, resetOnly));
                ends.add(hangUp ? end.otherwiseEmpty() : end);
            }
            EventLoops.await(Future.join(ends));
        } finally {
            EventLoops.await(client.close());
        }
    }

    /** @param patience the ms after which the client resets the stream or closes the connection; 0 for never */
    private Future<Void> exchange(HttpClientRequest stream, Request request, int patience, boolean resetOnly) {
        request.headers().forEach(stream::putHeader);
        stream.exceptionHandler(reset -> {});
        Future<Integer> status =
                stream.send().compose(response -> response.body().map(response.statusCode()));
        if (patience == 0) {
            return status.map(code -> {
                answered(request, code);
                return null;
            });
        }
        return world.vertx.timer(patience).onComplete(late -> {
            if (resetOnly) {
                stream.reset();
            } else {
                stream.connection().close();
            }
        });
    }
}
