package io.redtier.operator.rediscluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.redtier.crds.UseConsent;
import io.redtier.crds.rediscluster.SourcePhase;
import io.redtier.operator.externalredis.ForeignServers;
import io.redtier.testredis.Waits;
import java.time.Duration;
import org.awaitility.core.ThrowingRunnable;
import redis.clients.jedis.exceptions.JedisException;

/** The ExternalRedis {@code legacy}, which describes {@link ForeignServers} as the source of a RedisCluster. */
public record SourceUnderTest(ClusterUnderTest shop) {

    /** Applies an ExternalRedis for a single server. */
    public void standalone(String host, boolean allowed) {
        apply("mode: Standalone, endpoints: [{host: " + host + "}]", allowed);
    }

    /** Applies an ExternalRedis for the primary that a sentinel monitors. */
    public void sentinel(String host) {
        secret("sentinels", ForeignServers.SENTINEL_PASSWORD);
        apply(
                "mode: Sentinel, endpoints: [{host: " + host + "}],"
                        + " sentinel: {primaryName: mymaster, secretRef: {name: sentinels}}",
                true);
    }

    private void apply(String spec, boolean allowed) {
        secret("login", ForeignServers.PASSWORD);
        shop.client()
                .resource("apiVersion: redtier.io/v1alpha1\nkind: ExternalRedis\n" + metadata("legacy", allowed)
                        + "spec: {" + spec + ", auth: {secretRef: {name: login}}}")
                .serverSideApply();
    }

    private void secret(String name, String password) {
        shop.client()
                .resource("apiVersion: v1\nkind: Secret\n" + metadata(name, true) + "stringData: {password: " + password
                        + "}")
                .serverSideApply();
    }

    private String metadata(String name, boolean allowed) {
        return "metadata: {name: " + name + ", namespace: " + shop.namespace() + ", labels: {" + UseConsent.LABEL + ": "
                + (allowed ? UseConsent.ALLOWED : "denied") + "}}\n";
    }

    /** Returns the relay's Deployment; null if there is none. */
    public Deployment relay() {
        return shop.client()
                .apps()
                .deployments()
                .inNamespace(shop.namespace())
                .withName("shop-relay")
                .get();
    }

    public void awaitPhase(SourcePhase phase) {
        eventually("the phase is " + phase, () -> assertThat(shop.status().getSource())
                .isNotNull()
                .satisfies(source -> assertThat(source.getPhase())
                        .as("%s", shop.status().getConditions())
                        .isEqualTo(phase)));
    }

    /** Waits until an assertion holds. Errors of Redis count as not yet. */
    public static void eventually(String what, ThrowingRunnable assertion) {
        Waits.eventually(what)
                .pollInterval(Duration.ofMillis(200))
                .ignoreExceptionsInstanceOf(JedisException.class)
                .untilAsserted(assertion);
    }
}
