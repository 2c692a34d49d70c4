package io.redtier.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SlotLayoutTest {

    @Test
    void everySlotHasOneOwnerAndEveryShardOwnsTheSlotsOfItsKeys() {
        Random random = new Random(49);
        for (int run = 0; run < 50; run++) {
            List<BitSet> occupied =
                    Stream.generate(BitSet::new).limit(1 + random.nextInt(6)).toList();
            random.ints(0, SlotLayout.SLOTS)
                    .distinct()
                    .limit(random.nextBoolean() ? 100 : 10_000)
                    .forEach(slot ->
                            occupied.get(random.nextInt(occupied.size())).set(slot));

            List<String> assigned = SlotLayout.assign(occupied);

            BitSet all = new BitSet();
            for (int shard = 0; shard < occupied.size(); shard++) {
                BitSet owned = slots(assigned.get(shard));
                assertThat(all.intersects(owned)).isFalse();
                all.or(owned);
                owned.and(occupied.get(shard));
                assertThat(owned).isEqualTo(occupied.get(shard));
            }
            assertThat(all).isEqualTo(slots("0-16383"));
        }
    }

    @Test
    void oneFileWithoutKeysOwnsAllSlots() {
        assertThat(SlotLayout.assign(List.of(new BitSet()))).containsExactly("0-16383");
    }

    @Test
    void aLongRangeWithoutKeysIsAGapOnlyAmongManyKeys() {
        assertThat(SlotLayout.gap(List.of(slots("0-5460"), slots("5461-10922"))))
                .contains("10923-16383");
        assertThat(SlotLayout.gap(List.of(slots("0-5460"), slots("5461-10922"), new BitSet())))
                .isEmpty();
        assertThat(SlotLayout.gap(List.of(slots("0-8000"), slots("8200-16383"))))
                .isEmpty();
        assertThat(SlotLayout.gap(List.of(slots("0-99"), slots("16000-16383")))).isEmpty();
    }

    static BitSet slots(String ranges) {
        BitSet slots = new BitSet();
        for (String range : ranges.split(",", -1)) {
            String[] ends = range.split("-", -1);
            slots.set(Integer.parseInt(ends[0]), Integer.parseInt(ends[1]) + 1);
        }
        return slots;
    }
}
