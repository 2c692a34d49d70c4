package io.redtier.compiler.directives;

import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Second names of directives. A spec that was stored when they were still taken may have one, and a node that is told
 * both names of a directive has the value that it heard last. Pure.
 */
public final class DirectiveNames {

    /**
     * With the name that all servers know: Redis 7.0 has underscores in the lists of processors, and later ones take
     * them, too.
     */
    private static final Map<String, String> EVERYWHERE = Map.of(
            "min-slaves-to-write", "min-replicas-to-write",
            "min-slaves-max-lag", "min-replicas-max-lag",
            "server-cpulist", "server_cpulist",
            "bio-cpulist", "bio_cpulist",
            "aof-rewrite-cpulist", "aof_rewrite_cpulist",
            "bgsave-cpulist", "bgsave_cpulist");

    /** Valkey's names for what spec.auth sets; they never had an effect that lasted. */
    private static final Set<String> OF_AUTH = Set.of("primaryauth", "primaryuser");

    private DirectiveNames() {}

    /** The same directives by the name that all servers know; {@code config} may be null. */
    public static SortedMap<String, String> canonical(Map<String, String> config) {
        SortedMap<String, String> canonical = new TreeMap<>();
        if (config != null) {
            config.forEach((name, value) -> {
                String canonicalName = EVERYWHERE.getOrDefault(name, name);
                if (!OF_AUTH.contains(name) && (canonicalName.equals(name) || !config.containsKey(canonicalName))) {
                    canonical.put(canonicalName, value);
                }
            });
        }
        return canonical;
    }
}
