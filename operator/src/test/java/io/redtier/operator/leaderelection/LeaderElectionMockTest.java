package io.redtier.operator.leaderelection;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.testredis.NeedsLinux;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Several processes want one Lease of a real API. */
@NeedsLinux
class LeaderElectionMockTest {

    /** So long that nothing in these tests happens because it is over. */
    private static final Duration DURATION = Duration.ofMinutes(10);

    private static EmbeddedCluster kubernetes;

    @BeforeAll
    static void start() {
        kubernetes = EmbeddedCluster.builder()
                .plainClient()
                .nodes(false)
                .controllers(false)
                .start();
    }

    @AfterAll
    static void stop() {
        kubernetes.close();
    }

    private static LeaderElection election(String namespace, String holder) {
        return election(kubernetes.client(), namespace, holder, DURATION);
    }

    private static LeaderElection election(
            KubernetesClient client, String namespace, String holder, Duration duration) {
        LeaderElection election = new LeaderElection(client, namespace, holder, duration);
        election.start();
        return election;
    }

    private static KubernetesClient client(Interceptor line) {
        return new KubernetesClientBuilder()
                .withConfig(kubernetes.client().getConfiguration())
                .withHttpClientBuilderConsumer(builder -> builder.addOrReplaceInterceptor("line", line))
                .build();
    }

    private static void createNamespace(String name) {
        kubernetes
                .client()
                .resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .endMetadata()
                        .build())
                .create();
    }

    private static void awaitActs(LeaderElection election) {
        eventually("it may act").until(() -> !election.term().isOver());
    }

    private static void awaitOver(LeaderTerm leaderTerm) {
        eventually("it may act no longer").until(leaderTerm::isOver);
    }

    private static String holder(String namespace) {
        return kubernetes
                .client()
                .resources(Lease.class)
                .inNamespace(namespace)
                .withName(LeaderElection.NAME)
                .get()
                .getSpec()
                .getHolderIdentity();
    }

    @Test
    void whoEndsInOrderLetsTheNextOneActAtOnce() {
        try (LeaderElection one = election("default", "one")) {
            awaitActs(one);
            try (LeaderElection other = election("default", "other")) {
                LeaderTerm before = one.term();
                one.close();
                awaitActs(other);
                assertThat(before.isOver()).isTrue();
            }
        }
        assertThat(holder("default")).isEmpty();
    }

    @Test
    void whoseLeaseIsTakenActsNoLonger() {
        try (LeaderElection one = election("kube-system", "one")) {
            awaitActs(one);
            LeaderTerm leaderTerm = one.term();
            kubernetes
                    .client()
                    .resources(Lease.class)
                    .inNamespace("kube-system")
                    .withName(LeaderElection.NAME)
                    .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"holderIdentity\": \"thief\"}}");
            awaitOver(leaderTerm);
            assertThat(one.term().isOver()).isTrue();
        }
    }

    @Test
    void aLeaseThatIsDeletedComesBackUnlessItsHolderEnds() {
        createNamespace("uninstalled");
        Resource<Lease> lease = kubernetes
                .client()
                .resources(Lease.class)
                .inNamespace("uninstalled")
                .withName(LeaderElection.NAME);
        try (LeaderElection one = election("uninstalled", "one")) {
            awaitActs(one);
            lease.delete();
            eventually("it is there again").until(() -> lease.get() != null);

            one.leave();
            lease.delete();
        }
        assertThat(lease.get()).isNull();
    }

    @Test
    void whoCantDoItsWorkLetsAnotherOneTry() {
        try (LeaderElection one = election("kube-public", "one")) {
            awaitActs(one);
            try (LeaderElection other = election("kube-public", "other")) {
                one.resign();
                awaitActs(other);
                assertThat(one.term().isOver()).isTrue();
            }
        }
    }

    @Test
    void whoResignsWhileItRenewsActsNoLonger() {
        createNamespace("resigned");
        AtomicReference<LeaderElection> resigning = new AtomicReference<>();
        Interceptor line = new Interceptor() {
            @Override
            public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
                if ("PATCH".equals(request.method())) {
                    Optional.ofNullable(resigning.getAndSet(null)).ifPresent(LeaderElection::resign);
                }
            }
        };
        try (KubernetesClient client = client(line);
                LeaderElection one = election(client, "resigned", "one", DURATION)) {
            awaitActs(one);
            resigning.set(one);
            try (LeaderElection other = election("resigned", "other")) {
                awaitActs(other);
                assertThat(one.term().isOver()).isTrue();
            }
        }
    }

    @Test
    void whoGetsNoAnswerStopsBeforeTheLeaseIsOverAndGoesOnWithTheNext() {
        AtomicBoolean cut = new AtomicBoolean();
        Interceptor line = new Interceptor() {
            @Override
            public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
                if (cut.get()) {
                    throw new KubernetesClientException("the API server does not answer");
                }
            }
        };
        try (KubernetesClient client = client(line);
                LeaderElection one = election(client, "kube-node-lease", "one", Duration.ofSeconds(10))) {
            awaitActs(one);
            cut.set(true);
            LeaderTerm before = one.term();
            awaitOver(before);
            assertThat(holder("kube-node-lease")).isEqualTo("one");

            cut.set(false);
            awaitActs(one);
            assertThat(one.term()).isNotSameAs(before);
        }
    }

    @Test
    void aProcessThatIsStartedAgainInItsPodDoesNotWaitForItself() {
        String namespace = "restarted";
        createNamespace(namespace);
        kubernetes
                .client()
                .resource(new LeaseBuilder()
                        .withNewMetadata()
                        .withNamespace(namespace)
                        .withName(LeaderElection.NAME)
                        .endMetadata()
                        .withNewSpec()
                        .withHolderIdentity("one")
                        .withLeaseDurationSeconds((int) DURATION.toSeconds())
                        .endSpec()
                        .build())
                .create();
        try (LeaderElection again = election(namespace, "one")) {
            awaitActs(again);
        }
    }
}
