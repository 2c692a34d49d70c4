package io.redtier.sidecar.transparency;

import static io.redtier.sidecar.transparency.Exchange.Protocol.HTTP_1_0;
import static io.redtier.sidecar.transparency.Exchange.Protocol.HTTP_1_1;
import static io.redtier.sidecar.transparency.Exchange.Protocol.HTTP_2;

import io.redtier.sidecar.transparency.Exchange.Message;
import io.redtier.sidecar.transparency.Exchange.Protocol;
import io.redtier.sidecar.transparency.Exchange.Script;
import java.util.ArrayList;
import java.util.List;

/** Generates the exchanges of one seed. */
final class ExchangeGenerator extends MessageGenerator {
    private static final int MAX_HEAD = 32 << 10;

    private final boolean h2c;

    ExchangeGenerator(long seed, boolean h2c) {
        super(seed);
        this.h2c = h2c;
    }

    /** Returns an exchange of any kind that should not affect other exchanges. */
    Exchange any() {
        return switch (random.nextInt(16)) {
            case 0, 1 -> largeHead();
            case 2 -> webSocket();
            case 3 -> h2c ? grpc() : webSocket();
            case 4 -> of(Script.EVENTS);
            case 5 -> of(pick(Script.REJECTS_UPLOAD, Script.RESPONDS_FIRST));
            case 6, 7 -> aborted(h2c ? pick(1, 2, Wire.CANCEL, 11) : pick(Wire.CLOSE, Wire.TCP_RESET));
            case 8 -> of(pick(Script.CLIENT_LEAVES_UPLOAD, Script.CLIENT_LEAVES_DOWNLOAD));
            default -> plain(pick(10, 3000, 3000, 100_000));
        };
    }

    /** Returns an exchange whose bodies have up to three parts of at most this size. */
    Exchange plain(int maxPart) {
        Protocol client = client();
        Protocol app = app();
        String method = pick(
                "GET", "GET", "GET", "POST", "POST", "POST", "PUT", "PATCH", "DELETE", "HEAD", "OPTIONS", "REPORT");
        boolean hasBody = method.matches("P.*") || !method.equals("HEAD") && oneIn(6);
        Head head = requestHead(method, client);
        if (hasBody && maxPart > 3000 && client != HTTP_1_0 && oneIn(2)) {
            head = head.with(spell("Expect"), spell("100-continue"));
        }
        Message request = hasBody ? framed(head, parts(random.nextInt(4), maxPart), client) : headOnly(head);
        int status = pick(200, 200, 200, 201, 204, 205, 206, 302, 304, 401, 404, 429, 500, 503, 599);
        Head answer = responseHead(status, app);
        Message response;
        if (status == 204 || status == 304 || method.equals("HEAD")) {
            response =
                    headOnly(status == 204 || status == 205 || oneIn(2) ? answer : answer.with("Content-Length", 1234));
        } else if (status == 205) {
            response = headOnly(answer.with("Content-Length", 0));
        } else {
            response = framed(answer, parts(random.nextInt(4), maxPart), app);
        }
        List<Head> interim = new ArrayList<>();
        while (app != HTTP_1_0 && oneIn(6)) {
            interim.add(interimHead());
        }
        return new Exchange(Script.PLAIN, client, app, request, interim, response, 0);
    }

    /** Returns an exchange in which the app aborts in this way. */
    Exchange aborted(int abort) {
        return of(
                pick(Script.ABORTS_BEFORE_HEAD, Script.ABORTS_IN_BODY, Script.ABORTS_IN_STREAM),
                client(),
                20_000,
                abort);
    }

    Exchange of(Script script) {
        return of(script, client(), pick(100, 100_000), 0);
    }

    /** Returns an exchange whose bodies have the several parts that its script needs. */
    Exchange of(Script script, Protocol client, int maxPart, int abort) {
        Protocol app = app();
        boolean early = script == Script.REJECTS_UPLOAD || script == Script.RESPONDS_FIRST;
        boolean uploads = early || script.name().endsWith("UPLOAD") || script != Script.EVENTS && oneIn(2);
        Head head = requestHead(uploads ? pick("POST", "PUT") : "GET", client);
        Message request = uploads ? framed(head, parts(2, Math.min(maxPart, 50_000)), client) : headOnly(head);
        Head answer = responseHead(script == Script.REJECTS_UPLOAD ? 413 : 200, app);
        if (script == Script.EVENTS) {
            answer = answer.without("content-type").with("Content-Type", "text/event-stream");
        } else if (script == Script.REJECTS_UPLOAD) {
            answer = answer.without("connection", "x-hop").with("Connection", "close");
        }
        Message response = framed(answer, parts(2 + random.nextInt(2), maxPart), app);
        if (script == Script.RESPONDS_FIRST && (client == HTTP_1_0 || !keepsConnection(response.head()))) {
            // The end of the connection would tell the client to stop its upload.
            return of(script, client(), maxPart, abort);
        }
        return new Exchange(script, client, app, request, List.of(), response, abort);
    }

