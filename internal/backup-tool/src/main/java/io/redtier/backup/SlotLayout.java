package io.redtier.backup;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Derives the slots of shards from the slots in which their RDB files have keys. Pure. */
final class SlotLayout {
    static final int SLOTS = 16384;

    /** With keys in fewer slots, a long range without keys can be chance. */
    private static final int SLOTS_FOR_GAP_CHECK = 2000;

    private SlotLayout() {}

    /** Parses 4096 hexadecimal digits. The lowest bit of the first digit is slot 0. */
    static BitSet parse(String digits) {
        BitSet slots = new BitSet(SLOTS);
        IntStream.range(0, digits.length() * 4)
                .filter(slot -> (Character.digit(digits.charAt(slot / 4), 16) >> (slot % 4) & 1) == 1)
                .forEach(slots::set);
        return slots;
    }

    /**
     * Returns the slots of each shard, such as {@code 0-99,200-200}. A slot without keys goes to the shard of the slot before it.
     *
     * @param occupied the slots with keys, by shard; they must not overlap
     */
    static List<String> assign(List<BitSet> occupied) {
        int[] owners = new int[SLOTS];
        BitSet all = union(occupied);
        for (int shard = 0; shard < occupied.size(); shard++) {
            int owner = shard;
            occupied.get(shard).stream().forEach(slot -> owners[slot] = owner);
        }
        List<StringJoiner> ranges = Stream.generate(() -> new StringJoiner(","))
                .limit(occupied.size())
                .toList();
        int owner = all.isEmpty() ? 0 : owners[all.nextSetBit(0)];
        int first = 0;
        for (int slot = all.nextSetBit(0); slot >= 0; slot = all.nextSetBit(slot + 1)) {
            if (owners[slot] != owner) {
                ranges.get(owner).add(first + "-" + (slot - 1));
                owner = owners[slot];
                first = slot;
            }
        }
        ranges.get(owner).add(first + "-" + (SLOTS - 1));
        return ranges.stream().map(StringJoiner::toString).toList();
    }

    /** Returns a range without keys that suggests a missing file. A file without keys explains any such range. */
    static Optional<String> gap(List<BitSet> occupied) {
        BitSet all = union(occupied);
        if (all.cardinality() < SLOTS_FOR_GAP_CHECK || occupied.stream().anyMatch(BitSet::isEmpty)) {
            return Optional.empty();
        }
        int halfAShard = Math.max(SLOTS / (2 * (occupied.size() + 1)), SLOTS / 128);
        all.set(SLOTS);
        for (int first = all.nextClearBit(0); first < SLOTS; ) {
            int end = all.nextSetBit(first);
            if (end - first >= halfAShard) {
                return Optional.of(first + "-" + (end - 1));
            }
            first = all.nextClearBit(end);
        }
        return Optional.empty();
    }

    private static BitSet union(List<BitSet> occupied) {
        BitSet all = new BitSet(SLOTS);
        occupied.forEach(all::or);
        return all;
    }
}
