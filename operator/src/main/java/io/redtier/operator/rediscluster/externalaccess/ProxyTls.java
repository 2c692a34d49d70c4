package io.redtier.operator.rediscluster.externalaccess;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.tls.TlsGap;
import java.util.Objects;
import java.util.Optional;

/**
 * The TLS settings in the pod template of the external access proxy.
 *
 * @param replacing whether pods of an earlier template may still serve
 */
record ProxyTls(boolean enabled, boolean requiresCertificate, boolean onlyTls13, boolean replacing) {

    private static final ObjectMapper JSON = new ObjectMapper();

    static ProxyTls of(Deployment proxy) {
        JsonNode settings = proxy.getSpec().getTemplate().getSpec().getContainers().stream()
                .flatMap(container -> container.getEnv().stream())
                .filter(variable ->
                        variable.getName().startsWith(ExternalGateway.VARIABLE) && variable.getValue() != null)
                .map(variable -> parse(variable.getValue()))
                .filter(JsonNode::isObject)
                .findFirst()
                .orElseGet(MissingNode::getInstance);
        DeploymentStatus status = Objects.requireNonNullElseGet(proxy.getStatus(), DeploymentStatus::new);
        return new ProxyTls(
                settings.has("certificate"),
                settings.path("clients").asText().equals("yes"),
                settings.has("protocols"),
                !Objects.equals(
                                status.getObservedGeneration(),
                                proxy.getMetadata().getGeneration())
                        || !Objects.equals(status.getUpdatedReplicas(), status.getReplicas()));
    }

    private static JsonNode parse(String json) {
        try {
            return JSON.readTree(json);
        } catch (JsonProcessingException edited) {
            return MissingNode.getInstance();
        }
    }

    Optional<TlsGap> gap(RedisCluster cluster) {
        return TlsGap.of(cluster, enabled, requiresCertificate, onlyTls13);
    }
}
