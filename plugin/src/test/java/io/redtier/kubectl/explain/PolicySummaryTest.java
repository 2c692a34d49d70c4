package io.redtier.kubectl.explain;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.junit.jupiter.api.Test;

class PolicySummaryTest {

    @Test
    void cacheWithReadsShowsItsHitRate() throws JsonProcessingException {
        assertThat(activity("""
                {"name": "products", "hitRatePercent": 90, "reads": 200, "loads": 20}""")).isEqualTo("90 % of 200 reads were hits, 20 loads");
    }

    @Test
    void cacheWithoutReadsShowsNoHitRate() throws JsonProcessingException {
        assertThat(activity("""
                {"name": "products", "reads": 0, "loads": 0}""")).isEqualTo("no reads, 0 loads");
    }

    @Test
    void missingCountsAreOmitted() throws JsonProcessingException {
        assertThat(activity("""
                {"name": "products"}""")).isEqualTo("no reads");
    }

    private static String activity(String cacheStatus) throws JsonProcessingException {
        String policy = "{\"status\": {\"caches\": [" + cacheStatus + "]}}";
        return PolicySummary.of(new ObjectMapper().readTree(policy))
                .entries()
                .get(0)
                .activity();
    }
}
