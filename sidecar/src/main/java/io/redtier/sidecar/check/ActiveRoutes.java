package io.redtier.sidecar.check;

import io.redtier.runtime.document.GatewayEntry;
import io.redtier.runtime.document.Network;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.sidecar.routes.RouteTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The routes of one policy document. Immutable. */
public record ActiveRoutes(GatewayEntry gateway, RouteTable table) {
    /** Matches no request. */
    public static final ActiveRoutes NONE = of(new GatewayEntry(Map.of(), List.of()));

    public static ActiveRoutes of(PolicyDocument document) {
        return document.gateway() == null ? NONE : of(document.gateway());
    }

    private static ActiveRoutes of(GatewayEntry gateway) {
        return new ActiveRoutes(gateway, RouteTable.of(gateway));
    }

    /** Returns the proxies that any of these policies trusts, because a request has only one client address. */
    List<Network> trustedProxies(Set<String> policies) {
        List<Network> trusted = new ArrayList<>();
        policies.forEach(policy -> trusted.addAll(gateway.policy(policy).trustedProxies()));
        return trusted;
    }
}
