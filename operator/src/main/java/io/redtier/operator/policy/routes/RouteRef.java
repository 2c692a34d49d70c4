package io.redtier.operator.policy.routes;

import io.redtier.crds.policy.RouteKind;

/** A route or Gateway in a policy's namespace. */
public record RouteRef(RouteKind kind, String name) {

    /** Returns {@code <kind>/<name>}, as in a policy document. */
    public String text() {
        return kind + "/" + name;
    }
}
