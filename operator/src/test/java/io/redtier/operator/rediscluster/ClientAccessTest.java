package io.redtier.operator.rediscluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.Data;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.plan.Step.LabelRole;
import io.redtier.operator.rediscluster.resources.Services.PrimaryService;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClientAccessTest {

    private final RedisCluster cluster = Specs.sentinel();
    private final List<Service> services = List.of(serviceOf(cluster));

    @Test
    void reportsAPrimaryThatShutsDownForLongerThanASwitchoverTakes() {
        Instant deleted = Instant.parse("2026-01-01T00:00:00Z");
        List<Pod> pods = List.of(new PodBuilder()
                .withNewMetadata()
                .withName("shop-0")
                .withDeletionTimestamp(deleted.plusSeconds(60).toString())
                .withDeletionGracePeriodSeconds(60L)
                .endMetadata()
                .build());

        assertThat(ClientAccess.slowShutdown(pods, Set.of("shop-0"), deleted.plusSeconds(3)))
                .isEmpty();
        assertThat(ClientAccess.slowShutdown(pods, Set.of("shop-1"), deleted.plusSeconds(8)))
                .isEmpty();
        assertThat(ClientAccess.slowShutdown(pods, Set.of("shop-0"), deleted.plusSeconds(8))
                        .orElseThrow()
                        .message())
                .startsWith("shop-0 is shutting down");
    }

    @Test
    void clientsNeedTheServiceAndTheSecretOfThisVeryRedisCluster() {
        assertThat(ClientAccess.missing(cluster, services, true, Optional.empty()))
                .isEmpty();
        assertThat(ClientAccess.missing(cluster, services, false, Optional.empty()))
                .get()
                .extracting(BlockingError::message)
                .asString()
                .contains("Secret shop-binding");

        RedisCluster earlier = Specs.sentinel();
        earlier.getMetadata().setUid("another");
        List<Service> left = List.of(serviceOf(earlier));
        assertThat(ClientAccess.missing(cluster, left, true, Optional.empty()))
                .get()
                .extracting(one -> one.reason().name())
                .isEqualTo("ServiceMissing");
        cluster.getSpec().setPaused(true);
        assertThat(ClientAccess.missing(cluster, left, true, Optional.empty()))
                .get()
                .extracting(BlockingError::message)
                .asString()
                .endsWith("Remove spec.paused to have it created");

        BlockingError taken = new BlockingError(ConfigurationApplied.NAME_TAKEN, "Delete or rename Service shop");
        assertThat(ClientAccess.missing(cluster, List.of(), true, Optional.of(taken)))
                .contains(taken);
        assertThat(ClientAccess.missing(cluster, services, true, Optional.of(taken)))
                .as("something else is taken, which is no matter for clients")
                .isEmpty();
    }

    @Test
    void theServiceHasToLeadToThePrimaryAlone() {
        Step leads = new LabelRole(node(1, Labels.REPLICA), Labels.PRIMARY, "it is the primary");
        Step leadNoMore = new LabelRole(node(0, Labels.PRIMARY), Labels.REPLICA, "shop-1 is the primary");
        Step fresh = new LabelRole(node(2, ""), Labels.REPLICA, "shop-1 is the primary");

        assertThat(ClientAccess.wrongEndpoint(cluster, List.of(leadNoMore, leads), List.of(leadNoMore)))
                .get()
                .extracting(one -> one.reason().name())
                .isEqualTo("NoEndpoint");
        assertThat(ClientAccess.wrongEndpoint(cluster, List.of(leadNoMore, leads), List.of(leads)))
                .isPresent();
        assertThat(ClientAccess.wrongEndpoint(cluster, List.of(leadNoMore, leads, fresh), List.of(leads, leadNoMore)))
                .isEmpty();
        assertThat(ClientAccess.wrongEndpoint(Specs.sharded(), List.of(leads), List.of()))
                .as("any node will do")
                .isEmpty();
    }

    private static Service serviceOf(RedisCluster owner) {
        Service service = PrimaryService.desired(owner);
        service.addOwnerReference(owner);
        return service;
    }

    private static NodeView node(int i, String label) {
        return new NodeView("shop-" + i, "u" + i, "10.0.0." + i, State.UP, false, label, Data.NONE);
    }
}
