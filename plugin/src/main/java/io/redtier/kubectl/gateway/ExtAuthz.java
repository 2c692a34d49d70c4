package io.redtier.kubectl.gateway;

import java.util.List;

/** What Envoy Gateway and Istio have in common, because both configure Envoy's HTTP {@code ext_authz} filter. */
final class ExtAuthz {

    static final String PATH = "/check/ext-authz";

    private static final int FIRST_SERVER_ERROR = 500;

    private ExtAuthz() {}

    /** Returns the request headers that Envoy must send with a check. */
    static List<String> headers(GatewayPolicy policy) {
        return policy.requests().headersWith("x-forwarded-for");
    }

    /** Envoy treats a 5xx response to a check as a failure of the service, so failing open would allow rejected requests. */
    static GatewayPolicy enforceable(GatewayPolicy policy) {
        return policy.requests().statuses().stream()
                .filter(status ->
                        status >= FIRST_SERVER_ERROR && policy.failure().allows())
                .findFirst()
                .map(status -> policy.withFailure(new FailureMode(
                        false, "a limit rejects with status " + status + ", which Envoy treats as a failure")))
                .orElse(policy);
    }
}
