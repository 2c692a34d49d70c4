package io.redtier.sidecar.check;

import io.redtier.httprules.routes.RouteTable;
import io.redtier.runtime.document.GatewayEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.Network;
import io.redtier.runtime.document.PolicyDocument;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The routes of one policy document. Immutable.
 *
 * @param enforcing the policies that can reject a request at the gateway, which excludes suspended ones
 */
public record ActiveRoutes(GatewayEntry gateway, RouteTable table, Set<String> enforcing) {
    /** Matches no request. */
    public static final ActiveRoutes NONE = of(new GatewayEntry(Map.of(), List.of()), Map.of());

    public static ActiveRoutes of(PolicyDocument document) {
        return document.gateway() == null ? NONE : of(document.gateway(), document.limits());
    }

    private static ActiveRoutes of(GatewayEntry gateway, Map<String, LimitEntry> limits) {
        Set<String> enforcing = limits.values().stream()
                .filter(limit -> isEnforced(limit) && gateway.appliesAtGateway(limit))
                .map(LimitEntry::policy)
                .collect(Collectors.toUnmodifiableSet());
        return new ActiveRoutes(gateway, RouteTable.of(gateway), enforcing);
    }

    static boolean isEnforced(LimitEntry limit) {
        return limit.mode() == LimitEntry.Mode.Enforce;
    }

    /** Returns the proxies that any of these policies trusts, because a request has only one client address. */
    List<Network> trustedProxies(Set<String> policies) {
        List<Network> trusted = new ArrayList<>();
        policies.forEach(policy -> trusted.addAll(gateway.policy(policy).trustedProxies()));
        return trusted;
    }
}
