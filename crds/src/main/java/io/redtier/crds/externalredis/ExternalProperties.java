package io.redtier.crds.externalredis;

import io.redtier.crds.rediscluster.EvictionPolicy;
import io.redtier.crds.rediscluster.Mode;
import java.util.List;
import java.util.Optional;

/**
 * The properties of an ExternalRedis that apply: what the operator has found, completed by {@code spec.declared}.
 * Immutable.
 *
 * @param evictionPolicy the {@code maxmemory-policy}; null if unknown
 * @param durable whether the server keeps its data when it restarts; null if unknown
 * @param sharded whether the endpoint is a proxy that requires the keys of a script to be in one hash slot
 * @param missingCommands the optional commands that the server does not have
 */
public record ExternalProperties(
        String evictionPolicy, Boolean durable, boolean sharded, List<String> missingCommands) {

    /** Combines the spec with the status, which may be null. */
    public static ExternalProperties of(ExternalRedisSpec spec, ExternalRedisStatus status) {
        ExternalRedisStatus found = Optional.ofNullable(status).orElseGet(ExternalRedisStatus::new);
        DeclaredProperties declared = Optional.ofNullable(spec.getDeclared()).orElseGet(DeclaredProperties::new);
        Boolean sharded = declared.getSharded() == null ? found.getSharded() : declared.getSharded();
        return new ExternalProperties(
                Optional.ofNullable(found.getEvictionPolicy())
                        .or(() -> Optional.ofNullable(declared.getEvictionPolicy())
                                .map(EvictionPolicy::directiveValue))
                        .orElse(null),
                declared.getDurable() == null ? found.getAppendOnly() : declared.getDurable(),
                spec.getMode() != Mode.Cluster && Boolean.TRUE.equals(sharded),
                found.getMissingCommands() == null ? List.of() : List.copyOf(found.getMissingCommands()));
    }
}
