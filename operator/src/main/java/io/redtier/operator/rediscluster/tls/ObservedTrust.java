package io.redtier.operator.rediscluster.tls;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What all running pods of a RedisCluster were seen to have loaded. Immutable.
 *
 * @param bundle the {@link TlsFiles#trustId()} of the CAs that all pods trust; empty if a pod lacks them
 * @param serials serial numbers of the current certificates if all pods present them; otherwise empty
 * @param firstExpiry when the first certificate expires that a pod presents
 */
public record ObservedTrust(Optional<String> bundle, List<String> serials, Optional<Instant> firstExpiry) {

    /** Before the first observation, and without TLS. */
    public static final ObservedTrust NOTHING = new ObservedTrust(Optional.empty(), List.of(), Optional.empty());

    /**
     * Records an observation of {@code files}.
     *
     * @param trusted whether all pods have loaded their CAs
     * @param presented whether all pods present their certificates
     */
    public static ObservedTrust of(TlsFiles files, boolean trusted, boolean presented, Optional<Instant> firstExpiry) {
        return new ObservedTrust(
                files.trustId().filter(id -> trusted), presented ? serials(files) : List.of(), firstExpiry);
    }

    boolean allTrust(TlsFiles files) {
        return bundle.isPresent() && bundle.equals(files.trustId());
    }

    boolean allPresent(TlsFiles files) {
        return serials.equals(serials(files));
    }

    private static List<String> serials(TlsFiles files) {
        return List.of(files.nodeSerial(), files.sentinelSerial());
    }
}
