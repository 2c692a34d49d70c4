package io.redtier.operator.rediscluster.externalaccess;

import static io.redtier.operator.status.StatusCondition.isFalse;
import static io.redtier.operator.status.StatusCondition.isTrue;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.ExternalAccessType;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.operator.admission.FailedCreates;
import io.redtier.operator.admission.PodAdmission;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.ExternalHost;
import io.redtier.operator.rediscluster.tls.Certificates;
import io.redtier.operator.status.StatusCondition;
import java.util.Optional;

/** Condition ExternallyReachable: whether clients outside Kubernetes can get in. Stateless. */
public final class ExternalAccessCondition {

    public static final String TYPE = "ExternallyReachable";

    private ExternalAccessCondition() {}

    /** {@return where they get in, as host:port; empty where there is no such place, or not yet} */
    public static Optional<String> endpoint(RedisCluster cluster, Context<RedisCluster> context) {
        return ExternalHost.service(cluster, context)
                .flatMap(service -> ExternalHost.of(cluster, context).map(host -> host + ":" + port(service)));
    }

    private static int port(Service service) {
        return service.getSpec().getPorts().stream()
                .filter(port -> port.getPort() == RedisPorts.REDIS)
                .filter(port -> "NodePort".equals(service.getSpec().getType()))
                .map(port -> port.getNodePort())
                .findFirst()
                .orElse(RedisPorts.REDIS);
    }

    /** {@return the condition; empty where nobody is to get in} */
    public static Optional<StatusCondition> of(RedisCluster cluster, Context<RedisCluster> context) {
        if (cluster.getSpec().getExternalAccess() == null) {
            return Optional.empty();
        }
        String name = ClusterNames.external(cluster);
        String namespace = cluster.getMetadata().getNamespace();
        Optional<String> endpoint = endpoint(cluster, context);
        if (endpoint.isEmpty()) {
            boolean balanced = cluster.getSpec().getExternalAccess().getType() == ExternalAccessType.LoadBalancer;
            return Optional.of(isFalse(
                    TYPE,
                    "NoAddress",
                    balanced
                            ? "the Service " + name + " has no external address yet; if the Kubernetes cluster has no "
                                    + "load balancer controller, set type: NodePort"
                            : "no Redis pod is scheduled on a Kubernetes node yet"));
        }
        String host = endpoint.get().substring(0, endpoint.get().lastIndexOf(':'));
        if (Certificates.files(context).filter(files -> !files.isNamed(host)).isPresent()) {
            return Optional.of(isFalse(
                    TYPE,
                    "NotCertified",
                    "the certificate is not valid for " + host
                            + ", so clients reject it; add that host as a subject alternative name"));
        }
        boolean ready = context.getSecondaryResourcesAsStream(Deployment.class)
                .filter(deployment -> deployment.getMetadata().getName().equals(name))
                .anyMatch(deployment -> deployment.getStatus() != null
                        && deployment.getStatus().getReadyReplicas() != null
                        && deployment.getStatus().getReadyReplicas() > 0);
        Optional<String> rejection = context.getSecondaryResourcesAsStream(Deployment.class)
                .filter(deployment -> deployment.getMetadata().getName().equals(name))
                .flatMap(deployment -> FailedCreates.of(deployment).stream())
                .map(why -> why + ". Change spec.externalAccess.resources or the rule")
                .findFirst();
        if (rejection.isPresent()) {
            return Optional.of(
                    ready
                            ? isTrue(TYPE, PodAdmission.REJECTED, rejection.get())
                            : isFalse(TYPE, PodAdmission.REJECTED, rejection.get()));
        }
        return Optional.of(
                ready
                        ? isTrue(
                                TYPE,
                                "Reachable",
                                "reachable at " + endpoint.get()
                                        + (ClusterSpec.wantsTls(cluster)
                                                ? ""
                                                : "; passwords are sent unencrypted, so set tls: {enabled: true}"))
                        : isFalse(
                                TYPE,
                                "NotReady",
                                "no pod of the Deployment " + name + " is ready; see why: kubectl describe pods -n "
                                        + namespace + " -l redtier.io/gateway="
                                        + cluster.getMetadata().getName()));
    }
}
