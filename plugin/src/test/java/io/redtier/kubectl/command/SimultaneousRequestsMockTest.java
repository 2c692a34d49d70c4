package io.redtier.kubectl.command;

import static io.redtier.testredis.Waits.eventually;
import static io.redtier.testredis.Waits.throughout;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.kubectl.command.Program.Result;
import io.redtier.kubectl.kube.ExitCode;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Several users share one annotation. The test plays the operator. */
class SimultaneousRequestsMockTest extends CommandFixture {
    private static final String POLICY = """
            apiVersion: redtier.io/v1alpha1
            kind: CachePolicy
            metadata: {name: catalog, namespace: default}
            spec:
              clusterRef: {name: shop}
              targetRefs: [{kind: Deployment, name: catalog}]
              keyPrefix: "catalog:"
              caches: {products: {ttl: 1h}, prices: {ttl: 1h}}
            """;

    private final Set<ProcessHandle> children = ConcurrentHashMap.newKeySet();

    @BeforeEach
    void createPolicy() {
        client().resource(read(POLICY, CachePolicy.class)).create();
    }

    @AfterEach
    void deletePolicy() {
        client().resource(read(POLICY, CachePolicy.class)).delete();
    }

    @Test
    void twoSimultaneousPurgesBothHappen() {
        CompletableFuture<Result> products = purge("products", "1m");
        CompletableFuture<Result> prices = purge("prices", "1m");

        String first = awaitRequestOtherThan("");
        throughout(Duration.ofSeconds(1), this::kubectlCalls, () -> assertThat(request())
                .isEqualTo(first));
        answer(first);
        answer(awaitRequestOtherThan(first));

        assertThat(products.join()).extracting(Result::exitCode, Result::out).containsExactly(0, "purged: products\n");
        assertThat(prices.join()).extracting(Result::exitCode, Result::out).containsExactly(0, "purged: prices\n");
        assertThat(request()).isEmpty();
    }

    @Test
    void withoutALeaderOnePurgeStaysRequestedAndTheOtherFails() {
        CompletableFuture<Result> started = purge("products", "1ms");
        Result prices = purge("prices", "1ms").join();
        Result products = started.join();

        boolean pricesStay = request().startsWith("prices/");
        assertThat((pricesStay ? prices : products).exitCode()).isEqualTo(ExitCode.TIMED_OUT);
        Result rejected = pricesStay ? products : prices;
        assertThat(rejected.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(rejected.err()).contains("nothing was requested", request(), "catalog -n default redtier.io/empty-");
    }

    @Test
    void aPurgeReportsThatItWasOverwritten() {
        CompletableFuture<Result> purge = purge("products", "20s");
        awaitRequestOtherThan("");

        client().resource(read(POLICY, CachePolicy.class))
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\": {\"annotations\": {\"redtier.io/empty\": \"prices/1\"}}}");

        assertThat(purge.join().exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(purge.join().err()).contains("was replaced or removed");
        assertThat(request()).isEqualTo("prices/1");
    }

    @Test
    void aRejectedPurgeDoesNotBlockLaterOnes() {
        CompletableFuture<Result> purge = purge("prices", "1m");
        awaitRequestOtherThan("");

        reportTrouble("UnknownCache");

        assertThat(purge.join().exitCode()).isEqualTo(ExitCode.NOT_WELL);
        assertThat(request()).isEmpty();
    }

    @Test
    void aPurgeThatTheOperatorRetriesStaysAndALaterOneSaysWhy() {
        CompletableFuture<Result> purge = purge("prices", "1m");
        String request = awaitRequestOtherThan("");

        reportTrouble("ClusterNotReady");

        assertThat(purge.join().exitCode()).isEqualTo(ExitCode.NOT_WELL);
        assertThat(purge("products", "1ms").join().err()).contains("nothing was requested", "the cause");
        assertThat(request()).isEqualTo(request);
    }

    @Test
    void aFailedAutomaticPurgeDoesNotFailARequestedOne() {
        CompletableFuture<Result> purge = purge("prices", "1m");
        String request = awaitRequestOtherThan("");

        reportTrouble("RecoveryPurgeFailed");
        throughout(Duration.ofSeconds(2), this::kubectlCalls, () -> assertThat(purge)
                .isNotDone());
        answer(request);

        assertThat(purge.join().exitCode()).isEqualTo(ExitCode.OK);
    }

    @Test
    void anAnsweredRequestFromAManifestCostsAWarningButNotTheTimeout() {
        String applied = "{\"metadata\": {\"annotations\": {\"redtier.io/empty\": \"prices/1\"}}}";
        answer("prices/1");
        client().resource(read(POLICY, CachePolicy.class)).edit(policy -> {
            policy.getMetadata().getAnnotations().put("redtier.io/empty", "prices/1");
            policy.getMetadata().getAnnotations().put("kubectl.kubernetes.io/last-applied-configuration", applied);
            return policy;
        });

        CompletableFuture<Result> purge = purge("products", "2s");
        String request = awaitRequestOtherThan("prices/1");
        Instant submitted = Instant.parse(request.substring("products/".length()));

        Result result = purge.join();
        assertThat(Duration.between(submitted, Instant.now())).isGreaterThan(Duration.ofSeconds(2));
        assertThat(result.err()).contains("remove it from the manifest");
    }

    private static void reportTrouble(String reason) {
        String status = """
                status:
                  conditions:
                  - {type: CachesNotEmptied, status: "True", reason: REASON, message: the cause,
                    lastTransitionTime: "2026-01-01T00:00:00Z"}
                """;
        report(POLICY + status.replace("REASON", reason), CachePolicy.class);
    }

    private CompletableFuture<Result> purge(String cache, String timeout) {
        return kubectl.start("purge", "catalog", cache, "--yes", "--timeout=" + timeout);
    }

    /** Counts the processes seen so far. The plugin starts one for each poll. */
    private int kubectlCalls() {
        ProcessHandle.current().children().forEach(children::add);
        return children.size();
    }

    private String request() {
        CachePolicy policy = client().resource(read(POLICY, CachePolicy.class)).get();
        return policy.getMetadata().getAnnotations().getOrDefault("redtier.io/empty", "");
    }

    private String awaitRequestOtherThan(String earlier) {
        return eventually().until(this::request, value -> !value.isEmpty() && !value.equals(earlier));
    }

    private static void answer(String request) {
        String status = "status: {emptied: {request: '%s', time: '%s', caches: [%s]}}"
                .formatted(request, Instant.now(), request.substring(0, request.indexOf('/')));
        report(POLICY + status, CachePolicy.class);
    }
}
