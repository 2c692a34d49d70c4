package io.redtier.runtime.cache.bulk;

import io.redtier.runtime.Lookup;
import io.redtier.runtime.Sized;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Collects the values of some keys up to a total size. Only {@link Sized} values take room. Not thread-safe. */
public final class ReadPage<T> {
    private final List<String> keys;
    private final Function<String, @Nullable Lookup<T>> uncached;
    private final List<Map.Entry<String, Lookup<T>>> found = new ArrayList<>();
    private final BitSet answered = new BitSet();
    private final int capacity;
    private int room;
    private boolean full;

    /**
     * @param keys     distinct and valid
     * @param capacity the most bytes of values, and again of the replies of one round trip
     * @param uncached gives the value of a key that the cache lacks, or null
     */
    public ReadPage(List<String> keys, int capacity, Function<String, @Nullable Lookup<T>> uncached) {
        this.keys = keys;
        this.capacity = capacity;
        this.room = capacity;
        this.uncached = uncached;
    }

    /** Returns the values and known absences, in no particular order. */
    public List<Map.Entry<String, Lookup<T>>> found() {
        return found;
    }

    /** Returns the keys that were left unread for lack of room, in their order. */
    public List<String> remaining() {
        List<String> remaining = new ArrayList<>();
        for (int i = answered.nextClearBit(0); i < keys.size(); i = answered.nextClearBit(i + 1)) {
            remaining.add(keys.get(i));
        }
        return remaining;
    }

    /** Passes each key that has a value, or is known to have none. */
    public void forEachAnswered(Consumer<String> action) {
        answered.stream().forEach(index -> action.accept(keys.get(index)));
    }

    /** Answers the keys for a cache that is not active. */
    public void missAll() {
        for (int i = 0; i < keys.size(); i++) {
            miss(i);
        }
    }

    List<String> keys() {
        return keys;
    }

    int capacity() {
        return capacity;
    }

    int room() {
        return room;
    }

    boolean isFull() {
        return full;
    }

    boolean isAnswered(int index) {
        return answered.get(index);
    }

    /** Leaves all other keys unanswered. */
    void markFull() {
        full = true;
    }

    void miss(int index) {
        if (!full) {
            answer(index, uncached.apply(keys.get(index)));
        }
    }

    /** Answers a key unless the page is full. A null lookup means that the key has no value. */
    void answer(int index, @Nullable Lookup<T> lookup) {
        int bytes = lookup != null && lookup.value() instanceof Sized value ? value.bytes() : 0;
        full |= bytes > room;
        if (full) {
            return;
        }
        room -= bytes;
        answered.set(index);
        if (lookup != null) {
            found.add(Map.entry(keys.get(index), lookup));
        }
    }
}
