package io.redtier.operator.externalredis;

import io.redtier.crds.conditions.ExternalRedisConditions.ExternalReady;
import io.redtier.crds.conditions.ExternalRedisConditions.KeepsKeys;
import io.redtier.crds.conditions.ExternalRedisConditions.ScriptsSupported;
import io.redtier.crds.conditions.ExternalRedisConditions.WorkloadsIsolated;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.externalredis.ExternalNodeStatus;
import io.redtier.crds.externalredis.ExternalProperties;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.externalredis.ExternalRedisStatus;
import io.redtier.crds.externalredis.WorkloadLogins;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.operator.acl.PasswordRotation;
import io.redtier.operator.rediscluster.upgrade.EndOfSupport;
import io.redtier.operator.status.Conditions;
import io.redtier.runtime.protocol.InfoReply;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The status of an ExternalRedis. Pure. */
final class ExternalStatus {

    private ExternalStatus() {}

    /** What a look has found; what it could not find stays as it was last. */
    static ExternalRedisStatus of(ExternalRedis external, Look look, Instant now) {
        ExternalRedisStatus stored = Optional.ofNullable(external.getStatus()).orElseGet(ExternalRedisStatus::new);
        // What the operator has learned about another tenant's Redis must not stay, and without nodes no policy uses
        // it.
        ExternalRedisStatus before = look.isDenied() ? new ExternalRedisStatus() : stored;
        ExternalRedisStatus status = new ExternalRedisStatus();
        boolean seen = !look.nodes().isEmpty();
        Optional<InfoReply> info = worst(look.infos());
        status.setNodes(seen ? look.nodes() : before.getNodes());
        status.setServer(info.map(InfoReply::server).orElse(before.getServer()));
        status.setEvictionPolicy(
                info.isPresent() ? evictionPolicy(info.get()).orElse(null) : before.getEvictionPolicy());
        status.setAppendOnly(seen ? appendOnly(look.infos()).orElse(null) : before.getAppendOnly());
        status.setSharded(look.capabilities().map(Capabilities::sharded).orElse(before.getSharded()));
        List<String> missing =
                look.capabilities().map(Capabilities::missingCommands).orElse(before.getMissingCommands());
        status.setMissingCommands(missing == null || missing.isEmpty() ? null : missing);
        status.setWorkloadLogins(look.logins().orElse(before.getWorkloadLogins()));
        recordRotation(PasswordRotation.asked(external), stored, status, now);
        List<StatusCondition> conditions = new ArrayList<>();
        conditions.add(ready(look, status));
        if (status.getWorkloadLogins() != null) {
            conditions.add(isolated(external, status.getWorkloadLogins(), look));
            conditions.add(keepsKeys(
                    ExternalProperties.of(external.getSpec(), status).evictionPolicy(),
                    status.getEvictionPolicy() == null));
            conditions.add(scriptsSupported(missing == null ? List.of() : missing));
        }
        Optional.ofNullable(status.getServer())
                .flatMap(server -> EndOfSupport.ofExternal(server, now))
                .ifPresent(conditions::add);
        status.setConditions(Conditions.merge(
                stored.getConditions(), conditions, external.getMetadata().getGeneration(), now));
        status.setObservedGeneration(external.getMetadata().getGeneration());
        return status;
    }

    /** A new time makes the policy controllers replace the passwords. Shared credentials belong to the server's owner. */
    private static void recordRotation(
            String request, ExternalRedisStatus stored, ExternalRedisStatus status, Instant now) {
        boolean due = status.getWorkloadLogins() == WorkloadLogins.Own
                && !request.isEmpty()
                && !request.equals(stored.getPasswordRotationRequest());
        status.setPasswordRotationRequest(due ? request : stored.getPasswordRotationRequest());
        status.setPasswordRotatedAt(due ? now.toString() : stored.getPasswordRotatedAt());
    }

    /** Returns a primary that evicts, or else one that does not report its policy, or else any. */
    private static Optional<InfoReply> worst(List<InfoReply> infos) {
        List<String> ranks = List.of("", "noeviction");
        return infos.stream().min(Comparator.comparingInt(info -> ranks.indexOf(info.text("maxmemory_policy"))));
    }

    private static Optional<String> evictionPolicy(InfoReply info) {
        return Optional.of(info.text("maxmemory_policy")).filter(policy -> !policy.isEmpty());
    }

