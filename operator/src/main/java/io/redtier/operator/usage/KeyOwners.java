package io.redtier.operator.usage;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Finds the owner of a key by the longest matching prefix. Immutable.
 *
 * @param prefixes in ASCII
 */
public record KeyOwners(NavigableMap<String, Owner> prefixes) {

    /** Longer than any prefix that consists of valid names. */
    private static final int COMPARED_BYTES = 512;

    /** Returns the owners with these prefixes, and with the prefix of Redtier's bookkeeping. */
    public static KeyOwners of(Map<String, Owner> prefixes) {
        NavigableMap<String, Owner> all = new TreeMap<>(prefixes);
        all.put("redtier:", Owner.REDTIER);
        return new KeyOwners(Collections.unmodifiableNavigableMap(all));
    }

    /** Returns the owner of a key, which may be binary. */
    public Owner ownerOf(byte[] key) {
        String rest = new String(key, 0, Math.min(key.length, COMPARED_BYTES), StandardCharsets.ISO_8859_1);
        for (var below = prefixes.floorEntry(rest); below != null; below = prefixes.floorEntry(rest)) {
            if (rest.startsWith(below.getKey())) {
                return below.getValue();
            }
            // A matching prefix sorts before this entry, so it ends within what the entry and the key have in common.
            rest = rest.substring(0, commonLength(rest, below.getKey()));
        }
        return Owner.NOBODY;
    }

    private static int commonLength(String one, String other) {
        int length = 0;
        while (length < Math.min(one.length(), other.length()) && one.charAt(length) == other.charAt(length)) {
            length++;
        }
        return length;
    }
}
