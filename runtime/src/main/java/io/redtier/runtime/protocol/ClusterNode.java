package io.redtier.runtime.protocol;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A line of CLUSTER NODES: {@code id ip:port@bus[,hostname] flags primary ping pong epoch link slots...}. Immutable.
 *
 * @param endpoint   the address, the ports and the hostname
 * @param primaryId  empty for a primary
 * @param pongMillis when the node last answered; 0 if it never has
 * @param slots      the slots that the node serves, such as {@code 0-5460,7000}
 * @param openSlots  the slots that are being migrated, which only the line of the asked node shows
 */
public record ClusterNode(
        String id,
        String endpoint,
        List<String> flags,
        String primaryId,
        long pongMillis,
        long epoch,
        boolean connected,
        String slots,
        List<String> openSlots) {
    private static final int FIRST_SLOT_COLUMN = 8;
    private static final Pattern OPEN_SLOT = Pattern.compile("\\[(\\d{1,5})-([<>])-(.+)]");

    public static List<ClusterNode> parseAll(String reply) {
        return reply.lines()
                .map(line -> List.of(line.strip().split(" ", -1)))
                .filter(columns -> columns.size() >= FIRST_SLOT_COLUMN)
                .map(ClusterNode::of)
                .toList();
    }

    /** Returns the line of the node that has sent the reply. */
    public static Optional<ClusterNode> self(List<ClusterNode> nodes) {
        return nodes.stream().filter(node -> node.has("myself")).findFirst();
    }

    private static ClusterNode of(List<String> columns) {
        List<String> slots = columns.subList(FIRST_SLOT_COLUMN, columns.size());
        return new ClusterNode(
                columns.get(0),
                columns.get(1),
                List.of(columns.get(2).split(",", -1)),
                columns.get(3).equals("-") ? "" : columns.get(3),
                Resp.number(columns.get(5)),
                Resp.number(columns.get(6)),
                columns.get(7).equals("connected"),
                slots.stream().filter(SlotRange.TEXT.asMatchPredicate()).collect(Collectors.joining(",")),
                slots.stream().filter(slot -> slot.startsWith("[")).toList());
    }

    public boolean has(String flag) {
        return flags.contains(flag);
    }

    public boolean isPrimary() {
        return has("master");
    }

    /** Returns the IP address, which is empty if it is unknown. */
    public String ip() {
        return NodeAddress.parse(endpoint.split("@", 2)[0]).host();
    }

    /** Returns the announced host name, which is empty if there is none. */
    public String hostname() {
        String[] fields = endpoint.split(",", -1);
        return fields.length > 1 ? fields[1] : "";
    }

    /** Returns the ID of the target for each slot that is leaving, written as {@code [93->-id]}. */
    public Map<Integer, String> migrating() {
        return open(">");
    }

    /** Returns the ID of the source for each slot that is arriving, written as {@code [93-<-id]}. */
    public Map<Integer, String> importing() {
        return open("<");
    }

    private Map<Integer, String> open(String direction) {
        return openSlots.stream()
                .map(OPEN_SLOT::matcher)
                .filter(Matcher::matches)
                .filter(slot -> slot.group(2).equals(direction))
                .collect(Collectors.toMap(slot -> Integer.valueOf(slot.group(1)), slot -> slot.group(3)));
    }
}
