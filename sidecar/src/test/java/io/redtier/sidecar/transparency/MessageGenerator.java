package io.redtier.sidecar.transparency;

import static io.redtier.sidecar.transparency.Exchange.Protocol.HTTP_1_0;
import static io.redtier.sidecar.transparency.Exchange.Protocol.HTTP_2;

import io.redtier.sidecar.transparency.Exchange.Message;
import io.redtier.sidecar.transparency.Exchange.Protocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/** Generates the heads and bodies of one seed. */
class MessageGenerator {
    /** The UTF-8 bytes of an accented letter and of the euro sign, and bytes that are not UTF-8. */
    private static final String[] RAW = {"caf\303\251", "\342\202\254", "\351\377", "a\200\205\240z"};

    private static final String[] PATHS = {
        "/", "/Orders/7", "/a%2Fb/%7e", "//a//b/", "/a/./b/../c", "/a;v=1/b", "/{a}|[b]^", "/a+b%20c"
    };
    private static final String[] QUERIES = {
        "", "", "?", "?a=1&a=2&b", "?q=a+b%20c%zz", "?next=http://a/?b", "?f[a]={\"b\"}"
    };
    private static final String[] SHARED_FIELDS = {
        "X-Empty: ",
        "X-List: a",
        "X-List: b,  c",
        "X_Under.Score: \"a\\\"\tb\"",
        "Cache-Control: no-cache",
        "Via: 1.1 edge",
        "Cache-Control: max-age=soon, private",
        "Content-Type: text/plain;Charset=\"UTF-8\"",
        "Content-Encoding: gzip"
    };
    private static final String[] REQUEST_FIELDS = {
        "Accept-Encoding: gzip, br", "Authorization: Bearer AbC", "Range: bytes=0-9", "If-None-Match: W/\"1\"",
                "Origin: http://a",
        "X-Forwarded-For: 203.0.113.7", "Forwarded: for=a", "User-Agent: Test/1", "If-Modified-Since: never",
                "TE: trailers"
    };
    private static final String[] RESPONSE_FIELDS = {
        "Set-Cookie: a=1; Path=/", "Set-Cookie: b=2; Expires=Wed, 21 Oct 2037 07:28:00 GMT", "ETag: W/\"1\"",
                "Expires: 0", "Age: 7",
        "Location: http://127.0.0.1/a", "WWW-Authenticate: Basic realm=\"a\"", "Vary: *", "Server: App/1",
                "Warning: 199 - \"a\""
    };

    final Random random;

    MessageGenerator(long seed) {
        // The first values of consecutive seeds are almost equal.
        this.random = new Random(new Random(seed).nextLong());
    }

    Head requestHead(String method, Protocol client) {
        String target = pick(PATHS) + (oneIn(8) ? pick(RAW) : "") + (oneIn(8) ? "?q=" + pick(RAW) : pick(QUERIES));
        Head head = fields(REQUEST_FIELDS, client).with(":method", method).with(":path", target);
        head = head.with(":authority", pick("shop", "Shop.Example:8080", "shop:80", "[::1]:81", "my_shop."));
        return oneIn(3) ? head.with(spell("Cookie"), "a=1; b=" + pick(RAW) + "; c=") : head;
    }

    Head responseHead(int status, Protocol app) {
        Head head = fields(RESPONSE_FIELDS, app).with(":status", status).with(":reason", pick("OK", "Fine by me", ""));
        head = oneIn(2) ? head.with(spell("Date"), "Sun, 06 Nov 1994 08:49:37 GMT") : head;
        return app == HTTP_1_0 ? head.with(":version", "HTTP/1.0") : head;
    }

    Head interimHead() {
        Head hints = Head.EMPTY.with(":status", 103).with(spell("Link"), "</" + pick(RAW) + ">; rel=preload");
        return oneIn(3) ? Head.EMPTY.with(":status", 102) : hints;
    }

    private Head fields(String[] choices, Protocol sender) {
        Head head = oneIn(4) ? Head.EMPTY.with(spell("X-Raw"), pick(RAW)) : Head.EMPTY;
        for (int count = random.nextInt(6); count > 0; count--) {
            String[] field = pick(oneIn(2) ? choices : SHARED_FIELDS).split(": ", 2);
            if (!head.has(field[0]) || field[0].matches("X-List|Set-Cookie|Cache-Control")) {
                head = head.with(spell(field[0]), field[1]);
            }
        }
        if (sender == HTTP_2 || !oneIn(3)) {
            return head;
        } else if (oneIn(2)) {
            return head.with(spell("Connection"), spell("X-Hop")).with(spell("X-Hop"), 1);
        }
        return head.with(spell("Connection"), spell(pick("Close", "Keep-Alive")));
    }

    /** Adds a length, chunks or, to a response, neither. Adds trailers where the framing allows them. */
    Message framed(Head head, List<byte[]> parts, Protocol sender) {
        Head trailers = oneIn(3)
                ? Head.EMPTY.with(spell("X-Sum"), pick(RAW)).with("X-List", 1).with("X-List", 2)
                : Head.EMPTY;
        if (head.has(":status") && sender != HTTP_2 && oneIn(sender == HTTP_1_0 ? 2 : 8)) {
            return new Message(head.without("connection", "x-hop"), parts, Head.EMPTY);
        } else if (sender != HTTP_1_0 && oneIn(2)) {
            Head announced = trailers.has("x-sum") && oneIn(2) ? head.with("Trailer", "X-Sum, X-List") : head;
            return new Message(announced.with(spell("Transfer-Encoding"), spell("Chunked")), parts, trailers);
        }
        int length = parts.stream().mapToInt(part -> part.length).sum();
        return new Message(head.with(spell("Content-Length"), length), parts, sender == HTTP_2 ? trailers : Head.EMPTY);
    }

    static Message headOnly(Head head) {
        return new Message(head, List.of(), Head.EMPTY);
    }

    List<byte[]> parts(int count, int maxSize) {
        List<byte[]> parts = new ArrayList<>();
        while (parts.size() < count) {
            byte[] part = new byte[maxSize - random.nextInt(maxSize / 2)];
            random.nextBytes(part);
            parts.add(part);
        }
        return parts;
    }

    Head enlarge(Head head, int size, String name) {
        Head base = name.equals("Cookie") ? head.without(name) : head;
        int missing =
                Math.max(0, size - base.lines().length() - base.get(":path").length());
        if (name.equals(":path")) {
            return base.without(name).with(name, base.get(name) + "x".repeat(missing));
        } else if (!name.equals("X-Many")) {
            return base.with(name, "a=" + "Z".repeat(missing));
        }
        for (int count = 0; count < missing / 100; count++) {
            base = base.with("X-Many-" + (1000 + count), "v".repeat(85));
        }
        return base;
    }

    String spell(String word) {
        return pick(word, word.toLowerCase(Locale.ROOT), word.toUpperCase(Locale.ROOT));
    }

    boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    @SafeVarargs
    final <T> T pick(T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
