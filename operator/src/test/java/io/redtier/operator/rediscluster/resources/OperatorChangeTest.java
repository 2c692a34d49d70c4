package io.redtier.operator.rediscluster.resources;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterSpec;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.rediscluster.ReconciliationContext;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.config.AcceptedConfig;
import io.redtier.operator.rediscluster.inputs.DesiredState;
import io.redtier.operator.rediscluster.inputs.WorkflowInput;
import io.redtier.operator.rediscluster.rollout.DeferredSettings;
import io.redtier.operator.rediscluster.rollout.OperatorChange;
import io.redtier.operator.rediscluster.rollout.RolloutProgress;
import io.redtier.operator.rediscluster.rollout.TemplateInputs;
import io.redtier.operator.rediscluster.rollout.TemplateRollback;
import io.redtier.operator.rediscluster.tls.TlsPolicy;
import io.redtier.operator.status.Conditions;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which templates a RedisCluster gets while it has no place for a rolling update that the operator causes. */
class OperatorChangeTest {

    private RedisCluster cluster = Specs.sentinel();
    private StatefulSet set = storedByVersion110(wanted("redis"));

    @Test
    void theOperatorsChangeWaitsUntilItIsReverted() {
        apply(wanted("redis"));
        assertThat(waits(wanted("mirror/redis"))).isTrue();
        assertThat(set.getSpec().getTemplate().getSpec().getContainers().get(0).getImage())
                .isEqualTo("redis:7.0");

        assertThat(waits(wanted("redis"))).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            version: "7.2"                                     | false
            image: other:1                                     | false
            resources: {limits: {memory: 1Gi}}                 | false
            podTemplate: {metadata: {annotations: {a: b}}}     | false
            persistence: {mode: Snapshot, size: 1Gi, reclaimPolicy: Retain} | false
            config: {databases: "4"}                           | false
            serviceMesh: Istio                                 | false
            auth: {enabled: false}                             | false
            tls: {}                                            | false
            tls: {enabled: false}                              | true
            replicas: 4                                        | true
            config: {slowlog-max-len: "4"}                     | true
            memory: {maxMemory: 1Gi, policy: noeviction}       | true
            """)
    void onlyAnEditOfThePodsEndsTheWait(String edit, boolean waits) {
        apply(wanted("redis"));
        apply(wanted("mirror/redis"));
        ObjectNode edited = Serialization.unmarshal(Serialization.asJson(cluster), ObjectNode.class);
        edited.withObjectProperty("spec").setAll(Serialization.unmarshal(edit, ObjectNode.class));
        cluster = Serialization.unmarshal(edited.toString(), RedisCluster.class);

        assertThat(waits(wanted("mirror/redis"))).isEqualTo(waits);
    }

    @Test
    void revertingAnEditDuringItsRollingUpdateDoesNotWait() {
        apply(wanted("redis"));
        apply(wanted("mirror/redis"));
        cluster.getSpec().setImage("other:1");
        apply(wanted("mirror/redis"));
        cluster.getSpec().setImage(null);

        apply(wanted("mirror/redis"));

        assertThat(OperatorChange.isOutstanding(set)).isFalse();
        assertThat(waits(wanted("mirror/redis"))).isFalse();
    }

    @Test
    void aCertificateDoesNotWait() {
        StatefulSet sentinels = SentinelStatefulSet.desired(cluster, "redis", Optional.of("1"));
        set = storedByVersion110(sentinels);
        apply(sentinels);

        assertThat(waits(SentinelStatefulSet.desired(cluster, "mirror/redis", Optional.of("1"))))
                .isTrue();
        assertThat(waits(SentinelStatefulSet.desired(cluster, "mirror/redis", Optional.of("2"))))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({"1, true", "2, false"})
    void aStatefulSetOfVersion110WaitsUnlessTheSpecWasEdited(long generation, boolean waits) {
        reportApplied();
        cluster.getMetadata().setGeneration(generation);
        assertThat(waits(wanted("mirror/redis"))).isEqualTo(waits);

        reportApplied();
        assertThat(waits(wanted("mirror/redis"))).isEqualTo(waits);
    }

    @Test
    void aRollbackAfterSeveralAttemptsFindsTheSettingsOfThePods() {
        set = storedByVersion110(withPullSecret("redis", "first"));
        apply(withPullSecret("redis", "first"));
        apply(withPullSecret("one/redis", "second"));
        apply(withPullSecret("two/redis", "third"));

        assertThat(waits(withPullSecret("redis", "third"))).isFalse();
    }

    @Test
    void theStoredHashesStayTheSame() {
        assertThat(List.of(
                        TemplateInputs.ofRedis(cluster, NodeConfig.initial(cluster)),
                        TemplateInputs.ofSentinels(cluster, TlsPolicy.read(new TreeMap<>()), Optional.empty())))
                .containsExactly("9dec52c87e17d59b", "44ba6a5dfb1edd20");
    }

    @Test
    void everyFieldOfTheSpecIsClassified() {
        String inputs =
                "mode server version image modules sentinel resources persistence config auth tls scheduling podTemplate serviceMesh";
        String others =
                "shards replicas cluster memory autoscaling backup restoreFrom source maintenanceWindow access paused autoRecovery"
                        + " podDisruptionBudget networkPolicy externalAccess services replicaReads exporter monitoring commonMetadata";

        assertThat(Stream.of(RedisClusterSpec.class.getDeclaredFields())
                        .filter(field -> !Modifier.isStatic(field.getModifiers()))
                        .map(Field::getName))
                .as("add a field that changes a pod template to TemplateInputs; then list it here")
                .containsExactlyInAnyOrder((inputs + " " + others).split(" "));
    }

    private void reportApplied() {
        cluster.setStatus(new RedisClusterStatus());
        cluster.getStatus()
                .setConditions(Conditions.merge(
                        null,
                        List.of(ConfigurationApplied.APPLIED.with("")),
                        cluster.getMetadata().getGeneration(),
                        Instant.EPOCH));
    }

    private boolean waits(StatefulSet wanted) {
        apply(wanted);
        assertThat(OperatorChange.isOutstanding(set))
                .isEqualTo(TemplateRollback.waiting(set).isPresent());
        return OperatorChange.isOutstanding(set);
    }

    private void apply(StatefulSet wanted) {
        Context<RedisCluster> objects = ReconciliationContext.with(cluster, set);
        // Without pods, the admission check takes the client and does not use it.
        @SuppressWarnings("unchecked")
        Context<RedisCluster> context = (Context<RedisCluster>) Proxy.newProxyInstance(
                Context.class.getClassLoader(),
                new Class<?>[] {Context.class},
                (proxy, method, arguments) ->
                        method.getName().equals("getClient") ? null : method.invoke(objects, arguments));
        AcceptedConfig config = NodeConfig.initial(cluster);
        DesiredState state = new DesiredState(
                3,
                RolloutProgress.none(),
                config,
                true,
                true,
                Set.of(set.getMetadata().getName()));
        set = PodTemplates.choose(
                wanted,
                TemplateInputs.ofRedis(cluster, config),
                new WorkflowInput(cluster, state, ReconciliationContext.access(cluster, context)),
                context);
    }

    private StatefulSet withPullSecret(String repository, String secret) {
        return DeferredSettings.add(
                wanted(repository),
                Optional.of(set),
                List.of(),
                () -> Map.of("pull-secrets", secret),
                ImageSource::put);
    }

    private StatefulSet wanted(String repository) {
        return RedisStatefulSet.desired(cluster, repository, 3, NodeConfig.initial(cluster));
    }

    /** Returns a working StatefulSet without the record of its inputs. */
    private static StatefulSet storedByVersion110(StatefulSet wanted) {
        StatefulSet created = TemplateRollback.decide(wanted, Optional.empty(), RolloutProgress.none(), "", false);
        RolloutProgress complete = new RolloutProgress(
                Optional.empty(), Set.of(wanted.getMetadata().getName()));
        return TemplateRollback.decide(wanted, Optional.of(created), complete, "", false);
    }
}