    private static boolean keepsConnection(Head head) {
        return !head.has(":version")
                && !head.get("connection").equalsIgnoreCase("close")
                && (head.has("content-length") || head.has("transfer-encoding"));
    }

    private Exchange largeHead() {
        Protocol client = client();
        Protocol app = app();
        boolean oversized = oneIn(5);
        // The margin is for the first line and the header that names the run.
        int size = oversized ? MAX_HEAD + pick(2000, 12_000) : pick(9000, 17_000, MAX_HEAD - 100);
        Head head = enlarge(requestHead("GET", client), size, oversized ? "Cookie" : pick("Cookie", ":path", "X-Many"));
        Head answer = enlarge(responseHead(200, app), pick(0, 9000, MAX_HEAD - 100), pick("Set-Cookie", "X-Many"));
        Script script = oversized ? Script.OVERSIZED_HEAD : Script.PLAIN;
        return new Exchange(script, client, app, headOnly(head), List.of(), framed(answer, parts(1, 100), app), 0);
    }

    private Exchange webSocket() {
        Head head = requestHead("GET", HTTP_2)
                .with(spell("Connection"), pick("Upgrade", "upgrade", "keep-alive, Upgrade"))
                .with(spell("Upgrade"), pick("websocket", "WebSocket"))
                .with("Sec-WebSocket-Key", "dGhlIHNhbXBsZSBub25jZQ==")
                .with("Sec-WebSocket-Version", 13);
        if (oneIn(2)) {
            Message refusal = framed(
                    responseHead(pick(200, 302, 401, 426), HTTP_1_1), parts(random.nextInt(3), 50_000), HTTP_1_1);
            return new Exchange(Script.PLAIN, HTTP_1_1, HTTP_1_1, headOnly(head), List.of(), refusal, 0);
        }
        Head answer = responseHead(101, HTTP_2)
                .without(":reason")
                .with(":reason", "Switching Protocols")
                .with("Connection", "Upgrade")
                .with("Upgrade", "websocket")
                .with("Sec-WebSocket-Accept", "s3pPLMBiTxaQ9kYGzzhZRbK+xOo=");
        return dialog(HTTP_1_1, head, answer, Head.EMPTY);
    }

    private Exchange grpc() {
        Head head = Head.EMPTY
                .with(":method", "POST")
                .with(":path", "/shop.Orders/Get")
                .with(":authority", "shop:50051");
        head = head.with("content-type", "application/grpc")
                .with("te", "trailers")
                .with("grpc-timeout", "1H");
        Head answer = Head.EMPTY.with(":status", 200).with("content-type", "application/grpc");
        Head status = Head.EMPTY
                .with("grpc-status", pick(0, 5, 14))
                .with("grpc-message", "a%20b")
                .with("a-bin", "AAE");
        if (oneIn(2)) {
            return dialog(HTTP_2, head, answer, status);
        }
        Message response = oneIn(3)
                ? headOnly(answer.with(status))
                : new Message(answer, parts(random.nextInt(3), 50_000), status);
        return new Exchange(
                Script.PLAIN, HTTP_2, HTTP_2, new Message(head, parts(1, 3000), Head.EMPTY), List.of(), response, 0);
    }

    /** The parts are random bytes, because a proxy does not parse the messages of WebSockets or gRPC. */
    private Exchange dialog(Protocol protocol, Head head, Head answer, Head trailers) {
        int turns = 2 + random.nextInt(3);
        List<byte[]> sent = parts(turns, pick(100, 100_000));
        if (oneIn(2)) {
            // The app speaks first.
            sent.set(0, new byte[0]);
        }
        Message response = new Message(answer, parts(turns, pick(100, 100_000)), trailers);
        return new Exchange(
                Script.DIALOG, protocol, protocol, new Message(head, sent, Head.EMPTY), List.of(), response, 0);
    }

    Protocol client() {
        return pick(HTTP_1_0, HTTP_1_1, HTTP_1_1, HTTP_2, HTTP_2);
    }

    private Protocol app() {
        return h2c ? HTTP_2 : pick(HTTP_1_0, HTTP_1_1, HTTP_1_1, HTTP_1_1);
    }
}
