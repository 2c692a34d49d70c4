package io.redtier.sidecar.transparency;

import static io.redtier.sidecar.transparency.Exchange.Protocol.HTTP_1_0;
import static io.redtier.sidecar.transparency.Exchange.Protocol.HTTP_2;

import io.redtier.sidecar.transparency.Exchange.Message;
import io.redtier.sidecar.transparency.Exchange.Script;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Describes a run without the differences that the sidecar may cause. The manual prints the same list, in the section
 * "Forwarding" of {@code docs/sidecar-reference.md}. The numbers in the code refer to this list.
 *
 * <ol>
 *   <li>Each connection has its own protocol version, framing and hop-by-hop headers.
 *   <li>The sidecar adds {@code X-Forwarded-For}, {@code X-Forwarded-Proto}, and a missing {@code Date}.
 *   <li>The sidecar itself answers {@code Expect: 100-continue}.
 *   <li>Request trailers are dropped, and so is the {@code Trailer} header that announces them.
 *   <li>Headers with different names may change their order, and header names their letter case. A 304 gets the standard reason phrase.
 *   <li>A client gets only what its protocol can express: no reason phrase with HTTP/2, no interim responses or trailers with
 *       HTTP/1.0, no trailers after a {@code Content-Length} with HTTP/1.1, and error codes only from HTTP/2 to HTTP/2.
 *   <li>If the app fails before its response, the client gets status 502 or the error code, after one retry of a safe request
 *       without a body. If the app fails later, the broken response may lack bytes that were in transit.
 *   <li>A head above 32 KiB gets status 431. Invalid requests, which the comparison does not send, are also rejected.
 *   <li>A request is dropped if its client leaves before it is forwarded, so clients leave only after the app has the head.
 * </ol>
 */
final class AllowedDifferences {
    private final Exchange exchange;
    private final boolean direct;
    private final boolean onlyHttp2;
    private final Map<String, Object> view = new LinkedHashMap<>();

    private AllowedDifferences(Exchange exchange, boolean direct) {
        this.exchange = exchange;
        this.direct = direct;
        this.onlyHttp2 = exchange.client() == HTTP_2 && exchange.app() == HTTP_2;
    }

    /** Returns what must be equal in the direct run and in the run through the sidecar, by name. */
    static Map<String, Object> describe(Run run, boolean direct) {
        if (run.exchange.script() == Script.OVERSIZED_HEAD) { // 8
            return Map.of(
                    "status",
                    direct ? "431" : run.response.head.get(":status"),
                    "requests",
                    direct ? 0 : run.requests.size());
        }
        AllowedDifferences allowed = new AllowedDifferences(run.exchange, direct);
        allowed.describeRequests(run.requests);
        allowed.describeResponse(run.response);
        return allowed.view;
    }

    private void describeRequests(List<Received> requests) {
        boolean retried = exchange.script() == Script.ABORTS_BEFORE_HEAD
                && exchange.request().head().get(":method").equals("GET")
                && requests.size() == 2; // 7
        view.put("requests", retried ? 1 : requests.size());
        for (Received request : requests) {
            Head head = request.head.without(
                    Run.HEADER, "x-forwarded-for", "x-forwarded-proto", "expect", "trailer"); // 2, 3, 4
            describe("request", request, onlyHttp2 ? head : head.without("te"), exchange.request(), false); // 1, 4
        }
    }

    private void describeResponse(Received response) {
        Head sent = exchange.response().head();
        boolean keepsCode = onlyHttp2 && exchange.abort() > 0; // 6
        boolean badGateway = response.head.get(":status").equals("502");
        if (exchange.script() == Script.ABORTS_BEFORE_HEAD && !keepsCode) { // 7
            view.put("status", direct ? "502" : response.head.get(":status"));
            return;
        } else if (exchange.script() == Script.ABORTS_IN_BODY) { // 7
            view.put("response end", badGateway && !keepsCode ? Received.BROKEN : end(response, keepsCode));
            return;
        }
        Head head = sent.has("date") ? response.head : response.head.without("date"); // 2
        boolean hasReason = exchange.client() != HTTP_2
                && exchange.app() != HTTP_2
                && !sent.get(":status").equals("304"); // 5, 6
        describe("response", response, hasReason ? head : head.without(":reason"), exchange.response(), keepsCode);
        if (exchange.client() == HTTP_2 || exchange.client() != HTTP_1_0 && !sent.has("content-length")) { // 6
            view.put("response trailers", sorted(response.trailers));
        }
        List<Head> interim = response.interim.stream()
                .map(each -> sorted(each.without(":version", ":reason")))
                .toList();
        view.put("interim responses", direct && exchange.client() == HTTP_1_0 ? List.of() : interim); // 6
    }

    private void describe(String name, Received message, Head head, Message sent, boolean keepsCode) {
        Head kept = head.without(":version", "connection", "keep-alive", "transfer-encoding"); // 1
        kept = kept.only(field -> !field.is("upgrade") || !field.value().equalsIgnoreCase("websocket"));
        kept = direct ? kept.without(sent.head().get("connection")) : kept;
        kept = sent.head().has("content-length") ? kept : kept.without("content-length");
        view.put(name + " head", sorted(kept));
        view.put(name + " upgrade", head.get("upgrade").toLowerCase(Locale.ROOT));
        view.put(name + " body", message.length + " bytes with checksum " + message.checksum.getValue());
        view.put(name + " end", end(message, keepsCode));
    }

    /** A reset with NO_ERROR does not count as broken, because clients take it for the end of the body. */
    private static String end(Received message, boolean keepsCode) {
        return !keepsCode && message.end.matches("reset with code [1-9].*") ? Received.BROKEN : message.end; // 6
    }

    private static Head sorted(Head head) { // 5
        return new Head(head.fields().stream()
                .map(field -> new Head.Field(field.name().toLowerCase(Locale.ROOT), field.value()))
                .sorted(Comparator.comparing(Head.Field::name))
                .toList());
    }
}
