package io.redtier.operator.rediscluster.externalaccess;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.FeatureConditions.ExternallyReachable;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.conditions.StatusCondition.Truth;
import io.redtier.crds.externalredis.ExternalAddresses;
import io.redtier.crds.rediscluster.ExternalAccessType;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.operator.admission.FailedCreates;
import io.redtier.operator.rediscluster.inputs.ClusterAccess;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.ExternalAccessTls;
import io.redtier.operator.rediscluster.model.ExternalHost;
import io.redtier.operator.rediscluster.resources.NodeConfig;
import io.redtier.operator.rediscluster.tls.TlsDirectives;
import io.redtier.operator.rediscluster.tls.TlsGap;
import java.util.Optional;

/** Condition ExternallyReachable: whether clients outside Kubernetes can get in. Stateless. */
public final class ExternalAccessCondition {

    private static final String CHOOSE_TLS =
            "; set tls: {enabled: true}, or tls: {enabled: false} to send passwords and"
                    + " data over other networks unencrypted";

    /** Returns the external address as host:port; empty while there is none. */
    private ExternalAccessCondition() {}

    public static Optional<String> endpoint(RedisCluster cluster, ClusterAccess access, Context<RedisCluster> context) {
        return ExternalHost.service(cluster, context)
                .flatMap(service -> access.externalHost().map(host -> ExternalAddresses.join(host, port(service))));
    }

    private static int port(Service service) {
        return service.getSpec().getPorts().stream()
                .filter(port -> port.getPort() == RedisPorts.REDIS)
                .filter(port -> "NodePort".equals(service.getSpec().getType()))
                .map(port -> port.getNodePort())
                .findFirst()
                .orElse(RedisPorts.REDIS);
    }

    public static Optional<StatusCondition> report(
            RedisCluster cluster, ClusterAccess access, Context<RedisCluster> context) {
        if (cluster.getSpec().getExternalAccess() == null) {
            return Optional.empty();
        }
        boolean redisUsesTls = TlsDirectives.areOn(NodeConfig.inForce(cluster, context));
        return switch (ExternalAccessTls.of(cluster, redisUsesTls, context)) {
            case AS_SPECIFIED -> reachability(cluster, access, context);
            case REQUIRED ->
                Optional.of(ExternallyReachable.TLS_REQUIRED.with("spec.tls is not set, so the Service "
                        + ClusterNames.external(cluster) + " is not created" + CHOOSE_TLS));
            case WITHHELD ->
                Optional.of(ExternallyReachable.TLS_REMOVED.with(
                        false, "spec.tls was removed, so the external access proxy is not started" + CHOOSE_TLS));
            case KEPT ->
                reachability(cluster, access, context)
                        .map(state -> ExternallyReachable.TLS_REMOVED.with(
                                state.truth() == Truth.TRUE,
                                "spec.tls was removed, but TLS stays on because of spec.externalAccess" + CHOOSE_TLS
                                        + ". External access: " + state.message()));
        };
    }

    private static Optional<StatusCondition> reachability(
            RedisCluster cluster, ClusterAccess access, Context<RedisCluster> context) {
        String name = ClusterNames.external(cluster);
        String namespace = cluster.getMetadata().getNamespace();
        Optional<String> endpoint = endpoint(cluster, access, context);
        if (endpoint.isEmpty()) {
            boolean balanced = cluster.getSpec().getExternalAccess().getType() == ExternalAccessType.LoadBalancer;
            return Optional.of(ExternallyReachable.NO_ADDRESS.with(
                    balanced
                            ? "the Service " + name + " has no external address yet; if the Kubernetes cluster has no "
                                    + "load balancer controller, set type: NodePort"
                            : "no Redis pod is scheduled on a Kubernetes node yet"));
        }
        String host = ExternalAddresses.host(endpoint.get());
        if (access.tls().files().filter(files -> !files.isNamed(host)).isPresent()) {
            return Optional.of(ExternallyReachable.NOT_CERTIFIED.with("the certificate is not valid for " + host
                    + ", so clients reject it; add that host as a subject alternative name"));
        }
        Optional<Deployment> proxy = context.getSecondaryResourcesAsStream(Deployment.class)
                .filter(deployment -> deployment.getMetadata().getName().equals(name))
                .findFirst();
        Optional<TlsGap> gap =
                proxy.isEmpty() ? TlsGap.of(cluster, NodeConfig.inForce(cluster, context)) : Optional.empty();
        if (gap.isPresent()) {
            return Optional.of(ExternallyReachable.TLS_PENDING.with(
                    false,
                    "external access starts when spec.tls is in effect, because Redis still accepts "
                            + gap.get().accepted() + "; see the condition ConfigurationApplied"));
        }
        boolean ready = proxy.map(Deployment::getStatus)
                        .map(DeploymentStatus::getReadyReplicas)
                        .orElse(0)
                > 0;
        Optional<String> rejection =
                proxy.flatMap(FailedCreates::of).map(why -> why + ". Change spec.externalAccess.resources or the rule");
        if (rejection.isPresent()) {
            return Optional.of(ExternallyReachable.POD_REJECTED.with(ready, rejection.get()));
        }
        if (ready && isStalled(name, context)) {
            return Optional.of(ExternallyReachable.ROLLOUT_STALLED.with(
                    true,
                    "new pods of the Deployment " + name
                            + " do not become ready, and the old pods serve with the previous settings, also for TLS; see why:"
                            + " kubectl logs -n " + namespace + " -l redtier.io/gateway="
                            + cluster.getMetadata().getName()));
        }
        return Optional.of(
                ready
                        ? reachable(cluster, "reachable at " + endpoint.get(), ProxyTls.of(proxy.orElseThrow()))
                        : ExternallyReachable.NOT_READY.with(
                                "no pod of the Deployment " + name + " is ready; see why: kubectl describe pods -n "
                                        + namespace + " -l redtier.io/gateway="
                                        + cluster.getMetadata().getName()));
    }

    private static StatusCondition reachable(RedisCluster cluster, String where, ProxyTls tls) {
        Optional<TlsGap> gap = tls.gap(cluster);
        if (gap.isPresent()) {
            return ExternallyReachable.TLS_PENDING.with(
                    true,
                    where + ", but the gateway accepts " + gap.get().accepted()
                            + " until spec.tls is in effect; see the condition ConfigurationApplied");
        }
        if (!tls.enabled()) {
            return ExternallyReachable.REACHABLE.with(
                    where + "; passwords are sent unencrypted, so set tls: {enabled: true}");
        }
        boolean wasPending =
                ClusterSpec.conditions(cluster).stream().anyMatch(ExternallyReachable.TLS_PENDING::matches);
        return wasPending && tls.replacing()
                ? ExternallyReachable.TLS_PENDING.with(
                        true, where + ", but gateway pods with the previous TLS settings are still being replaced")
                : ExternallyReachable.REACHABLE.with(where);
    }

    private static boolean isStalled(String name, Context<RedisCluster> context) {
        return context.getSecondaryResourcesAsStream(Deployment.class)
                .filter(deployment -> deployment.getMetadata().getName().equals(name))
                .flatMap(deployment -> deployment.getStatus().getConditions().stream())
                .anyMatch(condition -> "ProgressDeadlineExceeded".equals(condition.getReason()));
    }
}
