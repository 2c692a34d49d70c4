package io.redtier.httprules.request;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.Workload;
import io.redtier.runtime.limit.LimitPreview;
import io.redtier.runtime.limit.PathPattern;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.lang.reflect.Proxy;
import java.net.URLDecoder;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The input has three lines: a path pattern, a request target, and the name of a query parameter. The oracles are:
 *
 * <ul>
 *   <li>A pattern matches the same paths as a model that tries every length for each wildcard.
 *   <li>A path with valid escapes has the segments of a model that resolves them one by one. Routers disagree on
 *       whether {@code ..} removes an empty segment, so a limit counts the request if either reading matches.
 *   <li>The sidecar and {@link RequestTarget}, which the plugin and the rate limit service use, read the same attributes, or
 *       both throw {@link IllegalArgumentException}.
 * </ul>
 */
class RequestsFuzzTest {
    private static final Pattern INVALID_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");
    private static final MultiMap HEADERS = MultiMap.caseInsensitiveMultiMap().add("Host", "shop");

    @FuzzTest
    void paths(byte[] input) {
        String[] lines = (new String(input, ISO_8859_1) + "\n\n").split("\n", -1);
        String target = lines[1].startsWith("/") ? lines[1] : "/" + lines[1];
        String path = target.split("\\?", 2)[0];

        assertThat(PathPattern.of(lines[0]).matches(path))
                .isEqualTo(matches(segments(lines[0]), segments(path), "**"::equals, RequestsFuzzTest::segmentMatches));
        if (!INVALID_ESCAPE.matcher(path).find()) {
            checkResolved(lines[0], path);
        }
        assertThat(read(
                        () -> new RequestTarget(target)
                                .attributes("GET", HEADERS)
                                .build(),
                        lines[2]))
                .isEqualTo(read(
                        () -> Requests.attributes(received(target, path), "192.0.2.1", false, List.of()), lines[2]));
    }

    private static List<String> segments(String path) {
        return Arrays.stream(path.split("/", -1))
                .filter(part -> !part.isEmpty())
                .toList();
    }

    private static boolean segmentMatches(String pattern, String segment) {
        return (pattern.startsWith("{") && pattern.endsWith("}"))
                || matches(
                        pattern.chars().boxed().toList(),
                        segment.chars().boxed().toList(),
                        character -> character == '*',
                        Integer::equals);
    }

    private static <T> boolean matches(List<T> pattern, List<T> items, Predicate<T> wildcard, BiPredicate<T, T> same) {
        // Whether the pattern so far matches the first i items.
        boolean[] reached = new boolean[items.size() + 1];
        reached[0] = true;
        for (T element : pattern) {
            boolean any = wildcard.test(element);
            boolean[] next = new boolean[reached.length];
            next[0] = any && reached[0];
            for (int i = 1; i < next.length; i++) {
                next[i] = any ? reached[i] || next[i - 1] : reached[i - 1] && same.test(element, items.get(i - 1));
            }
            reached = next;
        }
        return reached[items.size()];
    }

    private static void checkResolved(String pattern, String path) {
        List<String> merged = resolved(segments(path));
        if (!path.contains("//")) {
            assertThat(segments(Requests.path(path))).isEqualTo(merged);
        }
        if (path.contains("%2F") || path.contains("%2f")) {
            // The model does not cover the ways in which routers treat an encoded slash.
            return;
        }
        PathPattern parsed = PathPattern.of(pattern);
        if (parsed.matches(merged) || parsed.matches(resolved(List.of(path.split("/", -1))))) {
            assertThat(isCountedOrRejected(pattern, path)).isTrue();
        }
    }

    private static boolean isCountedOrRejected(String pattern, String path) {
        RequestAttributes request;
        try {
            request = new RequestTarget(path).attributes("GET", HEADERS).build();
        } catch (IllegalArgumentException e) {
            return true;
        }
        LimitEntry limit = LimitEntry.builder(
                        "shop/redis",
                        "rl:",
                        LimitEntry.Algorithm.FixedWindow,
                        new LimitEntry.Rate(1, Duration.ofHours(1), null),
                        List.of(new LimitEntry.KeyPart(LimitEntry.KeyPart.Source.ClientIp, null)))
                .policy("shop/limits")
                .when(new LimitEntry.When(List.of(pattern), List.of()))
                .build();
        PolicyDocument document = PolicyDocument.of(
                new Workload("shop", "Deployment", "shop"), Map.of(), Map.of(), Map.of(), Map.of("limit", limit));
        return !LimitPreview.of(document, request).isEmpty();
    }

    private static List<String> resolved(List<String> rawSegments) {
        Deque<String> kept = new ArrayDeque<>();
        for (String raw : rawSegments) {
            String segment = URLDecoder.decode(raw.replace("+", "%2B"), UTF_8);
            if (segment.equals("..")) {
                kept.pollLast();
            } else if (!segment.equals(".")) {
                kept.add(segment);
            }
        }
        return segments(String.join("/", kept));
    }

    /** Returns what limits read of a request; nothing if the request is rejected. */
    private static List<String> read(Supplier<RequestAttributes> reader, String parameter) {
        RequestAttributes request;
        try {
            request = reader.get();
        } catch (IllegalArgumentException e) {
            return List.of();
        }
        return List.of(request.path(), request.rawPath(), request.query(parameter));
    }

    /** Returns a request as the server passes it to the sidecar. */
    private static HttpServerRequest received(String target, String path) {
        return (HttpServerRequest) Proxy.newProxyInstance(
                RequestsFuzzTest.class.getClassLoader(),
                new Class<?>[] {HttpServerRequest.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "method" -> HttpMethod.GET;
                    case "version" -> HttpVersion.HTTP_1_1;
                    case "headers" -> HEADERS;
                    case "uri" -> target;
                    case "path" -> path;
                    case "query" -> target.equals(path) ? null : target.substring(path.length() + 1);
                    case "params" -> parameters(target);
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }

    private static MultiMap parameters(String target) {
        MultiMap parameters = MultiMap.caseInsensitiveMultiMap();
        new QueryStringDecoder(target).parameters().forEach(parameters::add);
        return parameters;
    }
}
