package io.redtier.operator.migration.audit;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;

/**
 * What is known about the data of one Redis node. Redis resets its counters in a restart, which can keep the data, and
 * keeps them in a full resynchronization, which replaces the data. This is a stored format. Immutable.
 *
 * @param skipped whether the data lacks a replicated command
 * @param evicted whether the data lacks evicted keys
 * @param process the run ID to which the two counters belong
 * @param countedAt when the counters last changed, in seconds since the epoch
 * @param link {@code <run ID>/<client ID>} of the replication link that the data belongs to, with {@code ?} for an
 *     unknown client ID
 * @param viaPeer whether that link led to another Redis node of the copy
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record NodeDamage(
        boolean skipped,
        boolean evicted,
        String process,
        long errors,
        long evictions,
        long countedAt,
        String link,
        boolean viaPeer) {

    static final NodeDamage NONE = new NodeDamage(false, false, "", 0, 0, 0, "", false);

    private static final String UNKNOWN_CLIENT = "?";

    /** Each change of the stored record starts a reconciliation, so growing counters are stored only this often. */
    private static final long COUNT_EVERY_SECONDS = 10;

    /** @param fromPeer whether the node replicates from another Redis node of the copy, and not from the source */
    NodeDamage after(NodeReading node, boolean fromPeer, long now) {
        boolean sameProcess = process.equals(node.process());
        boolean newErrors = node.errors() > 0 && !(sameProcess && node.errors() == errors);
        boolean newEvictions = node.evictions() > 0 && !(sameProcess && node.evictions() == evictions);
        boolean kept = !node.blank() && !hasCopiedAgain(node, fromPeer);
        String currentLink = node.link()
                .client()
                .map(client -> node.process() + "/" + client)
                .orElse((newErrors || newEvictions) && node.link().everUp() ? unknownLink(node) : link);
        boolean postponed = sameProcess && currentLink.equals(link) && now - countedAt < COUNT_EVERY_SECONDS;
        return new NodeDamage(
                newErrors || (skipped && kept),
                newEvictions || (evicted && kept),
                node.process(),
                postponed && skipped && node.errors() > errors ? errors : node.errors(),
                postponed && evicted && node.evictions() > evictions ? evictions : node.evictions(),
                (newErrors || newEvictions) && !postponed ? now : countedAt,
                currentLink,
                node.link().everUp() && (fromPeer || (viaPeer && !node.link().isUp())));
    }

    /** Returns true only if a full resynchronization is certain. */
    private boolean hasCopiedAgain(NodeReading node, boolean fromPeer) {
        // A node that takes over from its peer may have copied that peer since the last reading.
        if (!node.link().isUp() || (viaPeer && !fromPeer)) {
            return false;
        }
        if (link.startsWith(node.process() + "/")) {
            return !link.equals(unknownLink(node))
                    && !link.equals(node.process() + "/" + node.link().client().orElseThrow());
        }
        // Only a snapshot stores the replication offset from which a new process can resume.
        return !node.settings().savesSnapshots();
    }

    private static String unknownLink(NodeReading node) {
        return node.process() + "/" + UNKNOWN_CLIENT;
    }

    /** Returns this state with the damage of a node from which the data was copied. */
    NodeDamage inheriting(NodeDamage peer) {
        return new NodeDamage(
                skipped || peer.skipped, evicted || peer.evicted, process, errors, evictions, countedAt, link, viaPeer);
    }

    boolean hasDamage() {
        return skipped || evicted;
    }

    /** The counters of a repaired node are kept, so that they do not count as new damage. */
    boolean needsRecord() {
        return hasDamage() || errors > 0 || evictions > 0;
    }
}
