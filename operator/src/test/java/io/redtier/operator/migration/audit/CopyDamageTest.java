package io.redtier.operator.migration.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.migration.audit.NodeReading.Link;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Sequences of readings in Sentinel mode. {@code PromotionGateIT} takes the readings from real servers. */
class CopyDamageTest {

    private static final CopyDamage.Topology PODS =
            new CopyDamage.Topology(Map.of("a", "ip-a", "b", "ip-b"), "relay"::equals);

    private CopyDamage damage = new CopyDamage(Map.of());
    private Instant now = Instant.parse("2027-01-01T00:00:00Z");
    private String save = "";

    @Test
    void aHealthyCopyNeedsNoRecord() {
        assertThat(damaged(node("a1", up("relay", 5), 0), node("b1", up("ip-a", 5), 0)))
                .isEmpty();
        assertThat(damage.nodes()).isEmpty();
    }

    @Test
    void theDamageFollowsTheDataThroughRestartsOfBothNodes() {
        assertThat(damaged(node("a1", up("relay", 5), 1), node("b1", up("ip-a", 5), 1)))
                .containsExactly("a", "b");
        assertThat(damaged(node("b2", up("ip-a", 7), 0))).containsExactly("a", "b");
        assertThat(damaged(node("b2", up("relay", 7), 0), node("a2", up("ip-b", 9), 0)))
                .containsExactly("a", "b");

        assertThat(damaged(node("b2", up("relay", 8), 0), node("a2", down("ip-b"), 0)))
                .containsExactly("a");
        assertThat(damaged(node("b2", up("relay", 8), 0), node("a2", up("ip-b", 10), 0)))
                .isEmpty();
    }

    @Test
    void aNewPodThatCopiedALostPeerIsDamaged() {
        damaged(node("a1", up("relay", 5), 1));

        assertThat(damaged(node("b1", down("former-ip-a"), 0))).contains("b");
        assertThat(damaged(node("b1", down("relay"), 0))).contains("b");
        assertThat(damaged(node("b1", up("relay", 7), 0))).contains("b");
    }

    @Test
    void anErrorWithoutALinkIsNotClearedByTheNextLink() {
        damaged(node("a1", up("relay", 5), 1));
        damaged(node("a1", down("relay"), 2));

        assertThat(damaged(node("a1", up("relay", 6), 2))).containsExactly("a");
        assertThat(damaged(node("a1", up("relay", 7), 2))).isEmpty();
    }

    @Test
    void aRestartFromASnapshotKeepsTheDamageUnlessTheNodeIsEmpty() {
        save = "3600 1";
        damaged(node("a1", up("relay", 5), 1));

        assertThat(damaged(node("a2", up("relay", 3), 0))).containsExactly("a");
        Link parked = new Link("127.0.0.1", Optional.empty(), false);
        assertThat(damaged(node("a3", parked, 0))).containsExactly("a");
        assertThat(damaged(new NodeReading("a", "a4", parked, 0, 0, true, new NodeReading.Memory(0, 0), settings())))
                .isEmpty();
    }

    @Test
    void growingCountersChangeTheRecordOnlyOccasionally() {
        damaged(node("a1", up("relay", 5), 1));
        List<NodeReading> more = List.of(node("a1", up("relay", 5), 9));

        assertThat(damage.after(more, PODS, now.plusSeconds(1))).isEqualTo(damage);
        assertThat(damage.after(more, PODS, now.plusSeconds(10))).isNotEqualTo(damage);
    }

    @Test
    void aRemovedPodDoesNotBlock() {
        damaged(node("c1", up("relay", 5), 1));

        assertThat(damage.condition(PODS).reason()).isEqualTo("NoErrors");
    }

    private List<String> damaged(NodeReading... readings) {
        now = now.plusSeconds(60);
        damage = damage.after(List.of(readings), PODS, now);
        return damage.nodes().keySet().stream()
                .filter(pod -> damage.nodes().get(pod).hasDamage())
                .toList();
    }

    /** @param process starts with the name of the pod */
    private NodeReading node(String process, Link link, long errors) {
        return new NodeReading(
                process.substring(0, 1), process, link, errors, 0, false, new NodeReading.Memory(0, 0), settings());
    }

    private ServerSettings settings() {
        return new ServerSettings(Map.of("save", save));
    }

    private static Link up(String host, int client) {
        return new Link(host, Optional.of(String.valueOf(client)), true);
    }

    private static Link down(String host) {
        return new Link(host, Optional.empty(), true);
    }
}
