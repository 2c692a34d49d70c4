package io.redtier.runtime.protocol;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a sentinel reports about one primary, replica or other sentinel. */
public record SentinelEntry(Map<String, String> fields) {
    /** A sentinel does not promote a replica that has missed three INFO commands or five PINGs. */
    private static final long STALE_MILLIS = 30_000;

    private static final long SILENT_MILLIS = 5_000;

    /** Reads a reply to SENTINEL GET-MASTER-ADDR-BY-NAME, which is null or empty for an unknown name. */
    public static Optional<NodeAddress> primary(List<String> reply) {
        return Optional.ofNullable(reply)
                .filter(address -> address.size() == 2)
                .map(address -> new NodeAddress(address.get(0), (int) Resp.number(address.get(1))));
    }

    public String text(String field) {
        return fields.getOrDefault(field, "");
    }

    public long number(String field) {
        return Resp.number(text(field));
    }

    public NodeAddress address() {
        return new NodeAddress(text("ip"), (int) number("port"));
    }

    /** Returns whether this sentinel, or a quorum of sentinels, considers the server down. */
    public boolean isDown() {
        return has("s_down") || has("o_down");
    }

    public boolean isFailingOver() {
        return has("failover_in_progress");
    }

    /** Returns whether the sentinel would promote this replica. */
    public boolean isCandidate() {
        return text("flags").equals("slave")
                && text("master-link-status").equals("ok")
                && !text("slave-priority").equals("0")
                && number("info-refresh") < STALE_MILLIS
                && number("last-ok-ping-reply") < SILENT_MILLIS;
    }

    /** Returns whether the sentinel could choose this replica. It does so even if the replica's link is down. */
    public boolean isSelectable() {
        return text("flags").equals("slave")
                && !text("slave-priority").equals("0")
                && number("last-ok-ping-reply") < SILENT_MILLIS;
    }

    private boolean has(String flag) {
        return List.of(text("flags").split(",", -1)).contains(flag);
    }
}
