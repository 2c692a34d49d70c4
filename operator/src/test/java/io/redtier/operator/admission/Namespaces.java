package io.redtier.operator.admission;

import io.fabric8.kubernetes.api.model.LimitRange;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;

/** LimitRanges, ResourceQuotas and resources for tests, written as YAML. */
public final class Namespaces {

    /** A namespace whose quota requires requests and limits of every container. */
    public static final NamespaceLimits STRICT = withQuotas(quota(
            "team", "spec: {hard: {requests.cpu: '4', requests.memory: 4Gi, limits.cpu: '8', limits.memory: 8Gi}}"));

    private Namespaces() {}

    /** @param fields of one item of type Container */
    public static NamespaceLimits withRange(String fields) {
        return new NamespaceLimits(
                List.of(Serialization.unmarshal(
                        "spec: {limits: [{type: Container, " + fields + "}]}", LimitRange.class)),
                List.of());
    }

    public static NamespaceLimits withQuotas(ResourceQuota... quotas) {
        return new NamespaceLimits(List.of(), List.of(quotas));
    }

    public static ResourceQuota quota(String name, String yaml) {
        return Serialization.unmarshal("metadata: {name: " + name + "}\n" + yaml, ResourceQuota.class);
    }

    public static ResourceRequirements resources(String requests, String limits) {
        return Serialization.unmarshal(
                "requests: {" + requests + "}\nlimits: {" + limits + "}", ResourceRequirements.class);
    }
}
