package io.redtier.sidecar.delivery;

import io.redtier.httprules.request.Requests;
import io.redtier.sidecar.config.ApiConfig;
import io.redtier.sidecar.http.Problem;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpServerRequest;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The path on which the app receives jobs, and which the proxy never forwards. Pure functions. */
public final class DeliveryPath {
    private static final String SEGMENT = "_redtier";
    /** Some servers decode a path twice. */
    private static final int DECODINGS = 3;

    private static final Pattern ESCAPE = Pattern.compile("%([0-9A-Fa-f]{2})");
    /** URL parsers drop tabs and line breaks, and some routers trim segments. */
    private static final String IGNORED = "[\\x00-\\x20]*+";
    /** In UTF-8, the two Turkish letters that equal an i if case is ignored. */
    private static final String ANY_I = "(?:i|\\xC4[\\xB0\\xB1])";

    private static final Pattern RESERVED = Pattern.compile(
            "(?:^|[/\\\\])"
                    + SEGMENT.replaceAll("(?=.)", Matcher.quoteReplacement(IGNORED))
                            .replace("i", ANY_I) + "(?![\\w-])",
            Pattern.CASE_INSENSITIVE);

    private DeliveryPath() {}

    static String of(ApiConfig config, String queue) {
        return config.jobPathPrefix() + "/" + SEGMENT + "/jobs/" + queue;
    }

    /**
     * Answers requests for the reserved path with 404 if the pod has the local API, and passes all others on. The app may
     * serve that path even if the pod receives no jobs, and then has no token to check.
     */
    public static Handler<HttpServerRequest> hiding(ApiConfig config, Handler<HttpServerRequest> next) {
        if (config == null) {
            return next;
        }
        return request -> {
            if (isReserved(request.uri())) {
                new Problem("not-found", "Not found", 404, "this path is not served").answer(request);
            } else {
                next.handle(request);
            }
        };
    }

    /**
     * Returns whether any router could read the reserved segment in a request target. Routers disagree about dot segments,
     * escapes, case and parameters, so the segment is reserved at every position.
     */
    static boolean isReserved(String target) {
        // The app gets the origin form, whose path may come from behind a "?" of the target.
        return hasSegment(target) || (!target.startsWith("/") && hasSegment(Requests.originForm(target)));
    }

    private static boolean hasSegment(String target) {
        int query = target.indexOf('?');
        String path = query < 0 ? target : target.substring(0, query);
        for (int i = 0; i < DECODINGS && path.indexOf('%') >= 0; i++) {
            path = ESCAPE.matcher(path)
                    .replaceAll(escape ->
                            Matcher.quoteReplacement(Character.toString(Integer.parseInt(escape.group(1), 16))));
        }
        return path.indexOf('_') >= 0 && RESERVED.matcher(path).find();
    }
}
