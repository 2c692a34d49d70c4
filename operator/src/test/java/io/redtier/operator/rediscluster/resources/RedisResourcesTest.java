package io.redtier.operator.rediscluster.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.admission.NamespaceLimits;
import io.redtier.operator.admission.Namespaces;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.rollout.DeferredSettings;
import io.redtier.operator.rediscluster.rollout.RolloutProgress;
import io.redtier.operator.rediscluster.rollout.TemplateRollback;
import io.redtier.operator.rediscluster.sizing.MemoryAdvice;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** The resources of the Redis container in namespaces with LimitRanges and ResourceQuotas. */
class RedisResourcesTest {

    private static final NamespaceLimits SMALL_DEFAULT = Namespaces.withRange("default: {memory: 256Mi}");

    private final RedisCluster cluster = Specs.standalone();

    RedisResourcesTest() {
        cluster.getSpec().getMemory().setMaxMemory(new Quantity("512Mi"));
    }

    private StatefulSet wanted() {
        return RedisStatefulSet.desired(cluster, "redis", 1, NodeConfig.initial(cluster));
    }

    private Map<String, String> fitted(NamespaceLimits limits) {
        return DefaultRequests.fitted(wanted(), Optional.empty(), cluster, limits);
    }

    private Optional<StatefulSet> worked(Map<String, String> settings) {
        StatefulSet set = apply(Optional.empty(), () -> settings);
        RolloutProgress complete =
                new RolloutProgress(Optional.empty(), Set.of(set.getMetadata().getName()));
        return Optional.of(TemplateRollback.decide(set, Optional.of(set), complete, "", false));
    }

    private StatefulSet apply(Optional<StatefulSet> actual, Supplier<Map<String, String>> settings) {
        return TemplateRollback.decide(
                DeferredSettings.add(wanted(), actual, List.of(Map.of()), settings, DefaultRequests::put),
                actual,
                RolloutProgress.none(),
                "",
                false);
    }

    @Test
    void addsNoLimitWithoutNeed() {
        assertThat(fitted(NamespaceLimits.NONE)).isEqualTo(Map.of("cpu", "100m", "memory", "640Mi"));
        assertThat(fitted(Namespaces.withRange("default: {memory: 4Gi}"))).isEqualTo(Map.of("cpu", "100m"));
    }

    @Test
    void addsTheLimitsThatAQuotaRequires() {
        assertThat(fitted(Namespaces.STRICT)).containsOnlyKeys("cpu", "memory", "limits.cpu", "limits.memory");
    }

    @Test
    void overridesADefaultLimitThatIsTooLowForMaxMemory() {
        StatefulSet set = DefaultRequests.put(wanted(), fitted(SMALL_DEFAULT));

        assertThat(set.getSpec()
                        .getTemplate()
                        .getSpec()
                        .getContainers()
                        .get(0)
                        .getResources()
                        .getLimits()
                        .get("memory")
                        .getNumericalAmount()
                        .longValue())
                .isEqualTo(MemoryAdvice.of(cluster).limitFor(512 << 20));
    }

    @Test
    void keepsADefaultLimitThatIsSafeButBelowTheRecommendation() {
        cluster.getSpec().setReplicas(2);

        assertThat(fitted(Namespaces.withRange("default: {memory: 1Gi}"))).doesNotContainKey("limits.memory");
        assertThat(fitted(Namespaces.withRange("default: {memory: 1000Mi}"))).containsEntry("limits.memory", "1280Mi");
    }

    @Test
    void keepsADefaultLimitThatHasWorkedUnlessItIsNotAboveMaxMemory() {
        NamespaceLimits tight = Namespaces.withRange("default: {memory: 550Mi}");
        NamespaceLimits equal = Namespaces.withRange("default: {memory: 512Mi}");

        assertThat(DefaultRequests.fitted(wanted(), worked(Map.of()), cluster, tight))
                .doesNotContainKey("limits.memory");
        assertThat(DefaultRequests.fitted(wanted(), worked(Map.of()), cluster, equal))
                .containsKey("limits.memory");
        assertThat(DefaultRequests.fitted(wanted(), worked(fitted(tight)), cluster, tight))
                .as("these pods have never run with the default")
                .containsKey("limits.memory");
    }

    @Test
    void anOperatorUpgradeKeepsTheTemplate() {
        StatefulSet before = apply(Optional.empty(), () -> DefaultRequests.of(cluster, SMALL_DEFAULT.ranges()));

        assertThat(apply(Optional.of(before), () -> fitted(SMALL_DEFAULT))).isEqualTo(before);
    }

    @Test
    void aLimitInTheSpecReplacesTheAddedLimit() {
        StatefulSet before = apply(Optional.empty(), () -> fitted(SMALL_DEFAULT));
        cluster.getSpec().setResources(Namespaces.resources("", "memory: 3Gi"));

        StatefulSet after = apply(Optional.of(before), () -> fitted(SMALL_DEFAULT));

        assertThat(after.getSpec()
                        .getTemplate()
                        .getSpec()
                        .getContainers()
                        .get(0)
                        .getResources())
                .isEqualTo(Namespaces.resources("cpu: 100m", "memory: 3Gi"));
    }
}
