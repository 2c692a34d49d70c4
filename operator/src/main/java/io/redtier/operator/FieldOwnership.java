package io.redtier.operator;

import io.fabric8.kubernetes.api.model.FieldsV1;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntryBuilder;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Transfers the fields of a restored object from the tool that created it to the operator. Server-side apply removes a field
 * only if no other manager owns it, so the operator could otherwise never remove a restored field. Pure.
 */
public final class FieldOwnership {

    private static final String APPLY = "Apply";
    private static final String METADATA = "f:metadata";

    private FieldOwnership() {}

    /** Returns the new {@code metadata.managedFields}; empty if {@code manager} has applied the object before. */
    public static Optional<List<ManagedFieldsEntry>> transfer(HasMetadata object, String manager) {
        List<ManagedFieldsEntry> entries = object.getMetadata().getManagedFields();
        if (entries.stream()
                .anyMatch(entry -> manager.equals(entry.getManager()) && APPLY.equals(entry.getOperation()))) {
            return Optional.empty();
        }
        return entries.stream()
                .filter(entry -> Objects.toString(entry.getSubresource(), "").isEmpty())
                .filter(FieldOwnership::ownsOperatorLabels)
                .min(Comparator.comparing(entry -> Objects.toString(entry.getTime(), "")))
                .map(creator -> entries.stream()
                        .map(entry -> entry.equals(creator) ? asApplied(entry, manager) : entry)
                        .toList());
    }

    private static boolean ownsOperatorLabels(ManagedFieldsEntry entry) {
        return entry.getFieldsV1() != null
                && children(children(entry.getFieldsV1().getAdditionalProperties(), METADATA), "f:labels")
                        .containsKey("f:app.kubernetes.io/managed-by");
    }

    /** Labels and annotations of other tools are left without a manager, so that they stay. */
    private static ManagedFieldsEntry asApplied(ManagedFieldsEntry creator, String manager) {
        Map<String, Object> all = new TreeMap<>(creator.getFieldsV1().getAdditionalProperties());
        Map<String, Object> metadata = new TreeMap<>();
        for (String field : List.of("f:labels", "f:annotations")) {
            Map<String, Object> keys = children(children(all, METADATA), field);
            keys.keySet().removeIf(key -> !key.startsWith("f:redtier.io/"));
            if (!keys.isEmpty()) {
                metadata.put(field, keys);
            }
        }
        all.compute(METADATA, (key, before) -> metadata.isEmpty() ? null : metadata);
        FieldsV1 fields = new FieldsV1();
        fields.setAdditionalProperties(all);
        return new ManagedFieldsEntryBuilder(creator)
                .withManager(manager)
                .withOperation(APPLY)
                .withFieldsV1(fields)
                .build();
    }

    private static Map<String, Object> children(Map<String, Object> fields, String name) {
        Map<String, Object> children = new TreeMap<>();
        if (fields.get(name) instanceof Map<?, ?> map) {
            map.forEach((key, value) -> children.put((String) key, value));
        }
        return children;
    }
}
