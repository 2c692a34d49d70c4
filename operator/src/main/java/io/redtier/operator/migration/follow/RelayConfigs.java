package io.redtier.operator.migration.follow;

import io.redtier.crds.conditions.MigrationConditions.SourceFollowing;
import io.redtier.crds.externalredis.ExternalAddresses;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.externalredis.ExternalRedisSpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.externalredis.ExternalAccess;
import io.redtier.operator.migration.SourceCheck;
import io.redtier.operator.migration.model.Following;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.InternalPasswords.Owner;
import io.redtier.operator.rediscluster.redis.ClusterCredentials;
import io.redtier.relay.api.RelayConfig;
import io.redtier.relay.api.RelayConfig.Login;
import io.redtier.relay.api.RelayConfig.Shard;
import io.redtier.relay.api.RelayConfig.Source;
import io.redtier.relay.api.RelayConfig.Target;
import io.redtier.relay.api.RelayConfig.Tls;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Builds the configuration of a relay. Pure. */
final class RelayConfigs {

    private RelayConfigs() {}

    /** @throws FollowException if a Secret of the ExternalRedis cannot be used */
    static Source source(ExternalRedis external, ExternalAccess access) {
        if (!access.problems().isEmpty()) {
            throw new FollowException(
                    SourceFollowing.SECRET_MISSING,
                    "ExternalRedis " + external.getMetadata().getName() + ", "
                            + access.problems().get(0));
        }
        ExternalRedisSpec spec = external.getSpec();
        Map<String, String> files = access.certificates();
        return new Source(
                spec.getMode().name(),
                ExternalAddresses.endpoints(spec),
                login(access.redis()),
                spec.getSentinel() == null ? null : spec.getSentinel().getPrimaryName(),
                login(access.sentinels()),
                access.transport().tls().isEmpty()
                        ? null
                        : new Tls(files.get("ca.crt"), files.get("tls.crt"), files.get("tls.key")));
    }

    private static Login login(Optional<ExternalAccess.Login> login) {
        return login.map(found -> new Login(found.user(), found.password())).orElse(null);
    }

    /**
     * @param check gives the limits of the Redis nodes, unless no node answered
     * @param before gives the limits otherwise
     */
    static Target target(
            String operatorKey, ClusterCredentials credentials, Optional<SourceCheck> check, Optional<Target> before) {
        String nodeKey = credentials
                .internal()
                .map(passwords -> passwords.of(Owner.REPLICATION))
                .orElse(credentials.podId());
        Target limits = check.filter(found -> found.maxDataBytes() > 0)
                .map(found -> new Target(
                        operatorKey,
                        null,
                        null,
                        found.maxRdbVersion(),
                        found.maxValkeyRdbVersion(),
                        found.maxDataBytes()))
                .or(() -> before)
                .orElseGet(() -> new Target(operatorKey, null, null, 0, 0, 0));
        return new Target(
                operatorKey,
                List.of(RelayConfig.hash(nodeKey)),
                credentials.transport().tls().isPresent() ? RelayObjects.CERTIFICATE_DIRECTORY : null,
                limits.maxRdbVersion(),
                limits.maxValkeyRdbVersion(),
                limits.maxDataBytes());
    }

    static RelayConfig of(RedisCluster cluster, Source source, Target target, SourceRecord record) {
        List<String> slots = record.slots();
        return new RelayConfig(
                source,
                target,
                IntStream.range(0, record.shards())
                        .mapToObj(shard -> new Shard(
                                Following.relayPort(shard),
                                slots.isEmpty() ? null : slots.get(shard),
                                record.get(SourceRecord.memo(shard)).orElse(null)))
                        .toList(),
                Stream.of(ClusterSpec.approved(cluster))
                        .filter(id -> !id.isEmpty())
                        .toList());
    }
}
