package io.redtier.crdschema;

import java.util.List;

/**
 * A field that the schema does not have.
 *
 * @param path such as {@code spec.caches.products.tll}
 * @param name the last step of the path
 * @param known the fields that the schema has in this place
 */
public record UnknownField(String path, String name, List<String> known) {}
