package io.redtier.operator.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class QuotaRoomTest {

    private static PodSpec pod(String limit) {
        return Serialization.unmarshal(
                "containers: [{name: redis, resources: {limits: {memory: " + limit + "}}}]", PodSpec.class);
    }

    private static ResourceQuota quota(String name, String used, String hard) {
        return Namespaces.quota(
                name, "status: {used: {limits.memory: " + used + "}, hard: {limits.memory: " + hard + "}}");
    }

    private static Optional<String> exceeded(String requested, String used, String hard) {
        return Optional.of("pods \"shop-0\" is forbidden: exceeded quota: team, requested: limits.memory=" + requested
                + ",pods=1, used: limits.memory=" + used + ",pods=3, limited: limits.memory=" + hard + ",pods=3");
    }

    @Test
    void countsWhatTheDeletedPodFrees() {
        NamespaceLimits limits = Namespaces.withQuotas(quota("team", "7Gi", "8Gi"));

        assertThat(QuotaRoom.rejection(limits, pod("3Gi"), List.of(pod("2Gi")), exceeded("3Gi", "7Gi", "8Gi")))
                .isEmpty();
        assertThat(QuotaRoom.rejection(limits, pod("4Gi"), List.of(pod("2Gi")), exceeded("4Gi", "7Gi", "8Gi")))
                .isEqualTo(exceeded("4Gi", "7Gi", "8Gi"));
    }

    @Test
    void rejectsARolloutThatCouldNotFinish() {
        NamespaceLimits limits = Namespaces.withQuotas(quota("team", "3Gi", "8Gi"));

        assertThat(QuotaRoom.rejection(limits, pod("3Gi"), Collections.nCopies(3, pod("1Gi")), Optional.empty()))
                .contains(
                        "exceeded quota: team, needed to replace 3 pods: limits.memory=9Gi, limited: limits.memory=8Gi");
    }

    @Test
    void rejectsAnIdenticalPodAfterTheQuotaWasLowered() {
        assertThat(QuotaRoom.rejection(
                        NamespaceLimits.NONE, pod("2Gi"), List.of(pod("2Gi")), exceeded("2Gi", "6Gi", "5Gi")))
                .isPresent();
    }

    @Test
    void prefersTheFiguresOfTheDryRunWhichIncludeInjectedContainers() {
        assertThat(QuotaRoom.rejection(
                        NamespaceLimits.NONE, pod("2Gi"), List.of(pod("2Gi")), exceeded("2560Mi", "8Gi", "8Gi")))
                .isPresent();
    }

    @Test
    void checksQuotasThatTheDryRunDoesNotMention() {
        NamespaceLimits limits = Namespaces.withQuotas(quota("team", "7Gi", "8Gi"), quota("tight", "7Gi", "7Gi"));

        assertThat(QuotaRoom.rejection(limits, pod("3Gi"), List.of(pod("2Gi")), exceeded("3Gi", "7Gi", "8Gi")))
                .hasValueSatisfying(why -> assertThat(why).startsWith("exceeded quota: tight,"));
    }

    @Test
    void aPodOfAnotherPriorityClassFreesNothing() {
        ResourceQuota high = Namespaces.quota("high", """
                spec: {scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In, values: [high]}]}}
                status: {used: {limits.memory: 1Gi}, hard: {limits.memory: 1Gi}}
                """);
        NamespaceLimits limits = Namespaces.withQuotas(high);
        PodSpec important = pod("1Gi").edit().withPriorityClassName("high").build();

        assertThat(QuotaRoom.rejection(limits, important, List.of(pod("1Gi")), Optional.empty()))
                .isPresent();
        assertThat(QuotaRoom.rejection(limits, important, List.of(important), Optional.empty()))
                .isEmpty();
        assertThat(QuotaRoom.rejection(limits, pod("2Gi"), List.of(pod("1Gi")), Optional.empty()))
                .isEmpty();
    }

    @Test
    void aTemplateWithoutAClassGetsTheDefaultPriorityClass() {
        NamespaceLimits limits = Namespaces.withQuotas(Namespaces.quota("others", """
                spec: {scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: NotIn, values: [usual]}]}}
                status: {used: {limits.memory: '0'}, hard: {limits.memory: '0'}}
                """));
        PodSpec template = pod("1Gi");
        PodSpec running = template.edit().withPriorityClassName("usual").build();
        PodSpec high = template.edit().withPriorityClassName("high").build();

        PodSpec next = QuotaRoom.withDefaultClass(template, template, running);

        assertThat(QuotaRoom.rejection(limits, next, List.of(running), Optional.empty()))
                .isEmpty();
        assertThat(QuotaRoom.withDefaultClass(high, template, running)).isEqualTo(high);
        assertThat(QuotaRoom.withDefaultClass(template, high, high)).isEqualTo(template);
    }

    @Test
    void usageIncludesSidecarsAndTheLargestInitContainer() {
        PodSpec pod = Serialization.unmarshal("""
                initContainers:
                  - {name: mesh, restartPolicy: Always, resources: {limits: {cpu: 100m}}}
                  - {name: setup, resources: {requests: {cpu: 10m}, limits: {cpu: '2'}}}
                containers: [{name: redis}]
                """, PodSpec.class);
        PodUsage usage = new PodUsage(pod, Namespaces.withRange("default: {cpu: '1'}, defaultRequest: {cpu: 200m}"));

        assertThat(usage.of("limits.cpu")).isEqualByComparingTo("2.1");
        assertThat(usage.of("requests.cpu")).isEqualByComparingTo("0.3");
    }
}
