package io.redtier.kubectl.command;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.kubectl.command.Program.Result;
import java.io.IOException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The commands while the operator's Lease is, or is not, renewed. */
class OutdatedStatusMockTest extends CommandFixture {

    private static final Executor OWN_THREAD = task -> new Thread(task).start();

    @AfterEach
    void deleteLeases() {
        client().leases().inNamespace("kube-system").delete();
    }

    /** The commands run concurrently, because each watches the Lease for several seconds. */
    @Test
    void commandsDoNotTrustTheStatusOfAnOperatorThatIsGone() {
        renew("redtier-operator", Duration.ofHours(1));

        CompletableFuture<Result> status = start("status", "shop");
        CompletableFuture<Result> json = start("status", "-o", "json");
        CompletableFuture<Result> failover = start("failover", "shop", "--yes");

        assertThat(status.join().exitCode()).isEqualTo(3);
        assertThat(status.join().out())
                .startsWith("default/shop  Sentinel  Unknown\n")
                .contains("outdated, because no operator holds the Lease kube-system/redtier-operator", "shop-0");
        assertThat(json.join().out()).contains("\"ready\" : false", "\"outdated\"");
        assertThat(failover.join().exitCode()).isEqualTo(3);
        assertThat(failover.join().err()).startsWith("error: cannot fail over: the status is outdated");
    }

    @Test
    void theNamedLeaseCountsEvenIfTheOperatorsClockIsBehind() {
        renew("redtier-operator", Duration.ofHours(1));
        renew("other", Duration.ofHours(1));
        report(SHOP + "  operatorLease: kube-system/other\n", RedisCluster.class);

        CompletableFuture<Result> status = start("status");
        eventually().until(() -> {
            renew("other", Duration.ofHours(1));
            return status.isDone();
        });

        assertThat(status.join()).extracting(Result::exitCode, Result::err).containsExactly(0, "");
    }

    @Test
    void anOperatorWithoutLeaderElectionIsNotJudgedByAnOldLease() {
        renew("redtier-operator", Duration.ofHours(1));
        report(SHOP + "  operatorLease: none\n", RedisCluster.class);

        assertThat(kubectl.run("status").exitCode()).isZero();
    }

    @Test
    void aUserWhoMayNotReadTheLeaseGetsANoteAndNoAlarm() throws IOException {
        report(SHOP + "  operatorLease: kube-system/redtier-operator\n", RedisCluster.class);
        try (DenyingProxy proxy = new DenyingProxy(client(), "/leases")) {
            Result result = new Program(proxy.kubeconfig(folder)).run("status");

            assertThat(result.err())
                    .startsWith("note: the status may be outdated")
                    .contains("permission denied");
            assertThat(result.out()).startsWith("default/shop  Sentinel  Ready");
            assertThat(result.exitCode()).isZero();
        }
    }

    private CompletableFuture<Result> start(String... arguments) {
        return CompletableFuture.supplyAsync(() -> kubectl.run(arguments), OWN_THREAD);
    }

    private static void renew(String name, Duration ago) {
        Lease lease = new LeaseBuilder()
                .withNewMetadata()
                .withNamespace("kube-system")
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .withHolderIdentity("operator-0")
                .withLeaseDurationSeconds(15)
                .withRenewTime(ZonedDateTime.now(ZoneOffset.UTC).minus(ago))
                .endSpec()
                .build();
        client().resource(lease).serverSideApply();
    }
}
