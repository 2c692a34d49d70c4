package io.redtier.runtime.document;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * How to reach one Redis cluster. Passwords are never here: they are files under {@code bindingPath}.
 *
 * @param mode        {@link Mode}
 * @param endpoints   {@code host:port}, at least one; data nodes, but sentinels in Sentinel mode
 * @param primaryName the name sentinels know the primary by; required in Sentinel mode, null otherwise
 * @param tls         whether connections use TLS
 * @param bindingPath prefix of this cluster's files in the binding folder, for example {@code shop.shop.}; may be empty
 * @param sharded     whether the endpoint is a proxy that requires the keys of a script to be in one hash slot
 * @param reservePercent the share of {@code maxmemory} that caches leave free with {@code noeviction}; null for the default,
 *     which explicit puts ignore
 */
public record ClusterEntry(
        Mode mode,
        List<String> endpoints,
        String primaryName,
        boolean tls,
        String bindingPath,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean sharded,
        @JsonInclude(JsonInclude.Include.NON_NULL) Integer reservePercent) {
    private static final int DEFAULT_RESERVE_PERCENT = 10;

    /** How clients find the writable node. */
    public enum Mode {
        /** The endpoint is the primary. */
        Standalone,
        /** The endpoints are sentinels, which name the primary. */
        Sentinel,
        /** The endpoints are nodes of a Redis Cluster, which name the others and their slots. */
        Cluster
    }

    /** Gains a parameter with each new setting. Applications use the other constructor. */
    @ApiStatus.Internal
    public ClusterEntry {
        endpoints = List.copyOf(endpoints);
    }

    /** Creates an entry with the default reserve, whose endpoint is not a proxy for shards. */
    public ClusterEntry(Mode mode, List<String> endpoints, String primaryName, boolean tls, String bindingPath) {
        this(mode, endpoints, primaryName, tls, bindingPath, false, null);
    }

    /** Returns the reserve in percent of {@code maxmemory}; 0 if it is turned off. */
    public int effectiveReservePercent() {
        return reservePercent == null ? DEFAULT_RESERVE_PERCENT : reservePercent;
    }

    /** Returns this entry with another reserve; null selects the default. */
    public ClusterEntry withReservePercent(Integer percent) {
        return new ClusterEntry(mode, endpoints, primaryName, tls, bindingPath, sharded, percent);
    }

    /** Returns whether a connection for this entry also serves the other entry, which may be null. */
    public boolean connectsLike(ClusterEntry other) {
        return other != null && withReservePercent(other.reservePercent).equals(other);
    }
}
