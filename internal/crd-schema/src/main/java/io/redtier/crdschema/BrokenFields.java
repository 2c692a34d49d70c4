package io.redtier.crdschema;

import java.util.List;
import java.util.regex.Pattern;

/** The fields that are missing or have a wrong type, value or size, so that no rule can rely on them. Immutable. */
final class BrokenFields {

    static final BrokenFields NONE = new BrokenFields(List.of());

    private final List<String> paths;

    BrokenFields(List<Cause> causes) {
        paths = causes.stream()
                .filter(Cause::blocksRules)
                .map(cause -> dotted(cause.field()))
                .toList();
    }

    boolean contains(String path) {
        return !paths.isEmpty() && paths.contains(dotted(path));
    }

    /** Returns whether a rule at a path may read such a field. A rule of a list is assumed to read the list's items. */
    boolean areReadBy(String path, String rule) {
        String parent = path.isEmpty() ? "" : dotted(path) + ".";
        return paths.stream().filter(broken -> broken.startsWith(parent)).anyMatch(broken -> {
            String relative = broken.substring(parent.length()).replaceFirst("(^|\\.)[0-9]+$", "");
            String name = relative.substring(relative.lastIndexOf('.') + 1);
            return name.isEmpty()
                    || Pattern.compile("[.']" + Pattern.quote(name) + "\\b")
                            .matcher(rule)
                            .find();
        });
    }

    /** An API server writes the key of a map as {@code a.b} for the structure, and as {@code a[b]} for rules. */
    static String dotted(String path) {
        return path.replace('[', '.').replace("]", "");
    }
}
