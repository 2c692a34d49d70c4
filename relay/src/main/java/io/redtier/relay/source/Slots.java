package io.redtier.relay.source;

import io.redtier.relay.api.RelayStatus.Reason;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/** Interprets the slots in replies to CLUSTER NODES. Pure. */
final class Slots {
    static final int COUNT = 16384;

    private static final int FIRST_SLOT_COLUMN = 8;

    private Slots() {}

    /** Returns the lowest slot of a text such as {@code 0-5460,6000}. */
    static int first(String slots) {
        return parse(List.of(slots.split(","))).nextSetBit(0);
    }

    /**
     * Requires that a server is the primary of exactly the expected slots, and migrates none.
     *
     * @param nodes the server's reply to CLUSTER NODES
     */
    static void verify(Address server, String nodes, String expected) throws ProblemException {
        List<String> myself = nodes.lines()
                .map(line -> Arrays.asList(line.split(" ")))
                .filter(columns -> columns.size() >= FIRST_SLOT_COLUMN
                        && columns.get(2).contains("myself")
                        && columns.get(2).contains("master"))
                .findFirst()
                .orElseThrow(() -> SourceState.notPrimary(server));
        List<String> slots = myself.subList(FIRST_SLOT_COLUMN, myself.size());
        if (slots.stream().anyMatch(slot -> slot.startsWith("["))
                || !parse(slots).equals(parse(List.of(expected.split(","))))) {
            throw new ProblemException(
                    Reason.SlotsChanged,
                    "slots have moved on the source; move them back, or recreate this RedisCluster to copy the new"
                            + " layout (expected on one shard: " + expected + ")");
        }
    }

    /**
     * Returns the ID and the address of each node, whether it has failed, and whether it serves a slot. Nodes that agree
     * on these facts give equal results.
     *
     * @param nodes a reply to CLUSTER NODES
     */
    static List<String> topology(String nodes, int slot) {
        return nodes.lines()
                .map(line -> Arrays.asList(line.split(" ")))
                .filter(columns -> columns.size() >= FIRST_SLOT_COLUMN)
                .map(columns -> {
                    List<String> ranges = columns.stream()
                            .skip(FIRST_SLOT_COLUMN)
                            .filter(range -> !range.startsWith("["))
                            .toList();
                    return columns.get(0) + " " + columns.get(1) + " "
                            + List.of(columns.get(2).split(",")).contains("fail") + " "
                            + parse(ranges).get(slot);
                })
                .sorted()
                .toList();
    }

    private static BitSet parse(List<String> ranges) {
        BitSet slots = new BitSet(COUNT);
        for (String range : ranges) {
            String[] ends = range.strip().split("-", 2);
            slots.set(Integer.parseInt(ends[0]), Math.min(COUNT, Integer.parseInt(ends[ends.length - 1]) + 1));
        }
        return slots;
    }
}
