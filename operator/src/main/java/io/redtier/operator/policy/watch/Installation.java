package io.redtier.operator.policy.watch;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redtier.operator.OwnerReferences;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What the chart has installed, as an owner of what is published: Kubernetes deletes an object with the last of its
 * owners. So the document of a policy outlives it until an operator has withdrawn it, also when there is none at the
 * moment; and what no policy owns goes when the operator is uninstalled. No policy needs a finalizer for it.
 * Thread-safe.
 */
public final class Installation {

    /** The chart's ClusterRole. */
    private static final String CLUSTER_ROLE = "redtier-operator";

    /** The chart's Role in each namespace, where it has no ClusterRole. */
    private static final String ROLE = "redtier-operator-resources";

    private final KubernetesClient client;
    private final boolean everywhere;
    private final Map<String, Optional<OwnerReference>> owners = new ConcurrentHashMap<>();

    /** @param everywhere whether the operator watches all namespaces */
    Installation(KubernetesClient client, boolean everywhere) {
        this.client = client;
        this.everywhere = everywhere;
    }

    /** Lets the object belong to the installation, too, if there is one. */
    public <T extends HasMetadata> T own(T object) {
        owner(object.getMetadata().getNamespace()).ifPresent(owner -> {
            List<OwnerReference> all = new ArrayList<>(object.getMetadata().getOwnerReferences());
            all.add(owner);
            object.getMetadata().setOwnerReferences(all);
        });
        return object;
    }

    /** As {@link #own}, but removes all owners if there is no installation, so that the object outlives its policies. */
    public <T extends HasMetadata> T retain(T object) {
        if (owner(object.getMetadata().getNamespace()).isEmpty()) {
            object.getMetadata().setOwnerReferences(new ArrayList<>());
        }
        return own(object);
    }

    private Optional<OwnerReference> owner(String namespace) {
        return owners.computeIfAbsent(everywhere ? "" : namespace, this::find);
    }

    private Optional<OwnerReference> find(String namespace) {
        try {
            HasMetadata found = everywhere
                    ? client.resources(ClusterRole.class).withName(CLUSTER_ROLE).get()
                    : client.resources(Role.class)
                            .inNamespace(namespace)
                            .withName(ROLE)
                            .get();
            return Optional.ofNullable(found).map(OwnerReferences::to);
        } catch (KubernetesClientException e) {
            // The rights are those of an earlier chart, or somebody else's.
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
