package io.redtier.operator.usage;

/**
 * A key and its memory.
 *
 * @param name see {@link KeyNames}
 */
public record SizedKey(String name, long bytes) {}
