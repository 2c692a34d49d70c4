package io.redtier.runtime.document;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Set;

/**
 * Hides the limits that use {@link Features} from readers that would misapply them. Such a limit is written to the
 * section {@code extendedLimits}, which versions before 0.3.0 ignore. The section {@code limits} gets a placeholder of
 * the same name, so that an app that checks the limit by name is allowed to continue instead of failing.
 */
final class ExtendedLimits {
    static final String SECTION = "extendedLimits";
    static final String REQUIRES = "requires";

    /** No request has this method, so the placeholder matches none. */
    private static final String NO_METHOD = "UNSUPPORTED";

    private ExtendedLimits() {}

    /** Moves the limits that use features within {@code tree}, which is the JSON form of {@code document}. */
    static void separate(PolicyDocument document, ObjectNode tree) {
        document.limits().forEach((name, limit) -> {
            Set<String> features = Features.of(limit);
            if (!features.isEmpty()) {
                ObjectNode limits = tree.withObjectProperty("limits");
                ObjectNode entry = (ObjectNode) limits.get(name);
                ArrayNode requires = entry.putArray(REQUIRES);
                features.forEach(requires::add);
                tree.withObjectProperty(SECTION).set(name, entry);
                placeholder(limit, limits.putObject(name));
            }
        });
    }

    /** Writes a limit that never rejects, sends no headers, and keeps a counter for one millisecond at most. */
    private static void placeholder(LimitEntry limit, ObjectNode entry) {
        entry.put("cluster", limit.cluster())
                .put("policy", limit.policy())
                .put("keyPrefix", limit.keyPrefix())
                .put("mode", "Shadow")
                .put("algorithm", "FixedWindow");
        entry.putObject("rate").put("limit", Integer.MAX_VALUE).put("window", "1ms");
        entry.putArray("key").addObject().put("from", "Constant").put("name", "unsupported");
        entry.putObject("when").putArray("methods").add(NO_METHOD);
        entry.putObject("response").put("headers", "None");
    }
}
