package io.redtier.operator.migration.audit;

import java.util.Optional;

/**
 * What a Redis node of the copy reports. Immutable.
 *
 * @param process the run ID, which changes with every restart
 * @param errors how many replicated commands have failed in this process
 * @param evictions how many keys this process has evicted
 * @param blank whether the node has neither keys nor a replication offset
 */
public record NodeReading(
        String pod,
        String process,
        Link link,
        long errors,
        long evictions,
        boolean blank,
        Memory memory,
        ServerSettings settings) {

    /**
     * The memory usage of a Redis node.
     *
     * @param countedBytes the memory that Redis compares with {@code maxmemory}
     * @param processBytes the memory that counts against the container's limit
     */
    public record Memory(long countedBytes, long processBytes) {}

    /**
     * The replication link of a Redis node.
     *
     * @param host the address from which the node replicates
     * @param client the client ID of the link while it is up. Redis keeps the ID in a partial resynchronization, and
     *     assigns a new one in a full resynchronization
     * @param everUp whether the link has been up since the process started
     */
    public record Link(String host, Optional<String> client, boolean everUp) {

        boolean isUp() {
            return client.isPresent();
        }
    }
}
