package io.redtier.operator.rediscluster.plan;

import io.redtier.operator.rediscluster.plan.NodeStorage.FileState;
import java.util.Objects;
import java.util.Optional;

/**
 * A data pod and its Redis, as last observed. Immutable.
 *
 * @param pod name of the pod
 * @param uid UID of the pod, the identity that its Redis proved to have when {@code state} is UP or LOADING
 * @param ip address of the pod, empty while it has none
 * @param state whether its Redis can be asked
 * @param terminating whether the pod is being deleted
 * @param roleLabel value of the role label of the pod, empty when it has none
 * @param data what its Redis says; {@link Data#NONE} unless {@code state} is UP
 * @param issue what keeps it from serving everybody, by its own word
 */
public record NodeView(
        String pod,
        String uid,
        String ip,
        State state,
        boolean terminating,
        String roleLabel,
        Data data,
        Optional<NodeIssue> issue) {

    /** What even a slow network carries in well under a second. */
    private static final long CLOSE_BYTES = 1 << 20;

    /** How far one can see into a data pod. */
    public enum State {
        /** It does not run and never did: its claim has no volume yet, so there is nothing that could hold data. */
        UNUSED,
        /** There is no pod, or its container does not run: nothing but its volume can hold data. */
        STOPPED,
        /** The container runs, and nothing listens at its port: its Redis has ended, or has not begun yet. */
        DOWN,
        /** The container runs, its Redis gives no answer. */
        UNREACHABLE,
        /** What answers at the pod's address is not this pod's Redis, or refuses the password. */
        FOREIGN,
        /** It is reading its data set from disk. */
        LOADING,
        /** It answers. */
        UP
    }

    /** The role that a node itself reports. */
    public enum Role {
        PRIMARY,
        REPLICA,
        /** Started, but neither a primary nor a replica yet; it serves no clients. */
        PARKED
    }

    /**
     * The position of a Redis node in the replication stream.
     *
     * @param replicationId the history its data belongs to
     * @param previousReplicationId the history that this one continues since its promotion, empty when there is none
     * @param offset position in that history in bytes
     */
    public record Position(String replicationId, String previousReplicationId, long offset) {}

    /**
     * The replication link from a Redis node to its primary.
     *
     * @param primaryHost address it follows, empty unless its role is REPLICA
     * @param up whether it is connected to what it follows and in sync
     * @param copying whether it is receiving all data of what it follows
     * @param downMillis how long a replica has been disconnected; {@link Long#MAX_VALUE} if it never was connected
     * @param idleMillis how long an open link has carried no data; Redis closes it only after {@code repl-timeout}
     * @param barred whether the replica has {@code replica-priority 0}, so that the sentinels do not promote it
     */
    public record Link(
            String primaryHost, boolean up, boolean copying, long downMillis, long idleMillis, boolean barred) {

        /** Creates a link that is not idle, of a replica that may be promoted. */
        public Link(String primaryHost, boolean up, boolean copying, long downMillis) {
            this(primaryHost, up, copying, downMillis, 0, false);
        }
    }

    /**
     * What a node says of its data.
     *
     * @param keys number of keys over all databases
     * @param version of the server
     */
    public record Data(
            Role role,
            Position position,
            long keys,
            Link link,
            String version,
            NodeStorage storage,
            boolean valkey,
            WriteProgress progress) {

        /** Creates the data of a Redis node without an append-only file. */
        public Data(
                Role role,
                Position position,
                long keys,
                Link link,
                String version,
                boolean writeFailed,
                boolean valkey,
                WriteProgress progress) {
            this(role, position, keys, link, version, NodeStorage.of(writeFailed), valkey, progress);
        }

        /** Returns whether a restart would not restore the data from the volume. */
        public boolean unsaved() {
            return storage.isUnsaved();
        }

        public Data with(NodeStorage other) {
            return new Data(role, position, keys, link, version, other, valkey, progress);
        }

        public String replicationId() {
            return position.replicationId();
        }

        public String previousReplicationId() {
            return position.previousReplicationId();
        }

        public long offset() {
            return position.offset();
        }

        public String primaryHost() {
            return link.primaryHost();
        }

        public boolean linkUp() {
            return link.up();
        }

        /** Returns the product and its version, such as {@code Redis 8.2.1}. */
        public String server() {
            return (valkey ? "Valkey " : "Redis ") + version;
        }

        /** Of one that copies nothing, and writes to its disk what it has to. */
        public Data(
                Role role,
                String replicationId,
                String previousReplicationId,
                long offset,
                long keys,
                String primaryHost,
                boolean linkUp,
                String version) {
            this(
                    role,
                    new Position(replicationId, previousReplicationId, offset),
                    keys,
                    new Link(primaryHost, linkUp, false, linkUp || role == Role.PRIMARY ? 0 : Long.MAX_VALUE),
                    version,
                    false,
                    false,
                    WriteProgress.UNKNOWN);
        }

        /** Nothing is known. */
        public static final Data NONE = new Data(Role.PARKED, "", "", 0, 0, "", false, "");
    }

    /** Of one with which nothing is the matter. */
    public NodeView(String pod, String uid, String ip, State state, boolean terminating, String roleLabel, Data data) {
        this(pod, uid, ip, state, terminating, roleLabel, data, Optional.empty());
    }

    public NodeView {
        Objects.requireNonNull(pod, "pod");
        Objects.requireNonNull(state, "state");
        Objects.requireNonNull(data, "data");
    }

    /** Returns the index of a pod in its StatefulSet, with which the pod's name ends. */
    public static int ordinalOf(String pod) {
        return Integer.parseInt(pod.substring(pod.lastIndexOf('-') + 1));
    }

    public int ordinal() {
        return ordinalOf(pod);
    }

    /** Whether it answers. */
    public boolean isUp() {
        return state == State.UP;
    }

    /** Why a Redis that runs gives no answer, to be read after the name of the pod. */
    public String silence() {
        return issue.map(NodeIssue::message).orElse("does not answer");
    }

    /** Whether it answers and says that it is a primary. */
    public boolean isPrimary() {
        return isUp() && data.role() == Role.PRIMARY;
    }

    /** Whether it answers and replicates {@code other}, connected or not. */
    public boolean replicates(NodeView other) {
        return isUp()
                && data.role() == Role.REPLICA
                && data.primaryHost().equals(other.ip())
                && !other.ip().isEmpty();
    }

    /** Whether it answers, follows {@code other} and is connected to it, however far behind. */
    public boolean isInSyncWith(NodeView other) {
        return replicates(other) && data.linkUp();
    }

    /** Whether it is in sync with {@code other} and would have the rest in a moment, were nothing more written. */
    public boolean isCloseBehind(NodeView other) {
        return isInSyncWith(other) && other.data.offset() - data.offset() < CLOSE_BYTES;
    }

    public NodeView with(NodeStorage storage) {
        return new NodeView(pod, uid, ip, state, terminating, roleLabel, data.with(storage), issue);
    }

    /** Returns whether a planned change may rely on the files of this Redis node. */
    public boolean hasCurrentFiles() {
        return data.storage().files() == FileState.CURRENT;
    }

    /** Returns whether the files will hold the data only when the running rewrite has finished. */
    public boolean isWritingFiles() {
        return data.storage().files() == FileState.BEING_WRITTEN;
    }

    /** Returns whether Redis has restarted with files that lack its last writes, and has not copied a primary since. */
    public boolean hasLoadedIncompleteFiles() {
        FileState files = data.storage().files();
        return files == FileState.LOADED_FROM_SYNC || files == FileState.LOADED_OUTDATED;
    }

    /** Describes the data for an administrator who must choose between copies. */
    public String describeData() {
        return pod + " (" + data.keys() + " keys" + (hasLoadedIncompleteFiles() ? ", from incomplete files)" : ")");
    }

    /** Whether it answers and has never held data. */
    public boolean isBlank() {
        return isUp() && data.keys() == 0 && data.offset() == 0;
    }

    /**
     * Whether it certainly holds more than {@code other}: further on in one history, or promoted out of the history
     * that the other one is still in. False where the two can't be compared. A replica that is in sync with
     * {@code other} is never ahead of it: it only was asked a moment later.
     */
    public boolean isAheadOf(NodeView other) {
        if (!isUp() || !other.isUp() || isBlank()) {
            return false;
        }
        if (other.isBlank()) {
            return true;
        }
        if (data.replicationId().equals(other.data.replicationId())) {
            return data.offset() > other.data.offset() && !(replicates(other) && data.linkUp());
        }
        return !data.previousReplicationId().isEmpty()
                && data.previousReplicationId().equals(other.data.replicationId());
    }
}
