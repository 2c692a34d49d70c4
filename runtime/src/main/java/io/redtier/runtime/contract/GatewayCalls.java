package io.redtier.runtime.contract;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Set;

/**
 * The calls that one instance of a rate-limit service has received from gateways since the instance started.
 *
 * @param calls     all calls, over both protocols
 * @param unmatched calls about a request that matched no targeted route
 * @param policies  the policies, as {@code <namespace>/<name>}, whose routes have matched a request, whether or not a
 *                  limit has counted that request
 * @param lastError why a call within the last minute was invalid, which indicates a misconfigured gateway; otherwise null
 * @param unknownHosts the calls of about the last ten minutes for a host that no route has; null before version 1.0.0
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record GatewayCalls(long calls, long unmatched, Set<String> policies, String lastError, Long unknownHosts) {
    public GatewayCalls {
        policies = policies == null ? Set.of() : Set.copyOf(policies);
    }
}
