package io.redtier.crds.backup;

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

/** One backup of a RedisCluster, which outlives it. */
@Group("redtier.io")
@Version("v1alpha1")
@ShortNames("rbak")
@Categories("redtier")
@AdditionalPrinterColumn(name = "Cluster", jsonPath = ".spec.clusterRef.name")
@AdditionalPrinterColumn(name = "Phase", jsonPath = ".status.phase")
@AdditionalPrinterColumn(name = "Progress", jsonPath = ".status.progress")
@AdditionalPrinterColumn(name = "Keys", jsonPath = ".status.keys", type = Type.INTEGER)
@AdditionalPrinterColumn(name = "Size", jsonPath = ".status.size")
@AdditionalPrinterColumn(name = "Completed", jsonPath = ".status.completedAt", type = Type.DATE)
@AdditionalPrinterColumn(name = "Reason", jsonPath = ".status.conditions[?(@.type==\"Verified\")].reason", priority = 1)
@AdditionalPrinterColumn(name = "Path", jsonPath = ".status.path", priority = 1)
@AdditionalPrinterColumn(name = "Age", jsonPath = ".metadata.creationTimestamp", type = Type.DATE)
@ValidationRule(
        value = "self.metadata.name.matches('^[a-z0-9]([-a-z0-9]{0,56}[a-z0-9])?$')",
        message = "metadata.name is used as the name of a Job; use at most 58 lower-case letters, digits and '-'")
public class RedisBackup extends CustomResource<RedisBackupSpec, RedisBackupStatus> implements Namespaced {

    private static final long serialVersionUID = 1;

    @Required
    @JsonPropertyDescription("The RedisCluster to back up and the destination of the backup.")
    @Override
    public RedisBackupSpec getSpec() {
        return super.getSpec();
    }

    @JsonPropertyDescription("The progress and contents of the backup.")
    @Override
    public RedisBackupStatus getStatus() {
        return super.getStatus();
    }
}
