package io.redtier.relay.shard;

import io.redtier.relay.api.RelayStatus.LinkStatus;
import io.redtier.relay.api.RelayStatus.State;
import io.redtier.relay.source.ProblemException;
import io.redtier.relay.source.SourceState;
import io.redtier.runtime.protocol.ErrorReplyException;
import io.redtier.runtime.protocol.RespConnection;
import io.redtier.runtime.protocol.SnapshotEnd;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replication link between one Redis node and a primary of the source. It holds one buffer, and does not read from
 * the source while the node does not read. Thread-safe.
 */
final class Link implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Link.class);
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int SNAPSHOT_BUFFER_BYTES = 256 << 10;
    /**
     * Redis sends a snapshot in pieces of 16 KiB or less. Passing each piece on at once wakes the relay and the node
     * thousands of times per second. After a pause they move many pieces together, with much less CPU time.
     */
    private static final long SNAPSHOT_PAUSE_NANOS = Duration.ofMillis(4).toNanos();

    private static final int MAX_ACK_BYTES = 1024;
    /** Redis's default repl-timeout. A source sends a newline, and a node an acknowledgement, every second. */
    private static final Duration SILENCE = Duration.ofSeconds(60);

    /**
     * Hides the link from the source's sentinels. Other operators reset sentinels that know an unexpected replica, and a
     * sentinel that was just reset cannot fail over. INFO shows {@code ip=0.0.0.0,redtier-relay-port=-1,port=0}. A
     * sentinel takes the first text that ends in {@code port=}, and silently skips a negative port. Announcing that port
     * itself would break readers that parse the field.
     */
    private static final String ANNOUNCED_ADDRESS = "0.0.0.0,redtier-relay-port=-1";

    private final RespConnection node;
    private final RespConnection source;
    private final Progress progress;
    private volatile String replicationId;
    private volatile boolean full;
    private volatile boolean answered;
    private volatile boolean abandoned;

    /** Decides whether a snapshot can be passed to the node. */
    interface Gate {
        void admitResync() throws ProblemException;

        void admitHeader(String header) throws ProblemException;

        /** Called when the node gets the source's answer. */
        void opened();
    }

    Link(RespConnection node, RespConnection source, SourceState state) {
        this.node = node;
        this.source = source;
        this.progress = new Progress(state);
    }

    /** Passes the request to the source, and the source's data to the node. Ends only with an exception. */
    void run(SyncRequest request, Gate gate) throws IOException, ProblemException {
        String answer = request(request);
        String[] words = answer.split(" ", -1);
        if (words[0].equals("+CONTINUE")) {
            replicationId = words.length > 1 ? words[1] : request.replicationId();
            open(answer + "\r\n", gate);
        } else if (words[0].equals("+FULLRESYNC") && words.length > 1) {
            replicationId = words[1];
            gate.admitResync();
            full = true;
            copy(answer, gate);
        } else {
            throw ProblemException.of(
                    progress.latest().address(),
                    "PSYNC",
                    answer.startsWith("-")
                            ? new ErrorReplyException(answer.substring(1))
                            : new ProtocolException("not the Redis protocol"));
        }
        byte[] buffer = new byte[BUFFER_BYTES];
        while (true) {
            node.write(buffer, source.readBytes(buffer, buffer.length));
        }
    }

    /**
     * The link announces no port, so nothing in the source can reach, promote or reconfigure the node. It announces
     * no capability that needs a second connection, such as Valkey's dual-channel replication.
     */
    private String request(SyncRequest request) throws IOException, ProblemException {
        try {
            source.call("REPLCONF", "capa", "eof", "capa", "psync2");
        } catch (IOException e) {
            throw ProblemException.of(progress.latest().address(), "REPLCONF", e);
        }
        try {
            source.call("REPLCONF", "ip-address", ANNOUNCED_ADDRESS);
        } catch (ErrorReplyException e) {
            LOG.warn(
                    "{} rejects REPLCONF ip-address, so its sentinels list the copy as a replica; stop any operator that"
                            + " resets them for that reason",
                    progress.latest().address());
        }
        if (request.version() != null) {
            try {
                source.call("REPLCONF", "version", request.version());
            } catch (ErrorReplyException e) {
                LOG.debug("Only Valkey knows REPLCONF version", e);
            }
        }
        source.setTimeout(SILENCE);
        source.send("PSYNC", request.replicationId(), Long.toString(request.offset()));
        return nextLine();
    }

    /** Skips the newlines that the source sends while it prepares a snapshot, and keeps the node waiting with them. */
    private String nextLine() throws IOException {
        String line = source.readLine();
        while (line.isEmpty()) {
            node.write("\n");
            line = source.readLine();
        }
        return line;
    }

    /** Holds the answer back until the header is checked, because a node forgets its offset when it reads FULLRESYNC. */
    private void copy(String answer, Gate gate) throws IOException, ProblemException {
        String announcement = nextLine();
        SnapshotEnd end = new SnapshotEnd(announcement);
        byte[] header = source.readFully(CopyGuard.RDB_HEADER_BYTES);
        String text = new String(header, StandardCharsets.ISO_8859_1);
        gate.admitHeader(text);
        progress.copyStarted(end.length().orElse(progress.latest().dataBytes()), System.nanoTime());
        open(answer + "\r\n" + announcement + "\r\n" + text, gate);
        end.consume(header, header.length);
        progress.received(header.length, System.nanoTime());
        byte[] buffer = new byte[SNAPSHOT_BUFFER_BYTES];
        while (!end.isReached()) {
            if (source.isDrained()) {
                LockSupport.parkNanos(SNAPSHOT_PAUSE_NANOS);
            }
            int count = source.readBytes(buffer, end.readable(buffer.length));
            end.consume(buffer, count);
            progress.received(count, System.nanoTime());
            node.write(buffer, count);
        }
        progress.copyReceived();
    }

    /** From here on, the node's repl-timeout detects a silent source. The source is silent while the node loads. */
    private void open(String answer, Gate gate) throws IOException {
        source.setTimeout(Duration.ZERO);
        node.setTimeout(Duration.ZERO);
        answered = true;
        gate.opened();
        node.write(answer);
        Thread thread = new Thread(this::passAcknowledgements, "acknowledgements-" + node.peer());
        thread.setDaemon(true);
        thread.start();
    }

    /** Passes on nothing but acknowledgements and newlines, so that a node cannot modify the source. */
    private void passAcknowledgements() {
        try {
            while (true) {
                List<String> command = node.read(MAX_ACK_BYTES).texts();
                if (command.size() >= 3
                        && command.get(0).equalsIgnoreCase("REPLCONF")
                        && command.get(1).equalsIgnoreCase("ACK")) {
                    acknowledge(Long.parseLong(command.get(2)));
                } else {
                    source.write("\n");
                }
            }
        } catch (IOException | NumberFormatException e) {
            LOG.debug("The link of {} has ended", node.peer(), e);
        } finally {
            close();
        }
    }

    /** The link is never ahead of the source's own replicas, so that it does not satisfy a WAIT in their place. */
    private void acknowledge(long offset) throws IOException {
        node.setTimeout(SILENCE);
        progress.acknowledged(offset);
        source.send(
                "REPLCONF",
                "ACK",
                Long.toString(Math.min(offset, progress.latest().replicasOffset())));
    }

    /** Records an observation of the shard's primary, and abandons the link if the primary is another process. */
    void observed(SourceState primary) {
        SourceState latest = progress.latest();
        if (primary.nanoTime() - latest.nanoTime() < 0) {
            return;
        }
        if (primary.runId().equals(latest.runId())) {
            progress.observed(primary);
        } else {
            abandon();
        }
    }

    Optional<SourceState> held() {
        return progress.held();
    }

    SourceState latest() {
        return progress.latest();
    }

    boolean isLoading() {
        return progress.state() == State.Loading;
    }

    String replicationId() {
        return replicationId;
    }

    /** Returns whether the node has received the source's answer to its request. */
    boolean isAnswered() {
        return answered;
    }

    /** Returns whether the source has made a snapshot that the node has not loaded, although the relay wanted it. */
    boolean isIncomplete() {
        return full && !abandoned && progress.state() != State.Streaming;
    }

    LinkStatus status() {
        return progress.status(node.peer(), System.nanoTime());
    }

    /** Closes the link on purpose. */
    void abandon() {
        abandoned = true;
        close();
    }

    /** Closes the source's connection. The node's stays open for an error reply if the node has no answer yet. */
    @Override
    public void close() {
        source.close();
        if (answered) {
            node.close();
        }
    }
}
