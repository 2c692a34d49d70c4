package io.redtier.operator.rediscluster.model;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.function.UnaryOperator;

/**
 * Updates an object only while it has an owner. A deletion with {@code --cascade=orphan} removes the owner reference, possibly
 * during a reconciliation. An update that restored the reference would make Kubernetes delete the object and its pods.
 */
public final class OwnedUpdate {

    private static final int ATTEMPTS = 10;

    private OwnedUpdate() {}

    /**
     * Returns the updated object, or the unchanged one if it has lost its owner or was deleted.
     *
     * @param write stores {@code desired} in place of the version that it is given
     */
    public static <R extends HasMetadata> R apply(
            R observed, R desired, KubernetesClient client, UnaryOperator<R> write) {
        R actual = observed;
        for (int attempt = 1; !actual.getMetadata().getOwnerReferences().isEmpty(); attempt++) {
            desired.getMetadata().setResourceVersion(actual.getMetadata().getResourceVersion());
            try {
                return write.apply(actual);
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT || attempt == ATTEMPTS) {
                    throw e;
                }
            } finally {
                desired.getMetadata().setResourceVersion(null);
            }
            R current = client.resource(actual).get();
            if (current == null) {
                return actual;
            }
            actual = current;
        }
        return actual;
    }
}
