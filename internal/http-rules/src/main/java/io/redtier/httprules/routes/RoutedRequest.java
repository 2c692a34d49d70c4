package io.redtier.httprules.routes;

import io.netty.handler.codec.http.QueryStringDecoder;
import io.redtier.httprules.request.NormalPaths;
import io.redtier.httprules.request.RequestTarget;
import io.redtier.httprules.request.Requests;
import io.redtier.runtime.protocol.PercentEncoding;
import io.vertx.core.MultiMap;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The parts of a request that routes match. Not thread-safe. */
final class RoutedRequest {
    private static final int MAX_PARAMETERS = 1000;

    private final String method;
    private final RequestTarget target;
    private final MultiMap headers;
    private Map<String, List<String>> raw;
    private Map<String, List<String>> decoded;

    RoutedRequest(String method, String target, MultiMap headers) {
        this.method = method;
        this.target = new RequestTarget(target);
        this.headers = headers;
    }

    String method() {
        return method;
    }

    List<String> header(String name) {
        return headers.getAll(name);
    }

    /** Returns whether the query is well-formed and has so few parameters that all gateways read them all. */
    boolean hasDecodableQuery() {
        if (raw == null) {
            raw = new HashMap<>();
            String query = target.rawQuery();
            String[] pairs = query.split("&", MAX_PARAMETERS + 1);
            for (String pair : pairs) {
                int equals = pair.indexOf('=');
                raw.computeIfAbsent(equals < 0 ? pair : pair.substring(0, equals), name -> new ArrayList<>())
                        .add(equals < 0 ? "" : pair.substring(equals + 1));
            }
            try {
                decoded = pairs.length > MAX_PARAMETERS
                        ? null
                        : new QueryStringDecoder(query, StandardCharsets.UTF_8, false, Integer.MAX_VALUE).parameters();
            } catch (IllegalArgumentException e) {
                decoded = null;
            }
        }
        return decoded != null;
    }

    /** Returns the values of a parameter as they were sent. Requires {@link #hasDecodableQuery}. */
    List<String> rawParameter(String name) {
        return raw.getOrDefault(name, List.of());
    }

    /** Returns the decoded values of a parameter, with {@code ;} as another separator. Requires {@link #hasDecodableQuery}. */
    List<String> decodedParameter(String name) {
        return decoded.getOrDefault(name, List.of());
    }

    /**
     * Returns the forms in which gateways may compare the path with routes: as sent, decoded, normalized, or both. Returns
     * an empty list if the path is malformed.
     */
    List<String> pathInterpretations() {
        String sent = target.rawPath();
        try {
            String counted = target.countedPath();
            if (counted.equals(sent)) {
                return List.of(sent);
            }
            String unescaped = PercentEncoding.decode(sent);
            return Stream.of(sent, unescaped, NormalPaths.of(sent), Requests.path(sent), counted)
                    .distinct()
                    .toList();
        } catch (IllegalArgumentException e) {
            return List.of();
        }
    }
}
