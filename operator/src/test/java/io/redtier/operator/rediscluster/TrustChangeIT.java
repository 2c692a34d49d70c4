package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;

import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.tls.GivenCertificates;
import io.redtier.testredis.Slow;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The CA of a running RedisCluster changes without the loss of data, connections or failover. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
@Slow
class TrustChangeIT {

    private static final String OWN = "tls: {enabled: true}\n";
    private static final String SECRET = "tls: {secretRef: {name: company}}\n";

    EmbeddedCluster kubernetes;

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    @Test
    void aStandaloneWithoutPersistenceChangesItsCaInEveryDirection() {
        String spec = "mode: Standalone\nversion: \"7.0\"\nmemory: {maxMemory: 64Mi}\n";
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "trust-standalone", spec + OWN)) {
            shop.awaitHealthy();
            try (WritingApp writer = WritingApp.startFollowingBinding(shop, false)) {
                String first = provide(shop);
                shop.apply(spec + SECRET);
                awaitCa(shop, first);

                String second = provide(shop);
                awaitCa(shop, second);

                shop.apply(spec + "tls: {clientCertificates: Optional}\n");
                awaitAnotherCa(shop, second);
                writer.assertNoErrors();
                writer.assertNothingLost();
            }
        }
    }

    @Test
    void aClosedWindowPausesTheChangeWhileFailoverWorks() {
        String spec =
                "mode: Sentinel\nreplicas: 1\nversion: \"7.0\"\nmemory: {maxMemory: 64Mi}\n" + MaintenanceIT.closed();
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "trust-window", spec + OWN)) {
            shop.awaitHealthy();
            String old = PresentedCertificates.signingCa(shop);
            try (WritingApp writer = WritingApp.startFollowingBinding(shop, true)) {
                shop.annotate("redtier.io/renew-authority", "1");
                shop.awaitCondition("CertificatesValid", "False", "ChangingCa");
                shop.awaitCondition("MaintenancePending", "True", "Waiting");
                eventually("the old CA stays in use, beyond the time for files")
                        .during(Duration.ofSeconds(20))
                        .until(() -> PresentedCertificates.areAllIssuedBy(shop, old));
                failOver(shop);

                MaintenanceIT.openNow(shop);
                awaitAnotherCa(shop, old);
                shop.awaitApplied();
                failOver(shop);
                writer.awaitProgress();
                writer.assertNothingLost();
            }
        }
    }

    private static void failOver(ClusterUnderTest shop) {
        shop.awaitHealthy();
        String killed = shop.status().getCurrentPrimary();
        shop.kill(killed);
        eventually("a replica replaces " + killed).until(() -> shop.role(killed), Labels.REPLICA::equals);
        shop.awaitHealthy();
    }

    /** Puts a certificate of a new CA into the Secret, and returns that CA. */
    private static String provide(ClusterUnderTest shop) {
        GivenCertificates given = GivenCertificates.of("shop." + shop.namespace() + ".svc");
        shop.client().resource(given.secret(shop.namespace(), "company")).serverSideApply();
        return given.authority();
    }

    private static void awaitAnotherCa(ClusterUnderTest shop, String old) {
        awaitCa(
                shop,
                eventually("another CA signs")
                        .until(() -> PresentedCertificates.signingCa(shop), ca -> !ca.equals(old)));
    }

    private static void awaitCa(ClusterUnderTest shop, String ca) {
        eventually("all pods present certificates of the new CA")
                .until(() -> PresentedCertificates.areAllIssuedBy(shop, ca));
        shop.awaitCondition("CertificatesValid", "True", "Valid");
        shop.awaitHealthy();
    }
}
