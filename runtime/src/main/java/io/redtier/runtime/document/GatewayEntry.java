package io.redtier.runtime.document;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The section of a policy document that tells the rate-limit service which policies apply to which routes. Only the
 * document of a rate-limit service has this section. Immutable.
 *
 * @param policies settings by policy, {@code <namespace>/<name>} as in {@link LimitEntry#policy}; a policy without an
 *                 entry has {@link Policy#DEFAULT}
 * @param routes   the targeted routes, and the other routes that may take requests away from them
 */
public record GatewayEntry(Map<String, Policy> policies, List<RouteEntry> routes) {

    public GatewayEntry {
        policies = Collections.unmodifiableMap(new TreeMap<>(policies));
        routes = List.copyOf(routes);
    }

    /**
     * The settings of one policy at the gateway.
     *
     * @param trustedProxies  load balancers in front of the gateway, whose {@code X-Forwarded-For} entries are trusted
     * @param targetsWorkloads whether the policy also targets workloads, which must not count a request again
     */
    public record Policy(
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Network> trustedProxies, boolean targetsWorkloads) {
        /** Trusts no load balancer and targets no workload. */
        public static final Policy DEFAULT = new Policy(List.of(), false);

        public Policy {
            trustedProxies = List.copyOf(trustedProxies);
        }
    }

    /** Returns the settings of a policy, given as {@code <namespace>/<name>}. */
    public Policy policy(String name) {
        return policies.getOrDefault(name, Policy.DEFAULT);
    }

    /**
     * Returns whether the rate limit service applies a limit. A check never sees the response, which concurrency limits
     * and response costs need. Nor does it know the app's users, so it leaves limits by principal to targeted workloads.
     */
    public boolean appliesAtGateway(LimitEntry limit) {
        return !limit.needsResponse()
                && !limit.when().byNameOnly()
                && !(policy(limit.policy()).targetsWorkloads()
                        && limit.key().stream().anyMatch(part -> part.from() == LimitEntry.KeyPart.Source.Principal));
    }

    /**
     * Returns the name of a limit in the document of a rate-limit service, where policies may use the same limit name.
     *
     * @param policy the policy's name, with or without its namespace
     */
    public static String qualifiedLimit(String policy, String limit) {
        return policy.substring(policy.indexOf('/') + 1) + "/" + limit;
    }

    /** Returns the name that a limit has in its policy, for a limit's name in any document. */
    public static String plainLimit(String name) {
        return name.substring(name.indexOf('/') + 1);
    }
}
