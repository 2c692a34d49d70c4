package io.redtier.operator.externalredis;

import io.redtier.crds.conditions.ExternalRedisConditions.ExternalReady;
import io.redtier.crds.externalredis.ExternalNodeStatus;
import io.redtier.crds.externalredis.WorkloadLogins;
import io.redtier.runtime.protocol.InfoReply;
import java.util.List;
import java.util.Optional;

/**
 * What one look at an ExternalRedis has found. Immutable.
 *
 * @param obstacle what keeps it from being used as its spec says; empty if nothing does
 * @param nodes none if they could not be found
 * @param infos of the primaries that answered
 * @param capabilities of the first primary; empty if it was not reached
 * @param logins how workloads log in; empty while that is not known
 * @param refusal why the login may not make users; empty if it may, or that was not asked
 * @param changes of users, in words
 */
record Look(
        Optional<Obstacle> obstacle,
        List<ExternalNodeStatus> nodes,
        List<InfoReply> infos,
        Optional<Capabilities> capabilities,
        Optional<WorkloadLogins> logins,
        Optional<String> refusal,
        List<String> changes) {

    /** Returns whether the server is a RedisCluster that does not allow this ExternalRedis. */
    boolean isDenied() {
        return obstacle.filter(found -> found.reason() == ExternalReady.NOT_ALLOWED)
                .isPresent();
    }

    static Look failed(Obstacle obstacle) {
        return new Look(
                Optional.of(obstacle),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of());
    }
}
