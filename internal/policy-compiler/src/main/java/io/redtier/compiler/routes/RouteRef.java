package io.redtier.compiler.routes;

import io.redtier.crds.policy.RouteKind;

/**
 * A route or Gateway in a policy's namespace, or one section of it.
 *
 * @param section the name of a rule or listener; empty for the whole object
 */
public record RouteRef(RouteKind kind, String name, String section) {

    /** Refers to a whole object. */
    public RouteRef(RouteKind kind, String name) {
        this(kind, name, "");
    }

    /** Returns the reference to a section of the same object, or to the whole object for an empty name. */
    RouteRef withSection(String other) {
        return new RouteRef(kind, name, other);
    }

    /** Returns {@code <kind>/<name>} or {@code <kind>/<name>/<section>}, as in a policy document. */
    public String text() {
        return kind + "/" + name + (section.isEmpty() ? "" : "/" + section);
    }
}
