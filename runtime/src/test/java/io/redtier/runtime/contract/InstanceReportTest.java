package io.redtier.runtime.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.contract.InstanceReport.CacheCounts;
import io.redtier.runtime.document.UnusableNode;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Instances and operators of different versions understand each other during an upgrade. */
class InstanceReportTest {
    @Test
    void readsWhatOtherVersionsWrite() {
        InstanceReport earlier = InstanceReport.read("""
                {"instance": "a", "generation": 1, "revision": "r",
                 "caches": {"pages": {"hits": 1, "misses": 2, "loads": 3, "stampedesAverted": 4}}}
                """).orElseThrow();
        assertThat(earlier.caches())
                .containsEntry("pages", new CacheCounts(1, 2, 3, 4, 0, Map.of(), Map.of(), 0, 0, 0, 0, 0, false));
        InstanceReport later = InstanceReport.read("""
                {"instance": "a", "generation": 1, "revision": "r",
                 "caches": {"pages": {"hits": 1, "misses": 2, "loads": 3, "stampedesAverted": 4, "withheld": 5, "x": 6}}}
                """).orElseThrow();
        assertThat(later.caches())
                .containsEntry("pages", new CacheCounts(1, 2, 3, 4, 5, Map.of(), Map.of(), 0, 0, 0, 0, 0, false));
        assertThat(InstanceReport.read(later.write())).contains(later);
    }

    @Test
    void unusableNodesAreOptional() {
        InstanceReport earlier = InstanceReport.read("{\"instance\": \"a\", \"revision\": \"r\"}")
                .orElseThrow();
        assertThat(earlier.unusableNodes()).isEmpty();
        assertThat(earlier.write()).doesNotContain("unusableNodes");

        InstanceReport later = InstanceReport.read("""
                {"instance": "a", "revision": "r",
                 "unusableNodes": [{"cluster": "a/b", "address": "10.0.0.7:6379", "reason": "New", "since": 1}]}
                """).orElseThrow();
        assertThat(later.unusableNodes()).containsExactly(new UnusableNode("a/b", "10.0.0.7:6379", "New"));
        assertThat(InstanceReport.read(later.write())).contains(later);
    }
}
