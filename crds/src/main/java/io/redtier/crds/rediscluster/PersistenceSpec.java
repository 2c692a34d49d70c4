package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Quantity;
import io.redtier.crds.Names;
import io.redtier.crds.Sizes;
import lombok.Data;

/** Whether and where data is written to disk. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "!has(self.mode) || self.mode == 'None' || has(self.size)",
        message = "mode Snapshot or AppendOnly requires size, for example 10Gi",
        fieldPath = ".size",
        reason = "FieldValueRequired")
@ValidationRule(
        value = "!has(self.size) || !has(oldSelf.size) ||"
                + " !quantity(string(oldSelf.size)).isGreaterThan(quantity(string(self.size)))",
        message =
                "size can only increase; use the previous size or more, or create a new RedisCluster and migrate the data",
        fieldPath = ".size")
@ValidationRule(
        value = "(has(self.mode) && self.mode != 'None') || !(has(self.size) || has(self.storageClassName)) ||"
                + " (oldSelf.hasValue() && (has(self.size) ? string(self.size) : '') == (has(oldSelf.value().size)"
                + " ? string(oldSelf.value().size) : '') && (has(self.storageClassName) ? self.storageClassName :"
                + " '') == (has(oldSelf.value().storageClassName) ? oldSelf.value().storageClassName : ''))",
        message = PersistenceSpec.WITHOUT_MODE,
        fieldPath = ".mode",
        optionalOldSelf = true)
@Data
public class PersistenceSpec {

    /** Told of {@code mode} where there is a size and nothing is stored. */
    public static final String WITHOUT_MODE =
            "nothing is stored with mode None; set mode: AppendOnly or Snapshot, or remove size and storageClassName";

    @JsonPropertyDescription(
            "None: nothing is written to disk. Snapshot: RDB snapshots. AppendOnly: an append-only file (AOF), synced"
                    + " every second. None can be changed to another mode, which starts a rolling update. Any other"
                    + " change needs a new RedisCluster. Default: None.")
    @Default("None")
    private PersistenceMode mode;

    @JsonPropertyDescription(
            "Size of each Redis node's volume, such as 10Gi. Required unless mode is None. It can be increased if the"
                    + " StorageClass allows volume expansion.")
    @ValidationRule(value = Sizes.AT_LEAST_1MI, message = Sizes.AT_LEAST_1MI_MESSAGE)
    private Quantity size;

    @JsonPropertyDescription(
            "StorageClass of the volumes. It can be changed until the RedisCluster has its first primary, and while persistence is being added. Default: "
                    + "the default StorageClass of the Kubernetes cluster.")
    @Size(min = 1, max = 253)
    @ValidationRule(value = Names.ALONE, message = Names.ALONE_MESSAGE)
    private String storageClassName;

    @JsonPropertyDescription(
            "What happens to the PersistentVolumeClaims when the RedisCluster is deleted. Retain: they are kept. "
                    + "Delete: they are deleted. Default: Retain.")
    @Default("Retain")
    private ReclaimPolicy reclaimPolicy;
}
