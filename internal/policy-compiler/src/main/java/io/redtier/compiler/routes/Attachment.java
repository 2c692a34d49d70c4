package io.redtier.compiler.routes;

import io.redtier.crds.policy.GatewaySpec;
import io.redtier.runtime.document.GatewayEntry;
import java.util.List;
import java.util.Optional;

/**
 * The routes that a policy targets, and the policy's settings for the gateway. Immutable as long as the spec is not
 * changed.
 *
 * @param routes in the order of the policy, without repetition
 * @param spec empty if {@code spec.gateway} is missing or invalid
 * @param settings the policy's entry in the document of the rate limit service
 */
public record Attachment(List<RouteRef> routes, Optional<GatewaySpec> spec, GatewayEntry.Policy settings) {

    /** The attachment of a policy that targets only workloads. */
    public static final Attachment NONE = new Attachment(List.of(), Optional.empty(), GatewayEntry.Policy.DEFAULT);

    public Attachment {
        routes = List.copyOf(routes);
    }
}
