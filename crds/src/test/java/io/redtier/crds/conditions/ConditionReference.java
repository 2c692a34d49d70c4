package io.redtier.crds.conditions;

import io.redtier.crds.conditions.EventReasons.ClusterEvent;
import io.redtier.crds.conditions.EventReasons.OperatorEvent;
import io.redtier.crds.conditions.EventReasons.PolicyEvent;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the catalog of conditions and Events for docs/api-reference.md. */
public final class ConditionReference {

    private ConditionReference() {}

    public static String markdown() {
        return """
                ## Conditions and reasons

                The message of a condition names the affected objects and the remedy. A long list ends with a count, such as "and 4 more".
                Messages are truncated only at the limits of Kubernetes: 32 KiB for a condition, and 1 KiB for an Event.
                A reason with "Stalled" in the Status column also sets the condition [`Stalled`](#stalled).
                """
                + section("RedisCluster conditions", RedisClusterConditions.class)
                + section("Conditions of RedisCluster features", FeatureConditions.class)
                + section("Conditions of a RedisCluster with a source", MigrationConditions.class)
                + section("RedisBackup conditions", BackupConditions.class)
                + section("ExternalRedis conditions", ExternalRedisConditions.class)
                + section("CachePolicy and RateLimitPolicy conditions", PolicyConditions.class)
                + section("Conditions of several kinds", SharedConditions.class)
                + "\n## Events\n\nMany condition changes also produce an Event with the reason or the type of the condition."
                + " The following tables list the other reasons.\n"
                + events("RedisCluster Events", ClusterEvent.class)
                + events("Policy Events", PolicyEvent.class)
                + events(
                        "Operator Events\n\nThese Events belong to the Lease `redtier-operator` in the operator's namespace.",
                        OperatorEvent.class);
    }

    private static String section(String title, Class<?> group) {
        return "\n### " + title + "\n"
                + ConditionCatalog.declaredIn(group)
                        .sorted(Comparator.comparing(ConditionType::name))
                        .map(ConditionReference::condition)
                        .collect(Collectors.joining());
    }

    private static String condition(ConditionType type) {
        StringBuilder text = new StringBuilder("\n#### `" + type.name() + "`\n\n" + type.description() + "\n");
        if (!type.reasons().isEmpty()) {
            text.append("\n| Reason | Status | Meaning |\n|---|---|---|\n");
        }
        for (Reason reason : type.reasons()) {
            String status =
                    reason.hasEitherStatus() ? "True or False" : reason.truth().text();
            text.append(row(reason.name(), status + (reason.isStalling() ? ", Stalled" : ""), reason.description()));
        }
        type.inheritsFrom()
                .ifPresent(other -> text.append("\nThis condition can also have the reasons of `" + other.name() + "`"
                        + (ConditionCatalog.EXTERNAL_REDIS.type(other.name()).orElse(null) == other
                                ? " of an ExternalRedis"
                                : "")
                        + ".\n"));
        return text.toString();
    }

    private static String events(String title, Class<?> group) {
        return "\n### " + title + "\n\n| Reason | Type | Meaning |\n|---|---|---|\n"
                + constants(group, EventReason.class).stream()
                        .sorted(Comparator.comparing(EventReason::name))
                        .map(event -> row(event.name(), event.isWarning() ? "Warning" : "Normal", event.description()))
                        .collect(Collectors.joining());
    }

    static <T> List<T> constants(Class<?> declaration, Class<T> type) {
        return Stream.of(declaration.getFields())
                .filter(field -> field.getType() == type)
                .map(field -> {
                    try {
                        return type.cast(field.get(null));
                    } catch (IllegalAccessException e) {
                        throw new IllegalStateException(e);
                    }
                })
                .toList();
    }

    private static String row(String name, String status, String meaning) {
        return "| `" + name + "` | " + status + " | " + meaning + " |\n";
    }
}
