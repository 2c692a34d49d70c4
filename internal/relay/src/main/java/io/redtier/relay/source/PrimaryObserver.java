package io.redtier.relay.source;

import io.redtier.relay.api.RelayStatus.Reason;
import io.redtier.runtime.protocol.ClusterNode;
import io.redtier.runtime.protocol.NodeAddress;
import io.redtier.runtime.protocol.RespConnection;
import io.redtier.runtime.protocol.SlotRange;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

/** Keeps a connection to the primary of one shard, and moves it after a failover. Must be closed; not thread-safe. */
public final class PrimaryObserver implements AutoCloseable {
    /** While the primary answers, the directory is asked at every so many observations. */
    private static final int DIRECTORY_PERIOD = 4;

    /** How many consecutive answers must name an unrelated primary, at least, before it replaces one that still runs. */
    private static final int MIN_VOTES = 3;

    private final Connector connector;
    private final String slots;
    private final Directory directory;
    private NodeAddress primary;
    private RespConnection connection;
    private long observations;
    private String rivalRunId = "";
    private int votes;

    /**
     * Creates an observer, without connecting.
     *
     * @param slots the slots of the shard; used only in Cluster mode
     */
    public PrimaryObserver(Connector connector, String slots) {
        this.connector = connector;
        this.slots = slots;
        this.directory = new Directory(connector, slots);
    }

    /** Returns the state of the shard's current primary. */
    public SourceState observe() throws ProblemException {
        if (connection == null) {
            return find();
        }
        SourceState state;
        try {
            state = verify(primary, connection);
        } catch (ProblemException e) {
            close();
            if (e.problem().reason() == Reason.SlotsChanged) {
                throw e;
            }
            return find();
        }
        return ++observations % DIRECTORY_PERIOD == 0 ? successorOr(state) : state;
    }

    private SourceState find() throws ProblemException {
        ProblemException failure = null;
        Set<NodeAddress> tried = new HashSet<>();
        for (int remaining = directory.size(); remaining > 0; remaining--) {
            try {
                NodeAddress candidate = directory.askNext();
                if (tried.add(candidate)) {
                    return moveTo(candidate, null);
                }
            } catch (ProblemException e) {
                if (failure == null || failure.problem().reason() == Reason.SourceUnreachable) {
                    failure = e;
                }
            }
        }
        throw failure;
    }

    /** A primary that is cut off from its sentinels or its cluster still reports that it is a primary. */
    private SourceState successorOr(SourceState current) {
        int votesBefore = votes;
        try {
            NodeAddress named = directory.askNext();
            // The only address of a Standalone source can be that of a Service, which now leads to another server.
            return named.equals(primary) && !connector.source().mode().equals("Standalone")
                    ? current
                    : moveTo(named, current);
        } catch (ProblemException e) {
            return current;
        } finally {
            if (votes == votesBefore) {
                votes = 0; // Only consecutive answers count.
            }
        }
    }

    /**
     * One server with an outdated view can name a former primary. If all servers keep naming another primary, the
     * source's clients write to that one, and a copy of the old one would fall behind unnoticed.
     */
    private boolean replaces(SourceState candidate, SourceState predecessor) {
        if (candidate.runId().equals(predecessor.runId())) {
            return false;
        }
        if (candidate.previousId().equals(predecessor.replicationId())) {
            return true;
        }
        votes = candidate.runId().equals(rivalRunId) ? votes + 1 : 1;
        rivalRunId = candidate.runId();
        return votes >= Math.max(MIN_VOTES, directory.size());
    }

    /** If the predecessor is not null, the candidate must have replaced it. */
    private SourceState moveTo(NodeAddress candidate, SourceState predecessor) throws ProblemException {
        RespConnection opened = connector.node(candidate);
        try {
            SourceState state = verify(candidate, opened);
            if (predecessor != null && !replaces(state, predecessor)) {
                return predecessor;
            }
            close();
            votes = 0;
            primary = candidate;
            connection = opened;
            opened = null;
            return state;
        } finally {
            if (opened != null) {
                opened.close();
            }
        }
    }

    private SourceState verify(NodeAddress server, RespConnection to) throws ProblemException {
        SourceState state = SourceState.read(server, to);
        if (connector.source().mode().equals("Cluster")) {
            try {
                requireSlots(server, to.call("CLUSTER", "NODES").text());
            } catch (IOException e) {
                throw ProblemException.of(server, "CLUSTER NODES", e);
            }
        }
        return state;
    }

    /** Requires that a server is the primary of exactly the shard's slots, and migrates none. */
    private void requireSlots(NodeAddress server, String nodes) throws ProblemException {
        ClusterNode self = ClusterNode.self(ClusterNode.parseAll(nodes))
                .filter(ClusterNode::isPrimary)
                .orElseThrow(() -> SourceState.notPrimary(server));
        if (!self.openSlots().isEmpty() || !SlotRange.parseAll(self.slots()).equals(SlotRange.parseAll(slots))) {
            throw new ProblemException(
                    Reason.SlotsChanged,
                    "slots have moved on the source; move them back, or recreate this RedisCluster to copy the new"
                            + " layout (expected on one shard: " + slots + ")");
        }
    }

    /** Closes the connection. The next observation opens a new one. */
    @Override
    public void close() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }
}
