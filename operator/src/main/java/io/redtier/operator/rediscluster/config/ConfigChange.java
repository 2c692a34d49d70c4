package io.redtier.operator.rediscluster.config;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.compiler.directives.RefusedDirectives;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Change of Redis' configuration: the directives of the spec beside those in force. Pure; what has to outlive the
 * operator is kept in the ConfigMap: the previous directives in its file, the rest in its annotations.
 *
 * @param wanted directives that running nodes may take, by name
 * @param inForce those that were accepted last, by the ConfigMap; empty when there is none
 * @param atStart directives that only a start takes up
 * @param returning names of directives that were taken out of the spec and may not be back at their default everywhere
 * @param restart changes whenever pods have to be restarted for a directive to go back to a default nobody knows
 * @param earlier the values that Redis nodes had before the spec set them, for directives without a known default
 */
public record ConfigChange(
        SortedMap<String, String> wanted,
        SortedMap<String, String> inForce,
        SortedMap<String, String> atStart,
        SortedSet<String> returning,
        String restart,
        SortedMap<String, String> earlier) {

    /** Annotation: names of directives that a node has refused to change. */
    public static final String LEARNED = "redtier.io/directives-at-start";

    /** Annotation: names of directives that go back to their defaults. */
    public static final String RETURNING = "redtier.io/directives-returning";

    /** Annotation: the generation for which pods were last to be restarted. */
    public static final String RESTART = "redtier.io/restart-for-generation";

    /** Annotation: {@link #earlier} as a JSON object. */
    public static final String EARLIER = "redtier.io/directives-before";

    /**
     * @param live what fields other than {@code spec.config} set and nodes may take
     * @param config {@code spec.config}
     * @param inForce the directives in the file of the ConfigMap
     * @param notes the annotations of the ConfigMap
     * @param learned names of directives that nodes have refused to change just now
     * @param generation of the spec
     */
    public static ConfigChange of(
            Map<String, String> live,
            Map<String, String> config,
            SortedMap<String, String> inForce,
            Map<String, String> notes,
            Set<String> learned,
            long generation) {
        Set<String> starters = new TreeSet<>(Directives.AT_START);
        starters.addAll(names(notes.get(LEARNED)));
        DefaultDirectives.ALWAYS_LIVE.forEach(starters::remove);
        starters.addAll(learned);
        SortedMap<String, String> wanted = new TreeMap<>(live);
        SortedMap<String, String> atStart = new TreeMap<>();
        config.forEach((name, value) -> (starters.contains(name) ? atStart : wanted).put(name, value));
        SortedSet<String> returning = names(notes.get(RETURNING));
        returning.addAll(inForce.keySet());
        returning.removeAll(wanted.keySet());
        returning.removeAll(starters);
        // Where it is no longer the same for all, each pod has its own.
        returning.remove(RedisConf.MAXMEMORY);
        Set<String> identities =
                wanted.keySet().stream().map(Directives::identity).collect(Collectors.toSet());
        returning.removeIf(name -> identities.contains(Directives.identity(name)));
        SortedMap<String, String> earlier = new TreeMap<>();
        Map<?, ?> noted =
                notes.containsKey(EARLIER) ? Serialization.unmarshal(notes.get(EARLIER), Map.class) : Map.of();
        noted.forEach((name, value) -> earlier.put(String.valueOf(name), String.valueOf(value)));
        earlier.keySet().removeIf(name -> !wanted.containsKey(name) && !returning.contains(name));
        Predicate<String> hasNoDefault = name -> !Directives.hasKnownDefault(name) && !earlier.containsKey(name);
        boolean unknown =
                inForce.keySet().stream().anyMatch(name -> returning.contains(name) && hasNoDefault.test(name));
        returning.removeIf(hasNoDefault);
        return new ConfigChange(
                wanted,
                inForce,
                atStart,
                returning,
                unknown ? String.valueOf(generation) : notes.getOrDefault(RESTART, ""),
                earlier);
    }

    /**
     * Returns the same change with the present values of the directives that it adds, unless their defaults are known. This
     * covers the directives of modules and of later servers.
     *
     * @param present the directives of each Redis node before the change
     */
    public ConfigChange withEarlierValues(Collection<Map<String, String>> present) {
        SortedMap<String, String> all = new TreeMap<>(earlier);
        wanted.forEach((name, value) -> {
            if (inForce.containsKey(name)
                    || Directives.hasKnownDefault(name)
                    || !RefusedDirectives.in(Map.of(name, value)).isEmpty()) {
                return;
            }
            List<String> values = present.stream()
                    .map(node -> node.get(name))
                    .filter(Objects::nonNull)
                    .distinct()
                    .toList();
            // An interrupted reconciliation may have set the wanted value already.
            if (values.size() == 1 && !values.get(0).equals(ConfigFile.unquoted(value))) {
                all.putIfAbsent(name, values.get(0));
            }
        });
        return new ConfigChange(wanted, inForce, atStart, returning, restart, all);
    }

    /** The directives to look at on each node. */
    public Set<String> names() {
        Set<String> names = new TreeSet<>(wanted.keySet());
        names.addAll(inForce.keySet());
        names.addAll(returning);
        return names;
    }

    /** Returns what a Redis or Valkey node is to have after the change, except for what differs by pod. */
    public SortedMap<String, String> target(boolean valkey) {
        SortedMap<String, String> target = new TreeMap<>(wanted);
        returning.forEach(name -> target.put(
                name,
                Optional.ofNullable(RedisConf.OWN_DEFAULTS.get(name))
                        .or(() -> Directives.defaultOf(name, valkey))
                        .orElseGet(() -> earlier.get(name))));
        return target;
    }

    /**
     * The directives that nodes took before: those that go back to their defaults, and those that stay as they were.
     */
    public Set<String> settled() {
        Set<String> settled = new TreeSet<>(returning);
        inForce.forEach((name, value) -> {
            if (value.equals(wanted.get(name))) {
                settled.add(name);
            }
        });
        return settled;
    }

    /** The same with the previous directives for running nodes. */
    public ConfigChange withPreviousDirectives() {
        return inForce.isEmpty() ? this : new ConfigChange(inForce, inForce, atStart, returning, restart, earlier);
    }

    /** Whether the spec asks for something else than what is in force. */
    public boolean isNews() {
        return !wanted.equals(inForce);
    }

    static SortedSet<String> names(String list) {
        return list == null || list.isEmpty()
                ? new TreeSet<>()
                : Arrays.stream(list.split(",")).collect(Collectors.toCollection(TreeSet::new));
    }
}
