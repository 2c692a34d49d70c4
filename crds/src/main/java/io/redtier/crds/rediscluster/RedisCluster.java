package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn.Type;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;

/** A Redis tier: one Redis, a primary with replicas and sentinels, or a Redis Cluster, as one resource. */
@Group("redtier.io")
@Version("v1alpha1")
@ShortNames("rdc")
@Categories("redtier")
@AdditionalPrinterColumn(name = "Mode", jsonPath = ".spec.mode")
@AdditionalPrinterColumn(name = "Phase", jsonPath = ".status.phase")
@AdditionalPrinterColumn(name = "Primary", jsonPath = ".status.currentPrimary")
@AdditionalPrinterColumn(name = "Shards", jsonPath = ".status.primaries", type = Type.INTEGER)
@AdditionalPrinterColumn(name = "Replicas", jsonPath = ".spec.replicas", type = Type.INTEGER)
@AdditionalPrinterColumn(name = "Ready", jsonPath = ".status.readyReplicas", type = Type.INTEGER)
@AdditionalPrinterColumn(name = "Version", jsonPath = ".status.version")
@AdditionalPrinterColumn(name = "Slots", jsonPath = ".status.slotsAssigned", type = Type.INTEGER, priority = 1)
@AdditionalPrinterColumn(name = "Reason", jsonPath = ".status.conditions[?(@.type==\"Ready\")].reason", priority = 1)
@AdditionalPrinterColumn(
        name = "Spread",
        jsonPath = ".status.conditions[?(@.type==\"PodsSpread\")].reason",
        priority = 1)
@AdditionalPrinterColumn(name = "Age", jsonPath = ".metadata.creationTimestamp", type = Type.DATE)
@ValidationRule(
        value = "self.metadata.name.matches('^[a-z]([-a-z0-9]{0,38}[a-z0-9])?$')",
        message = "metadata.name is used in Service and pod names; use at most 40 lower-case letters, digits and '-', "
                + "starting with a letter")
@ValidationRule(
        value = "self.spec.persistence.mode == oldSelf.spec.persistence.mode || oldSelf.spec.persistence.mode == 'None'"
                + " || (self.spec.persistence.mode == 'None' && " + RedisCluster.LACKS_PERSISTENCE + ")",
        message = "persistence can be added, but not changed or removed afterwards; " + RedisClusterSpec.MOVE_THE_DATA,
        fieldPath = ".spec.persistence.mode")
@ValidationRule(
        value = "self.spec.persistence.mode == 'None' || oldSelf.spec.persistence.mode != 'None' ||"
                + " !has(self.spec.source) || (has(self.status) && has(self.status.source) &&"
                + " has(self.status.source.promotedAt))",
        message = "persistence cannot be added to the copy of a source; add it after the promotion, or delete this"
                + " RedisCluster and apply it with persistence, which copies the source again",
        fieldPath = ".spec.persistence.mode")
@ValidationRule(
        value = "oldSelf.spec.persistence.mode == 'None' || (" + RedisCluster.LACKS_PERSISTENCE + ") ||"
                + " !has(self.status) || !(has(self.status.lastPrimary) || (has(self.status.slotsAssigned) &&"
                + " self.status.slotsAssigned > 0)) || (has(self.spec.persistence.storageClassName) ?"
                + " self.spec.persistence.storageClassName : '') =="
                + " (has(oldSelf.spec.persistence.storageClassName) ? oldSelf.spec.persistence.storageClassName :"
                + " '')",
        message =
                "storageClassName cannot be changed after data is stored; create a new RedisCluster with the StorageClass"
                        + " you want and migrate the data",
        fieldPath = ".spec.persistence.storageClassName")
@ValidationRule(
        value = "has(self.spec.source) || !has(oldSelf.spec.source) || (has(self.status) && has(self.status.source)"
                + " && has(self.status.source.promotedAt))",
        message = "source can be removed only after the promotion; set spec.source.promote first, or delete the"
                + " RedisCluster to cancel the copy",
        fieldPath = ".spec.source")
@ValidationRule(value = ServerRules.TO_VALKEY, message = ServerRules.TO_VALKEY_MESSAGE, fieldPath = ".spec.server")
@ValidationRule(value = ServerRules.TO_REDIS, message = ServerRules.TO_REDIS_MESSAGE, fieldPath = ".spec.server")
@ValidationRule(value = ServerRules.DOWNGRADE, message = ServerRules.DOWNGRADE_MESSAGE, fieldPath = ".spec.version")
public class RedisCluster extends CustomResource<RedisClusterSpec, RedisClusterStatus> implements Namespaced {

    private static final long serialVersionUID = 1;

    /** A CEL expression: whether the operator reports that not all pods have persistence. */
    static final String LACKS_PERSISTENCE =
            "has(self.status) && has(self.status.persistence) && self.status.persistence == 'None'";

    @Required
    @JsonPropertyDescription("The desired state of the RedisCluster.")
    @Override
    public RedisClusterSpec getSpec() {
        return super.getSpec();
    }

    @JsonPropertyDescription("The state of the RedisCluster, as last observed by the operator.")
    @Override
    public RedisClusterStatus getStatus() {
        return super.getStatus();
    }
}
