package io.redtier.operator.migration.audit;

import static java.util.stream.Collectors.joining;

import io.redtier.crds.conditions.MigrationConditions.SettingsMatch;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.operator.migration.audit.SettingDifference.Effect;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Compares the settings of a RedisCluster with those of its source. Pure; immutable. */
public final class SettingsComparison {

    private final List<SettingDifference> differences;
    private final List<String> hidden;

    /**
     * @param source the settings of the source's primaries
     * @param copy the settings of the RedisCluster's Redis nodes
     */
    public SettingsComparison(Collection<ServerSettings> source, Collection<ServerSettings> copy, boolean sharded) {
        differences = source.stream()
                .flatMap(primary -> copy.stream()
                        .distinct()
                        .flatMap(node -> SettingDifference.between(primary, node, sharded).stream()))
                .distinct()
                .toList();
        hidden = ServerSettings.NAMES.stream()
                .filter(name -> !ServerSettings.RECENT.contains(name))
                .filter(name -> sharded || !name.equals(ServerSettings.COVERAGE))
                .filter(name -> source.stream().anyMatch(primary -> !primary.has(name)))
                .toList();
    }

    /** Returns the differences that weaken eviction or durability, in a stable order. */
    public List<String> weaknesses() {
        return differences.stream()
                .filter(SettingDifference::needsApproval)
                .map(SettingDifference::describe)
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * Returns the condition {@code SettingsMatch}. Its first sentence states the risk.
     *
     * @param needsApproval whether the {@link #weaknesses} still need an approval
     */
    public StatusCondition condition(boolean needsApproval) {
        List<String> sentences = new ArrayList<>();
        sentences.add(summary());
        if (!differences.isEmpty()) {
            sentences.add("It has "
                    + differences.stream().map(SettingDifference::describe).collect(joining(", ")));
            sentences.add("These lines match the source: "
                    + differences.stream()
                            .map(SettingDifference::specLine)
                            .distinct()
                            .collect(joining(", ")));
        }
        if (!hidden.isEmpty()) {
            sentences.add("Compare these yourself, because the source does not show them with CONFIG GET: "
                    + String.join(", ", hidden));
        }
        if (needsApproval) {
            return SettingsMatch.SETTINGS_NEED_APPROVAL.with(String.join(". ", sentences));
        }
        String message = String.join(". ", sentences);
        if (!differences.isEmpty()) {
            return SettingsMatch.SETTINGS_DIFFER.with(message);
        }
        return hidden.isEmpty() ? SettingsMatch.NO_DIFFERENCE.with(message) : SettingsMatch.NOT_COMPARED.with(message);
    }

    private String summary() {
        List<String> risks = new ArrayList<>();
        if (has(Effect.WEAKER_EVICTION)) {
            risks.add("can evict keys that the source keeps");
        }
        if (has(Effect.WEAKER_DURABILITY)) {
            risks.add("is less durable than the source");
        }
        if (!risks.isEmpty()) {
            return "the RedisCluster " + String.join(", and ", risks);
        }
        if (!differences.isEmpty()) {
            return "the RedisCluster has other settings than the source";
        }
        return hidden.isEmpty()
                ? "the settings that affect data or behavior match those of the source"
                : "only some settings could be compared with the source, and they match";
    }

    private boolean has(Effect effect) {
        return differences.stream().anyMatch(difference -> difference.effect() == effect);
    }
}
