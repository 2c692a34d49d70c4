package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Map;

/**
 * The schema of {@code resources}: requests and limits. The type behind it also knows claims, which need fields in the
 * pod that a RedisCluster does not have.
 */
public class ResourcesSchema {

    private static final String QUANTITIES =
            "self.all(r, type(self[r]) == int || (type(self[r]) == string && isQuantity(self[r])))";
    private static final String MESSAGE = "each value must be a quantity, for example cpu: 500m or memory: 1Gi";
    private static final String NAMES =
            "self.all(r, r in ['cpu', 'memory', 'ephemeral-storage'] || r.startsWith('hugepages-') || r.contains('/'))";
    private static final String MEMORY =
            "!('memory' in self) || !isQuantity(string(self['memory'])) || sign(quantity(string(self['memory']))) == 0"
                    + " || !quantity(string(self['memory'])).isLessThan(quantity('1Mi'))";
    private static final String CPU = "!('cpu' in self) || !isQuantity(string(self['cpu']))"
            + " || (sign(quantity(string(self['cpu']))) >= 0 && quantity(string(self['cpu'])).isLessThan(quantity('100')))";

    @JsonPropertyDescription("Maximum resources that the container can use, by resource name, for example memory: 1Gi.")
    @Size(max = 16)
    @ValidationRule(value = QUANTITIES, message = MESSAGE)
    @ValidationRule(value = NAMES, message = ResourceAmounts.NAMES)
    @ValidationRule(value = MEMORY, message = ResourceAmounts.MEMORY)
    @ValidationRule(value = CPU, message = ResourceAmounts.CPU)
    public Map<String, Quantity> limits;

    @JsonPropertyDescription("Resources reserved for the container, by resource name, for example cpu: 500m.")
    @Size(max = 16)
    @ValidationRule(value = QUANTITIES, message = MESSAGE)
    @ValidationRule(value = NAMES, message = ResourceAmounts.NAMES)
    @ValidationRule(value = MEMORY, message = ResourceAmounts.MEMORY)
    @ValidationRule(value = CPU, message = ResourceAmounts.CPU)
    public Map<String, Quantity> requests;
}
