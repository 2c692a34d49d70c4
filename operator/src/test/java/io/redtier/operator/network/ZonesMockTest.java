package io.redtier.operator.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.redtier.operator.Labels;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

@EnableKubernetesMockClient(crud = true, https = false)
class ZonesMockTest {

    private static final Pod POD = new PodBuilder()
            .withNewMetadata()
            .endMetadata()
            .withNewSpec()
            .withNodeName("node-1")
            .endSpec()
            .build();

    KubernetesClient client;

    @Test
    void aNewZoneLabelIsNoticedWithinAMinuteAndThenCached() {
        AtomicLong nanos = new AtomicLong();
        Zones zones = Zones.expected(nanos::get);
        replaceNode(Map.of());
        assertThat(zones.of(POD, client)).isEmpty();

        replaceNode(Map.of(Labels.ZONE, "zone-a"));
        nanos.addAndGet(Duration.ofSeconds(61).toNanos());
        assertThat(zones.of(POD, client)).isEqualTo("zone-a");

        replaceNode(Map.of());
        nanos.addAndGet(Duration.ofMinutes(30).toNanos());
        assertThat(zones.of(POD, client)).isEqualTo("zone-a");
    }

    private void replaceNode(Map<String, String> labels) {
        client.nodes().withName("node-1").delete();
        client.resource(new NodeBuilder()
                        .withNewMetadata()
                        .withName("node-1")
                        .withLabels(labels)
                        .endMetadata()
                        .build())
                .create();
    }
}
