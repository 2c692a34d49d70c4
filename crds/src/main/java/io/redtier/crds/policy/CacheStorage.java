package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import lombok.Data;

/** How values are stored. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class CacheStorage {

    /** Told of {@code maxValueSize}. */
    public static final String MAX_VALUE_SIZE = "use a size of at least 64 bytes, such as \"65536\", 64Ki or 1Mi";

    @JsonPropertyDescription(
            "Json: a Redis string that contains JSON. Hash: a Redis hash with one field per property of the value, so"
                    + " that properties can be read individually. Default: Json.")
    @Default("Json")
    private StorageFormat format;

    @JsonPropertyDescription(
            "Maximum size of a cached value in bytes, such as \"65536\", 64Ki or 1Mi. Larger values are served but "
                    + "not cached. Default: 1Mi.")
    @Default("1Mi")
    @Size(max = 20)
    @Pattern("^[0-9]+([.][0-9]+)?(Ki|Mi|Gi|Ti|k|M|G|T)?$")
    @ValidationRule(
            value =
                    "self.matches('^[0-9]+([.][0-9]+)?(Ki|Mi|Gi|Ti|k|M|G|T)?$') && !quantity(self).isLessThan(quantity('64'))",
            message = CacheStorage.MAX_VALUE_SIZE)
    private String maxValueSize;

    @JsonPropertyDescription(
            "Values larger than this size are compressed with gzip. With format Hash, the size applies to each field."
                    + " The size is in bytes, such as \"4096\", 4Ki or 1Mi. Default: no compression.")
    @Size(max = 20)
    @Pattern("^[0-9]+([.][0-9]+)?(Ki|Mi|Gi|Ti|k|M|G|T)?$")
    @ValidationRule(
            value =
                    "self.matches('^[0-9]+([.][0-9]+)?(Ki|Mi|Gi|Ti|k|M|G|T)?$') && quantity(self).isGreaterThan(quantity('0'))",
            message = "use a size in bytes greater than zero, such as \"65536\", 64Ki or 1Mi")
    private String compressAbove;
}
