package io.redtier.operator.rediscluster.status;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.crds.rediscluster.RedisClusterSpec;
import io.redtier.crds.values.ValueWarnings;
import io.redtier.operator.rediscluster.memory.LastResults;
import java.util.List;

/** Finds the values of a spec that the schema no longer accepts. Pure. */
public record SpecWarnings(RedisClusterSpec spec) implements LastResults.Computation<List<String>> {

    private static final ObjectMapper MAPPER = new ObjectMapper();

    @Override
    public List<String> compute() {
        return List.copyOf(ValueWarnings.ofCluster(MAPPER.convertValue(spec, new TypeReference<>() {})));
    }
}
