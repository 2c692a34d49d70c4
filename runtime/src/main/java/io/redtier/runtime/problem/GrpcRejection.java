package io.redtier.runtime.problem;

import io.redtier.runtime.RateLimitProblem;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Expresses a rejection as a gRPC status, because gRPC clients cannot read a problem document. The headers make up a
 * response without a body (Trailers-Only), whose HTTP status is 200. Pure functions.
 */
public final class GrpcRejection {
    private static final String GRPC = "application/grpc";
    private static final String GRPC_WEB = "application/grpc-web";
    private static final int INVALID_ARGUMENT = 3;
    private static final int PERMISSION_DENIED = 7;
    private static final int RESOURCE_EXHAUSTED = 8;
    private static final int UNAVAILABLE = 14;
    private static final int UNAUTHENTICATED = 16;

    private GrpcRejection() {}

    /** Returns whether a request's {@code Content-Type}, which may be null, is that of gRPC or gRPC-Web. */
    public static boolean isGrpc(String contentType) {
        return contentType != null && contentType.regionMatches(true, 0, GRPC, 0, GRPC.length());
    }

    /**
     * Returns the response headers for a problem.
     *
     * @param contentType of the request
     * @param problem     the name of the problem, as in {@link RateLimitProblem#name}
     * @param status      the HTTP status that other clients get
     */
    public static Map<String, String> headers(String contentType, String problem, int status, String detail) {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put(
                "Content-Type", contentType.regionMatches(true, 0, GRPC_WEB, 0, GRPC_WEB.length()) ? GRPC_WEB : GRPC);
        headers.put("grpc-status", Integer.toString(code(problem, status)));
        headers.put("grpc-message", message(detail));
        return headers;
    }

    private static int code(String problem, int status) {
        if (problem.equals("rate-limited")) {
            return RESOURCE_EXHAUSTED;
        }
        return switch (status) {
            case 400 -> INVALID_ARGUMENT;
            case 401 -> UNAUTHENTICATED;
            case 403 -> PERMISSION_DENIED;
            default -> status >= 500 ? UNAVAILABLE : RESOURCE_EXHAUSTED;
        };
    }

    /** Returns a string in the percent-encoding of the header {@code grpc-message}. */
    public static String message(String detail) {
        StringBuilder encoded = new StringBuilder(detail.length());
        for (byte b : detail.strip().getBytes(StandardCharsets.UTF_8)) {
            if (b >= ' ' && b <= '~' && b != '%') {
                encoded.append((char) b);
            } else {
                encoded.append('%').append(HexFormat.of().withUpperCase().toHexDigits(b));
            }
        }
        return encoded.toString();
    }
}
