package io.redtier.operator.policy.publish;

import io.redtier.compiler.rules.ClusterId;
import io.redtier.crds.externalredis.ExternalEndpoint;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.externalredis.ExternalRedisStatus;
import io.redtier.crds.externalredis.WorkloadLogins;
import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.operator.externalredis.ExternalAccess;
import io.redtier.operator.externalredis.ExternalAccess.Login;
import io.redtier.operator.policy.model.ClusterConnection;
import io.redtier.operator.policy.model.ClusterEndpoint;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the endpoints of ExternalRedises: where the operator has found their nodes, by the login that is given. Pure. */
final class ExternalEndpoints {

    private ExternalEndpoints() {}

    static void find(ExternalRedis external, ExternalAccess access, ClusterEndpoints.Known known) {
        ClusterConnection connection = ClusterConnection.of(external);
        ClusterId id = connection.id();
        if (connection.notReady() != null) {
            known.doubtful().add(id);
        }
        WorkloadLogins logins = Optional.ofNullable(external.getStatus())
                .map(ExternalRedisStatus::getWorkloadLogins)
                .orElse(null);
        if (!access.problems().isEmpty()) {
            known.problems().put(id, access.problems().get(0));
            return;
        }
        if (logins == null || connection.primaries().isEmpty()) {
            known.problems().put(id, connection.notReady() == null ? "it has no primary" : connection.notReady());
            return;
        }
        known.entries().put(id, entries(external, access));
        known.passwords().put(id, access.redis().map(Login::password));
        if (logins == WorkloadLogins.Shared) {
            access.redis().ifPresent(login -> known.shared()
                    .put(id, new WorkloadUsers.Login(login.user(), login.password())));
        }
        known.endpoints()
                .put(
                        id,
                        new ClusterEndpoint(
                                connection.primaries(),
                                connection.replicas(),
                                access.redis().map(Login::user).orElse(null),
                                access.redis().map(Login::password).orElse(null),
                                access.transport(),
                                true));
    }

    /** What a binding has besides address and login of the primary. */
    private static Map<String, String> entries(ExternalRedis external, ExternalAccess access) {
        Map<String, String> entries = new TreeMap<>(access.certificates());
        access.sentinels().ifPresent(login -> {
            Optional.ofNullable(login.user()).ifPresent(user -> entries.put("sentinel-username", user));
            entries.put("sentinel-password", login.password());
        });
        ExternalEndpoint read = external.getSpec().getReadEndpoint();
        if (read != null) {
            entries.put("read-host", read.getHost());
            entries.put(
                    "read-port",
                    Integer.toString(Optional.ofNullable(read.getPort()).orElse(RedisPorts.REDIS)));
        }
        return entries;
    }
}
