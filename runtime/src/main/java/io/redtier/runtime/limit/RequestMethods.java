package io.redtier.runtime.limit;

import io.redtier.runtime.RequestAttributes;
import java.util.List;
import java.util.Locale;

/** Matches the methods of a limit with every method whose handler a framework may run for a request. Pure functions. */
final class RequestMethods {
    /** Rack, Symfony and others route a POST by this header. */
    private static final String OVERRIDE = "X-HTTP-Method-Override";

    private RequestMethods() {}

    /** @param methods of the limit; empty for all methods */
    static boolean matches(List<String> methods, RequestAttributes request) {
        if (methods.isEmpty() || includes(methods, request.method())) {
            return true;
        }
        String override = request.method().equals("POST") ? request.header(OVERRIDE) : "";
        // Of a list or a repeated header, each framework takes another value.
        return !override.isEmpty()
                && (override.contains(RequestAttributes.REPEATED)
                        || includes(methods, override.strip().toUpperCase(Locale.ROOT)));
    }

    /** Frameworks run the GET handler for a HEAD request. */
    private static boolean includes(List<String> methods, String method) {
        return methods.contains(method) || (method.equals("HEAD") && methods.contains("GET"));
    }
}
