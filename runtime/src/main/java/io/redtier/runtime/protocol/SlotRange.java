package io.redtier.runtime.protocol;

import java.util.BitSet;
import java.util.List;
import java.util.regex.Pattern;

/**
 * An element of a reply to CLUSTER SLOTS. Immutable.
 *
 * @param nodes the primary, followed by its replicas
 */
public record SlotRange(int first, int last, List<NodeAddress> nodes) {
    /** The number of hash slots of a Redis Cluster. */
    public static final int SLOTS = 16384;

    static final Pattern TEXT = Pattern.compile("\\d{1,5}(-\\d{1,5})?");

    /** @param askedHost the host of the node that has sent the reply */
    public static SlotRange of(Resp element, String askedHost) {
        List<String> columns = element.texts();
        List<NodeAddress> nodes = element.items().stream()
                .skip(2)
                .map(Resp::texts)
                .map(node -> NodeAddress.announced(Integer.parseInt(node.get(1)), askedHost, node.get(0)))
                .toList();
        return new SlotRange(Integer.parseInt(columns.get(0)), Integer.parseInt(columns.get(1)), nodes);
    }

    /** Returns the slots of a string such as {@code 0-5460,7000}. Anything that is not a slot is ignored. */
    public static BitSet parseAll(String ranges) {
        BitSet slots = new BitSet(SLOTS);
        for (String range : ranges.replace(" ", "").split(",", -1)) {
            if (TEXT.matcher(range).matches()) {
                String[] ends = range.split("-", 2);
                int end = Math.min(SLOTS, Integer.parseInt(ends[ends.length - 1]) + 1);
                slots.set(Math.min(Integer.parseInt(ends[0]), end), end);
            }
        }
        return slots;
    }
}
