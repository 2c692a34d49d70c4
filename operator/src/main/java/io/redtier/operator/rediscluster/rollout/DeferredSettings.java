package io.redtier.operator.rediscluster.rollout;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Settings of a pod template that are worth no restart, such as defaults that a later version of the operator brings or
 * that follow from something that may change at any time. A StatefulSet takes them up when it is made or its template
 * changes anyway, and keeps what it has until then. What it has is remembered in an annotation. Pure.
 */
public final class DeferredSettings {

    /** The settings of the present template and of the one that may have to come back, as JSON. */
    static final String USED = "redtier.io/deferred-settings";

    private static final int REMEMBERED = 2;
    private static final int REMEMBERED_WHILE_WAITING = 10;

    private DeferredSettings() {}

    /**
     * {@code wanted} with settings; to be called before {@link TemplateRollback#decide}.
     *
     * @param wanted what the spec asks for, without any of them
     * @param actual what there is; empty when it is to be created
     * @param former those that an earlier version of the operator may have written without a note of it
     * @param latest what the settings would be now; asked only if they are taken up
     * @param put writes settings into the template; must leave it as it is if there are none
     */
    public static StatefulSet add(
            StatefulSet wanted,
            Optional<StatefulSet> actual,
            List<Map<String, String>> former,
            Supplier<Map<String, String>> latest,
            BiFunction<StatefulSet, Map<String, String>, StatefulSet> put) {
        List<Map<String, String>> used = actual.map(DeferredSettings::used).orElse(List.of());
        List<Map<String, String>> known =
                Stream.concat(used.stream(), former.stream()).toList();
        Map<String, String> chosen = actual.stream()
                .flatMap(set -> Stream.of(
                        TemplateRollback.applied(set),
                        TemplateRollback.proven(set),
                        // With other settings it would be another one, and tried again.
                        TemplateRollback.refused(set)))
                .filter(Objects::nonNull)
                .flatMap(hash -> known.stream()
                        .filter(settings -> hash.equals(TemplateRollback.hashOfTemplate(put.apply(wanted, settings)))))
                .findFirst()
                .orElseGet(() -> new TreeMap<>(latest.get()));
        List<Map<String, String>> remembered = new ArrayList<>(List.of(chosen));
        used.stream().filter(settings -> !settings.equals(chosen)).forEach(remembered::add);
        remembered.removeIf(Map::isEmpty);
        // A waiting template may change repeatedly, and a rollback of the operator must find the pods' settings.
        int kept = actual.filter(OperatorChange::isOutstanding).isPresent() ? REMEMBERED_WHILE_WAITING : REMEMBERED;
        return remembered.isEmpty()
                ? wanted
                : new StatefulSetBuilder(put.apply(wanted, chosen))
                        .editMetadata()
                        .addToAnnotations(
                                USED,
                                Serialization.asJson(
                                        remembered.stream().limit(kept).toList()))
                        .endMetadata()
                        .build();
    }

    /** Returns the settings of the current template and of the rollback template. */
    @SuppressWarnings("unchecked")
    public static List<Map<String, String>> used(StatefulSet set) {
        return Optional.ofNullable(set.getMetadata().getAnnotations())
                .map(annotations -> annotations.get(USED))
                .map(json -> List.<Map<String, String>>of(Serialization.unmarshal(json, Map[].class)))
                .orElse(List.of());
    }
}
