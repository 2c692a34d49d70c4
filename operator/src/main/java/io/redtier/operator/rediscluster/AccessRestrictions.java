package io.redtier.operator.rediscluster;

import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.rediscluster.externalaccess.ExternalRestrictions;
import io.redtier.operator.rediscluster.network.AllowedPeers;
import io.redtier.operator.rediscluster.resources.ClientNetworkPolicy;
import io.redtier.operator.rediscluster.resources.NetworkIsolation;
import org.jboss.logging.Logger;

/** Applies the restrictions of network access that must not wait for the rest of the spec. Thread-safe. */
final class AccessRestrictions {

    private static final Logger LOG = Logger.getLogger(AccessRestrictions.class);

    /** With this resource version, a server-side apply creates an object but does not take over an existing one. */
    private static final String ONLY_IF_ABSENT = "1";

    private final OperatorConfig config;

    AccessRestrictions(OperatorConfig config) {
        this.config = config;
    }

    /** Creates a missing NetworkPolicy before the workflow, which applies its objects in parallel. */
    void createPolicy(RedisCluster cluster, Context<RedisCluster> context) {
        if (NetworkIsolation.isMissing(cluster, context)) {
            NetworkPolicy policy = ClientNetworkPolicy.withValidPorts(cluster, config, context);
            policy.addOwnerReference(cluster);
            policy.getMetadata().setResourceVersion(ONLY_IF_ABSENT);
            attempt("create the NetworkPolicy", () -> context.resourceOperations()
                    .serverSideApply(policy));
        }
    }

    /** Applies narrower access while an error blocks the spec. Wider access may depend on the blocked TLS settings. */
    void applyWhileBlocked(RedisCluster cluster, Context<RedisCluster> context) {
        ClientNetworkPolicy.find(cluster, context).ifPresent(actual -> {
            NetworkPolicy wanted = ClientNetworkPolicy.withValidPorts(cluster, config, context);
            if (AllowedPeers.excludesAClient(wanted, actual)
                    && !AllowedPeers.withClientsOf(wanted, actual).getSpec().equals(actual.getSpec())) {
                attempt("update the NetworkPolicy", () -> context.resourceOperations()
                        .jsonPatch(actual, current -> AllowedPeers.withClientsOf(wanted, current)));
            }
        });
        attempt("restrict the external Service", () -> ExternalRestrictions.apply(cluster, context));
    }

    /** Leaves the restrictions to the workflow again, after it has applied the spec. */
    void release(RedisCluster cluster, Context<RedisCluster> context) {
        attempt("update the external Service", () -> ExternalRestrictions.release(cluster, context));
    }

    /** A failure must not stop the later steps, which follow the primary. */
    private static void attempt(String action, Runnable write) {
        try {
            write.run();
        } catch (KubernetesClientException e) {
            LOG.infof("Could not %s of a RedisCluster, and will retry: %s", action, e.getMessage());
        }
    }
}
