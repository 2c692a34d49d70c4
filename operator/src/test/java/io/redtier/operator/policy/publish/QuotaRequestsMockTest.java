package io.redtier.operator.policy.publish;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.crds.policy.SubjectUsageStatus;
import io.redtier.operator.policy.PolicyWorld;
import io.redtier.operator.policy.PolicyWorldExtension;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The annotation {@code redtier.io/quota}, with a library that counts in the same Redis. */
@ExtendWith(PolicyWorldExtension.class)
class QuotaRequestsMockTest {
    private static final String NAMESPACE = "quotas";

    private final PolicyWorld world;

    @TempDir
    Path binding;

    QuotaRequestsMockTest(PolicyWorld world) {
        this.world = world;
    }

    @Test
    void showsAndResetsTheUsageOfOneSubject() throws IOException {
        world.objects().shop(NAMESPACE);
        world.client()
                .resource(Serialization.unmarshal(
                        """
                metadata: {namespace: quotas, name: api}
                spec:
                  clusterRef: {name: redis}
                  targetRefs: [{kind: Deployment, name: catalog}]
                  limits:
                    monthly:
                      algorithm: CalendarWindow
                      calendar: {period: Month}
                      rate: {limit: 0}
                      key: [{from: Principal}]
                      plans: {rates: [{name: pro, limit: 100}]}
                      overrides: [{subjects: [SUBJECTS], limit: 7}]
                """.replace(
                                        "SUBJECTS",
                                        IntStream.range(0, 10_000)
                                                .mapToObj(i -> "customer-" + i)
                                                .collect(Collectors.joining(", "))),
                        RateLimitPolicy.class))
                .create();
        try (Redtier app = app(world.published(NAMESPACE))) {
            world.eventually("the app reaches Redis", () -> assertThat(
                            app.limiter().peek("monthly", "a/b", 1).degraded())
                    .isFalse());
            app.limiter().forPlan("pro").check("monthly", "a/b", 30);
            app.limiter().forPlan("pro").check("monthly", "bob", 5);

            SubjectUsageStatus shown = ask("show/1/monthly/pro/a/b");
            assertThat(List.of(shown.getUsed(), shown.getLimit())).containsExactly(30L, 100L);
            assertThat(shown.getResetTime()).endsWith("-01T00:00:00Z");
            assertThat(ask("show/2/monthly//a/b").getUsed()).isEqualTo(30);

            assertThat(app.limiter()
                            .check("monthly", "customer-9999", 2)
                            .limits()
                            .get(0)
                            .remaining())
                    .isEqualTo(5);

            assertThat(ask("reset/3/monthly//a/b").getError()).isNull();
            assertThat(ask("show/4/monthly//a/b").getUsed()).isZero();
            assertThat(ask("show/5/monthly//bob").getUsed()).isEqualTo(5);
            world.event(NAMESPACE, "api", "QuotaReset", "a/b in the limit monthly");
            assertThat(ask("reset/5/monthly//Bearer hunter2").getError()).isNull();
            world.event(NAMESPACE, "api", "QuotaReset", "Bearer ***f5 in the limit monthly");
            world.event(NAMESPACE, "api", "UnsafeEviction", "may lose the usage of a quota");

            assertThat(ask("reset/6/daily//bob").getError()).contains("daily is not in effect");
            assertThat(ask("bob").getError()).contains("malformed");
        }
    }

    private Redtier app(PolicyDocument document) throws IOException {
        Map.Entry<String, ClusterEntry> redis =
                document.clusters().entrySet().iterator().next();
        String path = redis.getValue().bindingPath();
        Files.writeString(binding.resolve(path + "password"), PolicyWorld.PASSWORD);
        ClusterEntry direct = new ClusterEntry(
                ClusterEntry.Mode.Standalone, List.of(world.redis().host() + ":6379"), null, false, path);
        return Redtier.builder()
                .document(PolicyDocument.of(
                        new Workload(NAMESPACE, "Deployment", "app"),
                        Map.of(redis.getKey(), direct),
                        Map.of(),
                        Map.of(),
                        document.limits()))
                .bindingDirectory(binding)
                .commandTimeout(Duration.ofSeconds(10))
                .build();
    }

    private SubjectUsageStatus ask(String request) {
        Resource<RateLimitPolicy> policy = world.client()
                .resources(RateLimitPolicy.class)
                .inNamespace(NAMESPACE)
                .withName("api");
        world.edit(policy, object -> object.getMetadata().setAnnotations(Map.of("redtier.io/quota", request)));
        world.eventually(
                "the status answers " + request, () -> assertThat(policy.get().getStatus())
                        .extracting("subjectUsage.request")
                        .isEqualTo(request));
        return policy.get().getStatus().getSubjectUsage();
    }
}
