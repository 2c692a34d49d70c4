package io.redtier.httprules.request;

import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.util.AsciiString;
import io.redtier.runtime.RequestAttributes;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.Map;

/** The path and query of a request that a gateway asks about. The query is parsed on first use. Not thread-safe. */
public final class RequestTarget {
    private final String target;
    private Map<String, List<String>> parameters;

    /** @param target as in the client's request line */
    public RequestTarget(String target) {
        this.target = Requests.originForm(target);
    }

    /** Returns the path as the client sent it. */
    public String rawPath() {
        int query = target.indexOf('?');
        return query < 0 ? target : target.substring(0, query);
    }

    /** Returns the query as the client sent it, or an empty string. */
    public String rawQuery() {
        int query = target.indexOf('?');
        return query < 0 ? "" : target.substring(query + 1);
    }

    /**
     * Returns the path in the form that limits match.
     *
     * @throws IllegalArgumentException if the sidecar would reject the request as malformed
     */
    public String countedPath() {
        Requests.checkTarget(target);
        return Requests.countedPath(rawPath());
    }

    /** Returns the values of a query parameter. A query that cannot be decoded has no parameters. */
    private List<String> parameter(String name) {
        if (parameters == null) {
            try {
                parameters = new QueryStringDecoder(target).parameters();
            } catch (IllegalArgumentException e) {
                parameters = Map.of();
            }
        }
        return parameters.getOrDefault(name, List.of());
    }

    /**
     * Returns the attributes that the sidecar would read from the same request, apart from the client.
     *
     * @throws IllegalArgumentException if the path is malformed
     */
    public RequestAttributes.Builder attributes(String method, MultiMap headers) {
        return RequestAttributes.builder()
                .method(method)
                .path(countedPath())
                .rawPath(rawPath())
                .headers(name -> Requests.single(headers, name))
                .queries(this::singleParameter)
                .preflight(method.equals("OPTIONS") && Requests.isPreflight(HttpMethod.OPTIONS, headers));
    }

    /** The sidecar ignores the case of ASCII letters in names, and both must count a request as the same subject. */
    private String singleParameter(String name) {
        List<String> exact = parameter(name);
        List<String> all = parameters.size() == 1 && !exact.isEmpty()
                ? exact
                : parameters.entrySet().stream()
                        .filter(entry -> AsciiString.contentEqualsIgnoreCase(entry.getKey(), name))
                        .flatMap(entry -> entry.getValue().stream())
                        .toList();
        return all.isEmpty() ? "" : all.size() == 1 ? all.get(0) : RequestAttributes.REPEATED;
    }
}