    /** Returns false if a primary has no append-only file, and otherwise empty if a primary does not report it. */
    private static Optional<Boolean> appendOnly(List<InfoReply> infos) {
        List<String> all = infos.stream().map(info -> info.text("aof_enabled")).toList();
        if (all.contains("0")) {
            return Optional.of(false);
        }
        return all.stream().allMatch("1"::equals) ? Optional.of(true) : Optional.empty();
    }

    private static StatusCondition ready(Look look, ExternalRedisStatus status) {
        return look.obstacle()
                .map(obstacle -> obstacle.reason().with(obstacle.getMessage()))
                .orElseGet(() -> ExternalReady.REACHABLE.with(status.getServer() + " is reachable: "
                        + count(status.getNodes(), NodeRole.Primary, "primary", "primaries")
                        + ", " + count(status.getNodes(), NodeRole.Replica, "replica", "replicas")
                        + silent(status.getNodes())));
    }

    private static String count(List<ExternalNodeStatus> nodes, NodeRole role, String one, String several) {
        long count = nodes.stream().filter(node -> node.getRole() == role).count();
        return count + " " + (count == 1 ? one : several);
    }

    private static String silent(List<ExternalNodeStatus> nodes) {
        List<String> silent = nodes.stream()
                .filter(node -> node.getRole() == NodeRole.Unknown)
                .map(ExternalNodeStatus::getAddress)
                .toList();
        return silent.isEmpty()
                ? ""
                : "; the operator cannot reach these replicas, so apps read from the primary instead: "
                        + Listing.names(silent);
    }

    private static StatusCondition isolated(ExternalRedis external, WorkloadLogins logins, Look look) {
        return switch (logins) {
            case Own ->
                WorkloadsIsolated.OWN_USERS.with(
                        "each workload authenticates as a dedicated user that can access only the keys of"
                                + " its policies");
            case None ->
                WorkloadsIsolated.NO_PASSWORD.with(
                        "any client that reaches this Redis can read and change all keys; set a password on"
                                + " the server, and set spec.auth.secretRef");
            case Shared ->
                WorkloadsIsolated.SHARED_LOGIN.with("all workloads share the credentials in Secret "
                        + external.getSpec().getAuth().getSecretRef().getName()
                        + ": each can read and change all keys of that user"
                        + look.refusal()
                                .map(words -> ", because it is not allowed to create users (" + words
                                        + "). If the server supports ACLs, grant it acl|list,"
                                        + " acl|setuser and acl|deluser")
                                .orElse(""));
        };
    }

    private static StatusCondition scriptsSupported(List<String> missing) {
        String memory =
                "scripts cannot read the memory usage with INFO, so with noeviction, caches leave no reserve and can"
                        + " take the memory that locks, rate limits and jobs need; keep caches on another Redis than these";
        if (missing.contains("TIME")) {
            return ScriptsSupported.NO_TIME.with(
                    "scripts cannot call TIME, so rate limits, queues, write-behind, tags, fencing"
                            + " tokens, purges and instance reports do not work; allow TIME, or use another Redis for them"
                            + (missing.contains("INFO") ? ". Also, " + memory : ""));
        }
        return missing.contains("INFO")
                ? ScriptsSupported.MEMORY_HIDDEN.with(memory)
                : ScriptsSupported.SUPPORTED.with("the operator has found no restriction of TIME or INFO in scripts");
    }

    private static StatusCondition keepsKeys(String evictionPolicy, boolean declared) {
        if (evictionPolicy == null) {
            return KeepsKeys.NOT_REPORTED.with(
                    "the server does not report its eviction policy, so new locks, queues and write-behind caches are"
                            + " rejected; look up the policy and set spec.declared.evictionPolicy");
        }
        if (declared) {
            String source = "spec.declared.evictionPolicy is " + evictionPolicy;
            return "noeviction".equals(evictionPolicy)
                    ? KeepsKeys.NO_EVICTION.with(source + "; the operator cannot verify this")
                    : KeepsKeys.MAY_EVICT.with(
                            source + ", so locks, queues and write-behind are rejected; use another Redis for them");
        }
        return "noeviction".equals(evictionPolicy)
                ? KeepsKeys.NO_EVICTION.with("no keys are evicted when memory is full, so locks are safe")
                : KeepsKeys.MAY_EVICT.with("maxmemory-policy is " + evictionPolicy
                        + ": suitable for caches, but locks, queues and write-behind are rejected. Set"
                        + " it to noeviction to use them");
    }
}
