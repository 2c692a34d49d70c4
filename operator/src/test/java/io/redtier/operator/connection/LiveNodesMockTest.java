package io.redtier.operator.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.PodListBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetListBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.redtier.operator.connection.LiveNodes.Identity;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** An API server that answers once and then does not any more. */
@EnableKubernetesMockClient(https = false)
class LiveNodesMockTest {

    private static final Identity SHOP = new Identity("shop", "shop", "uid-of-shop");
    private static final String QUERY = "?labelSelector=redtier.io%2Fcluster%3Dshop";
    private static final String POD = "10.0.0.1";

    KubernetesMockServer server;
    KubernetesClient client;

    @Test
    void whatItSaidCountsForAWhileAndNobodyElseIsBelieved() {
        answerStatefulSets();
        answerPods(POD);
        LiveNodes live = new LiveNodes(client);
        assertThat(live.addresses(SHOP, Set.of(POD))).containsExactly(POD);

        assertThatThrownBy(() -> live.addresses(SHOP, Set.of("10.0.0.2")))
                .as("not what a node did, for a node that is silent may be replaced")
                .isInstanceOf(KubernetesClientException.class);

        int asked = server.getRequestCount();
        await("it is asked again before its answer expires after a minute")
                .atMost(Duration.ofSeconds(30))
                .until(() -> {
                    assertThat(live.addresses(SHOP, Set.of(POD))).containsExactly(POD);
                    return server.getRequestCount() > asked;
                });
    }

    @Test
    void aNewPodOfAKnownStatefulSetNeedsOnlyTheListOfPods() {
        answerStatefulSets();
        answerPods(POD);
        answerPods("10.0.0.2");
        LiveNodes live = new LiveNodes(client);
        live.addresses(SHOP, Set.of(POD));

        assertThat(live.addresses(SHOP, Set.of("10.0.0.2"))).containsExactly("10.0.0.2");
        assertThat(server.getRequestCount()).isEqualTo(3);
    }

    private void answerStatefulSets() {
        server.expect()
                .get()
                .withPath("/apis/apps/v1/namespaces/shop/statefulsets" + QUERY)
                .andReturn(
                        HttpURLConnection.HTTP_OK,
                        new StatefulSetListBuilder()
                                .addNewItem()
                                .withNewMetadata()
                                .withUid("uid-of-set")
                                .addNewOwnerReference()
                                .withUid("uid-of-shop")
                                .endOwnerReference()
                                .endMetadata()
                                .endItem()
                                .build())
                .once();
    }

    private void answerPods(String address) {
        server.expect()
                .get()
                .withPath("/api/v1/namespaces/shop/pods" + QUERY)
                .andReturn(
                        HttpURLConnection.HTTP_OK,
                        new PodListBuilder()
                                .addNewItem()
                                .withNewMetadata()
                                .addNewOwnerReference()
                                .withUid("uid-of-set")
                                .endOwnerReference()
                                .endMetadata()
                                .withNewStatus()
                                .withPodIP(address)
                                .endStatus()
                                .endItem()
                                .build())
                .once();
    }
}
