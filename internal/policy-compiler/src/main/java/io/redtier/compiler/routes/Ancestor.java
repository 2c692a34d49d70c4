package io.redtier.compiler.routes;

/**
 * An object for which a policy reports its state: the parent of a targeted route, or the target itself.
 *
 * @param section the name of a listener or rule; empty for the whole object
 */
public record Ancestor(String group, String kind, String namespace, String name, String section) {}
