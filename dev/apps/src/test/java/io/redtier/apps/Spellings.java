package io.redtier.apps;

import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/** Generates spellings of the methods and paths of the routes in {@code src/test/resources/routers}. */
final class Spellings {
    /** The segment {@code *} is a parameter. */
    record Route(String handler, String method, String pattern) {}

    record Spelling(String method, String target) {}

    static final List<Route> ROUTES = List.of(
            new Route("export", "GET", "/projects/*/export"),
            new Route("report", "GET", "/report"),
            new Route("order", "POST", "/orders/*"),
            new Route("files", "GET", "/files/**"));

    private static final List<String> VALUES = List.of(
            "42",
            "team%2Fshop",
            "a%2fb%2Fc",
            "%2F",
            "a%5Cb",
            "a\\b",
            ".",
            "..",
            "%2e",
            "%2E%2e",
            ".%2e",
            "...",
            ";x",
            "%3Bx",
            "a;x=1",
            "..;",
            "a%252Fb",
            "%20",
            "%C3%A4",
            "a+b",
            "%3F",
            "%23",
            "");
    private static final List<String> SEPARATORS =
            List.of("//", "/./", "/%2e/", "/x/../", "/x/%2e%2e/", "/x//../", "%2F", "\\", "%5C", "/;x/");
    private static final List<String> ENDINGS =
            List.of("/", "//", "/.", "/..", ";x", "/;x", "?a=/b", "%2F", "%20", ".json");

    private final SplittableRandom random;

    Spellings(long seed) {
        random = new SplittableRandom(seed);
    }

    Spelling next() {
        Route route = pick(ROUTES);
        StringBuilder target = new StringBuilder(rarely() ? "http://shop.example.com/" : "/");
        String[] segments = route.pattern().substring(1).split("/", -1);
        for (int i = 0; i < segments.length; i++) {
            String separator = rarely() ? pick(SEPARATORS) : "/";
            target.append(i == 0 ? separator.replaceFirst("^/", "") : separator).append(segment(segments[i]));
        }
        return new Spelling(method(route.method()), target + (rarely() ? pick(ENDINGS) : ""));
    }

    private String segment(String name) {
        if (name.startsWith("*")) {
            return name.equals("**") && random.nextBoolean() ? pick(VALUES) + "/" + pick(VALUES) : pick(VALUES);
        }
        String encoded = "%" + Integer.toHexString(name.charAt(0)) + name.substring(1);
        return rarely() ? pick(List.of(name.toUpperCase(Locale.ROOT), encoded, name + ";v=1", name + "%3Bv")) : name;
    }

    private String method(String usual) {
        if (rarely()) {
            return pick(List.of(usual.toLowerCase(Locale.ROOT), "head", "OPTIONS", "PUT"));
        }
        return usual.equals("GET") && random.nextInt(3) == 0 ? "HEAD" : usual;
    }

    private boolean rarely() {
        return random.nextInt(8) == 0;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
