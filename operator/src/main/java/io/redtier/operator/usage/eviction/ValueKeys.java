package io.redtier.operator.usage.eviction;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.redtier.operator.connection.ShortenedStrings;
import io.redtier.operator.usage.KeyOwners;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Recognizes the values of evictable caches by the names of their keys. Immutable. */
public final class ValueKeys {

    public static final ValueKeys NONE = new ValueKeys(KeyOwners.of(Map.of()), List.of());

    /** A hashed URL or cache key. Any other key with a leading '#' may be a path version, such as #/a or ##hash. */
    private static final Pattern HASHED = Pattern.compile("(#v?[0-9a-f]{32}){1,3}");

    /** Other keys begin like those of caches with these names, and continue after the hash tag. */
    private static final Set<String> SHARED_NAMES = Set.of("lock", "queue", "behind");

    private final KeyOwners owners;
    private final Map<String, EvictableCache> byStem = new HashMap<>();

    public ValueKeys(KeyOwners owners, Collection<EvictableCache> caches) {
        this.owners = owners;
        caches.forEach(cache -> byStem.put(cache.stem(), cache));
    }

    public List<EvictableCache> caches() {
        return List.copyOf(byStem.values());
    }

    public boolean contains(EvictableCache cache) {
        return cache.equals(byStem.get(cache.stem()));
    }

    /** Returns whether a key of a cache is named like a path version. Only its content tells whether it is evictable. */
    static boolean mayBeVersion(String key) {
        String inner = key.substring(key.indexOf('{') + 1, key.length() - 1);
        return inner.startsWith("#") && !HASHED.matcher(inner).matches();
    }

    /** Returns the cache of a value or a path version; empty for every other key. */
    Optional<EvictableCache> cacheOf(byte[] key) {
        String name = new String(key, ISO_8859_1);
        int open = name.indexOf('{');
        if (open < 0
                || !name.endsWith("}")
                || ShortenedStrings.originalLength(key).isPresent()) {
            return Optional.empty();
        }
        String inner = name.substring(open + 1, name.length() - 1);
        return Optional.ofNullable(byStem.get(name.substring(0, open)))
                .filter(cache -> cache.owner().equals(owners.ownerOf(key)))
                .filter(cache -> !SHARED_NAMES.contains(cache.owner().name()) || !inner.contains("}"));
    }
}
