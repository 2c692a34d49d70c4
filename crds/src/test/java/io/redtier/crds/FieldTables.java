package io.redtier.crds;

import static io.redtier.crds.Markdown.code;
import static io.redtier.crds.Markdown.codes;
import static io.redtier.crds.Markdown.row;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Renders the field tables of one page. Nested fields that the page has already listed are replaced by a link. */
final class FieldTables {

    /** For fewer rows, following a link takes longer than reading them again. */
    private static final int MIN_REPEATED_ROWS = 3;

    /** The link to the first field that has these children. */
    private final Map<List<ApiField>, String> listed = new HashMap<>();

    String spec(ApiField spec) {
        return tables("spec", List.of(spec), spec.children());
    }

    String status(List<ApiField> fields) {
        return tables("status", List.of(), fields);
    }

    /** Returns a table of the simple fields, and a section for each field with nested fields. */
    private String tables(String part, List<ApiField> first, List<ApiField> fields) {
        String header = isStatus(part)
                ? "| Field | Type | Description |\n|---|---|---|\n"
                : "| Field | Type | Default | Constraints | Description |\n|---|---|---|---|---|\n";
        StringBuilder simple = new StringBuilder();
        StringBuilder sections = new StringBuilder();
        first.forEach(field -> simple.append(fieldRow(part, field, "")));
        for (ApiField field : fields) {
            String path = part + "." + field.name();
            if (field.children().isEmpty()) {
                simple.append(fieldRow(path, field, ""));
            } else {
                sections.append("\n### " + path + "\n\n" + header).append(rows(path, field, path));
            }
        }
        return (simple.isEmpty() ? "" : "\n" + header + simple) + sections;
    }

    private String rows(String path, ApiField field, String section) {
        if (field.descendants() >= MIN_REPEATED_ROWS) {
            String anchor = section.replace(".", "").toLowerCase(Locale.ROOT);
            String earlier = listed.putIfAbsent(field.children(), "[" + code(path) + "](#" + anchor + ")");
            if (earlier != null && !path.equals(section)) {
                return fieldRow(path, field, " Same fields as " + earlier + ".");
            }
        }
        StringBuilder rows = new StringBuilder(fieldRow(path, field, ""));
        field.children().forEach(child -> rows.append(rows(path + field.childPrefix() + child.name(), child, section)));
        return rows.toString();
    }

    /** Only the operator writes a status, so its rows have no defaults or constraints, apart from possible values. */
    private static String fieldRow(String path, ApiField field, String note) {
        if (isStatus(path)) {
            String values = field.values().isEmpty() ? "" : ": " + codes(field.values());
            return row(code(path), field.type() + values, field.description() + note);
        }
        return row(
                code(path),
                field.type(),
                field.defaultValue().isEmpty() ? "" : code(field.defaultValue()),
                String.join("; ", field.constraints()),
                field.description() + note);
    }

    private static boolean isStatus(String path) {
        return path.startsWith("status");
    }
}
