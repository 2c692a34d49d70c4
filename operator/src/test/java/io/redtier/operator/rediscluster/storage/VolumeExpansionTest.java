package io.redtier.operator.rediscluster.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redtier.operator.ManualClock;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How often the API server is asked for what it refuses. */
class VolumeExpansionTest {

    private static final Quantity LARGER = new Quantity("2Gi");

    private final ManualClock clock = new ManualClock(Instant.EPOCH);
    private final VolumeExpansion growth = new VolumeExpansion(new ClusterMemory(), clock);
    private final List<String> requests = new ArrayList<>();

    private static PersistentVolumeClaim claim(String name, String version) {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withName(name)
                .withUid("uid-of-" + name)
                .withResourceVersion(version)
                .endMetadata()
                .build();
    }

    private List<String> ask(int answer, Quantity wanted, PersistentVolumeClaim... claims) {
        return growth.ask("cluster", List.of(claims), wanted, claim -> {
            requests.add(claim.getMetadata().getName());
            throw new KubernetesClientException("no to " + claim.getMetadata().getName(), answer, null);
        });
    }

    @Test
    void whatIsRefusedIsAskedForOnceAndSaidAllTheTime() {
        for (int look = 0; look < 10; look++) {
            assertThat(ask(403, LARGER, claim("data-0", "1"), claim("data-1", "1")))
                    .containsExactly("no to data-0", "no to data-1");
            clock.advance(Duration.ofSeconds(3));
        }

        assertThat(requests).containsExactly("data-0", "data-1");
    }

    @Test
    void itIsAskedForAgainWhenSomethingHasChangedAndAfterAWhile() {
        ask(403, LARGER, claim("data-0", "1"));

        ask(403, LARGER, claim("data-0", "2"));
        assertThat(requests).as("the claim has changed").hasSize(2);
        ask(403, new Quantity("3Gi"), claim("data-0", "2"));
        assertThat(requests).as("more is wanted").hasSize(3);
        clock.advance(VolumeExpansion.PAUSE);
        ask(403, new Quantity("3Gi"), claim("data-0", "2"));
        assertThat(requests).as("some minutes later").hasSize(4);
    }

    @Test
    void aFailureThatIsNoRefusalIsOvercomeAtOnce() {
        ask(500, LARGER, claim("data-0", "1"));
        ask(500, LARGER, claim("data-0", "1"));

        assertThat(requests).hasSize(2);
    }
}
