package io.redtier.runtime.invalidation;

import java.util.Collection;
import java.util.List;

/** What an invalidation removes from one cache. */
public sealed interface Target {
    Target ALL = new All();

    /** One value. */
    record Key(String key) implements Target {}

    /** The values that depend on the {@link VersionMarker} at a key. */
    record Version(String key) implements Target {}

    /** The values with a tag. */
    record Tag(long hash) implements Target {}

    /** All values. */
    record All() implements Target {}

    static List<Target> keys(Collection<String> keys) {
        return keys.stream().<Target>map(Key::new).toList();
    }
}
