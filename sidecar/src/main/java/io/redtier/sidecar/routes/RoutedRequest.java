package io.redtier.sidecar.routes;

import io.redtier.sidecar.http.RequestTarget;
import io.redtier.sidecar.http.Requests;
import io.vertx.core.MultiMap;
import io.vertx.core.http.impl.HttpUtils;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/** The parts of a request that routes match. Not thread-safe. */
final class RoutedRequest {
    private final String method;
    private final RequestTarget target;
    private final MultiMap headers;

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

    List<String> parameter(String name) {
        return target.parameter(name);
    }

    /**
     * Returns the forms in which gateways may compare the path with routes: as sent, decoded, normalized, or both. Returns
     * an empty list if the path is malformed.
     */
    List<String> pathInterpretations() {
        String raw = target.rawPath();
        try {
            String counted = target.countedPath();
            if (counted.equals(raw)) {
                return List.of(raw);
            }
            String decoded = URLDecoder.decode(raw.replace("+", "%2B"), StandardCharsets.UTF_8);
            return Stream.of(raw, decoded, HttpUtils.normalizePath(raw), Requests.path(raw), counted)
                    .distinct()
                    .toList();
        } catch (IllegalArgumentException e) {
            return List.of();
        }
    }
}
