package io.redtier.operator.migration;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The hash slots of one primary. Immutable.
 *
 * @param ranges such as {@code 0-5460,7000}; empty outside Cluster mode
 * @param moving whether a slot is being migrated from or to the primary
 */
record ShardSlots(String ranges, boolean moving) {

    static final ShardSlots NONE = new ShardSlots("", false);

    private static final int FIRST_SLOT_COLUMN = 8;

    /** Reads the node's own line of a reply to CLUSTER NODES, which is the only line that shows migrations. */
    static ShardSlots parse(String clusterNodes) {
        List<String> columns = clusterNodes
                .lines()
                .map(line -> List.of(line.strip().split(" ", -1)))
                .filter(line -> line.size() > FIRST_SLOT_COLUMN && line.get(2).contains("myself"))
                .flatMap(line -> line.stream().skip(FIRST_SLOT_COLUMN))
                .toList();
        return new ShardSlots(
                columns.stream()
                        .filter(column -> column.matches("\\d{1,5}(-\\d{1,5})?"))
                        .collect(Collectors.joining(",")),
                columns.stream().anyMatch(column -> column.startsWith("[")));
    }

    int count() {
        return Stream.of(ranges.split(",", -1))
                .filter(range -> !range.isEmpty())
                .map(range -> range.split("-", -1))
                .mapToInt(ends -> Integer.parseInt(ends[ends.length - 1]) - Integer.parseInt(ends[0]) + 1)
                .sum();
    }

    int first() {
        return ranges.isEmpty() ? 0 : Integer.parseInt(ranges.split("[-,]", 2)[0]);
    }
}
