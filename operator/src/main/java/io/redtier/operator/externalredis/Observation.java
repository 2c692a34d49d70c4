package io.redtier.operator.externalredis;

import io.redtier.crds.conditions.ExternalRedisConditions.ExternalReady;
import io.redtier.crds.externalredis.ExternalNodeStatus;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.externalredis.ExternalRedisStatus;
import io.redtier.crds.externalredis.OwnUsers;
import io.redtier.crds.externalredis.WorkloadLogins;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.operator.acl.AclUser;
import io.redtier.operator.status.Brief;
import io.redtier.runtime.protocol.InfoReply;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Looks at ExternalRedises, and makes the users of workloads on all their nodes. Thread-safe, except that one is to be
 * looked at by one thread at a time.
 */
@ApplicationScoped
public class Observation {

    private final Servers servers;
    private final Map<String, ServerUsers> users = new ConcurrentHashMap<>();

    public Observation(Servers servers) {
        this.servers = servers;
    }

    /**
     * Looks at all nodes.
     *
     * @param wanted the users that workloads need
     * @param isGone asked about each user before it is taken away
     */
    Look look(ExternalRedis external, ExternalAccess access, Collection<AclUser> wanted, Predicate<String> isGone) {
        if (!access.problems().isEmpty()) {
            return Look.failed(
                    new Obstacle(ExternalReady.SECRET_MISSING, access.problems().get(0)));
        }
        ServerUsers known = users(external);
        List<ExternalNodeStatus> nodes = new ArrayList<>();
        List<InfoReply> infos = new ArrayList<>();
        List<String> changes = new ArrayList<>();
        Optional<WorkloadLogins> logins = Optional.empty();
        Optional<String> refusal = Optional.empty();
        Optional<Capabilities> capabilities = Optional.empty();
        try {
            for (ExternalNodeStatus node : new Discovery(servers).nodes(external.getSpec(), access)) {
                boolean primary = node.getRole() == NodeRole.Primary;
                try (Jedis jedis = servers.open(Discovery.data(node.getAddress(), access))) {
                    if (primary) {
                        infos.add(InfoReply.parse(jedis.info()));
                    }
                    if (logins.isEmpty()) {
                        refusal = mayMakeUsers(external, access) ? known.refusal(jedis) : Optional.empty();
                        logins = Optional.of(logins(external, access, refusal));
                    }
                    if (primary && capabilities.isEmpty()) {
                        capabilities = Optional.of(
                                Capabilities.probe(jedis, external, logins.orElseThrow() != WorkloadLogins.Own));
                    }
                    if (refusal.isEmpty() && mayMakeUsers(external, access)) {
                        changes.addAll(known.apply(node.getAddress(), jedis, wanted, isGone));
                    }
                    nodes.add(node);
                } catch (Obstacle | JedisException e) {
                    if (primary) {
                        throw e;
                    }
                    // Nobody needs it: reads that a replica does not answer go to the primary.
                    nodes.add(new ExternalNodeStatus(node.getAddress(), NodeRole.Unknown));
                }
            }
        } catch (Obstacle e) {
            return new Look(Optional.of(e), List.of(), List.of(), Optional.empty(), Optional.empty(), refusal, changes);
        } catch (JedisException e) {
            return new Look(
                    Optional.of(new Obstacle(
                            ExternalReady.REFUSED,
                            "a Redis node denies the operator access: " + Brief.quote(e.getMessage()))),
                    List.of(),
                    List.of(),
                    Optional.empty(),
                    Optional.empty(),
                    refusal,
                    changes);
        }
        known.keepOnly(nodes.stream().map(ExternalNodeStatus::getAddress).collect(Collectors.toSet()));
        return new Look(obstacle(logins, refusal), nodes, infos, capabilities, logins, refusal, changes);
    }

    private static Optional<Obstacle> obstacle(Optional<WorkloadLogins> logins, Optional<String> refusal) {
        return logins.filter(WorkloadLogins.Own::equals)
                .flatMap(any -> refusal)
                .map(words -> new Obstacle(
                        ExternalReady.USERS_REFUSED,
                        "the operator's Redis user is not allowed to create users for workloads (" + words
                                + "); grant it acl|list, acl|setuser and acl|deluser, or set auth:"
                                + " {ownUsers: Never}"));
    }

    private static boolean mayMakeUsers(ExternalRedis external, ExternalAccess access) {
        return access.redis().isPresent() && external.getSpec().getAuth().getOwnUsers() != OwnUsers.Never;
    }

    /**
     * Whoever has had users of their own keeps them until a person decides: else a right that is lost for a moment would
     * hand the login to everybody.
     */
    static WorkloadLogins logins(ExternalRedis external, ExternalAccess access, Optional<String> refusal) {
        if (access.redis().isEmpty()) {
            return WorkloadLogins.None;
        }
        if (!mayMakeUsers(external, access)) {
            return WorkloadLogins.Shared;
        }
        boolean before = Optional.ofNullable(external.getStatus())
                        .map(ExternalRedisStatus::getWorkloadLogins)
                        .orElse(null)
                == WorkloadLogins.Own;
        boolean always = external.getSpec().getAuth().getOwnUsers() == OwnUsers.Always;
        return refusal.isEmpty() || before || always ? WorkloadLogins.Own : WorkloadLogins.Shared;
    }

    /** Takes all users away that were made for a deleted ExternalRedis, as far as nodes can be reached. */
    void removeUsers(ExternalRedis external, ExternalAccess access) {
        if (mayMakeUsers(external, access)) {
            look(external, access, List.of(), user -> true);
        }
        users.remove(external.getMetadata().getUid());
    }

    private ServerUsers users(ExternalRedis external) {
        return users.computeIfAbsent(
                external.getMetadata().getUid(), uid -> new ServerUsers(OwnUserNames.of(external)));
    }
}
