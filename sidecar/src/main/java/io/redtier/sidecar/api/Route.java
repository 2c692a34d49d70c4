package io.redtier.sidecar.api;

import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * One operation of the API.
 *
 * @param template   the segments of its path; a name in braces matches any segment that is not empty
 * @param parameters the query parameters that it accepts
 */
record Route(HttpMethod method, List<String> template, Set<String> parameters, Consumer<Call> handler) {

    static Route of(HttpMethod method, String path, Consumer<Call> handler, String... parameters) {
        return new Route(method, List.of(path.substring(1).split("/", -1)), Set.of(parameters), handler);
    }

    boolean matches(List<String> segments) {
        if (segments.size() != template.size()) {
            return false;
        }
        for (int i = 0; i < segments.size(); i++) {
            String expected = template.get(i);
            if (expected.charAt(0) == '{' ? segments.get(i).isEmpty() : !expected.equals(segments.get(i))) {
                return false;
            }
        }
        return true;
    }

    /** A misspelled parameter must not be ignored: a job would run without its delay, for example. */
    void checkParameters(Target target) {
        for (String name : target.query().keySet()) {
            if (!parameters.contains(name)) {
                throw ApiException.badRequest("the parameter \"" + name + "\" is unknown; this operation accepts "
                        + (parameters.isEmpty() ? "none" : String.join(", ", new TreeSet<>(parameters))));
            }
        }
    }

    /** Returns the method and the path, such as {@code GET /v1/queues/{queue}}. */
    String operation() {
        return method + " /" + String.join("/", template);
    }
}
