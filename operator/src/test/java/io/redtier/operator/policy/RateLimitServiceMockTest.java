package io.redtier.operator.policy;

import static io.redtier.operator.policy.RouteObjects.ingressRef;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.redtier.compiler.routes.RateLimitService;
import io.redtier.compiler.rules.PublishedNames;
import io.redtier.crds.policy.GatewayStatus;
import io.redtier.crds.policy.RouteStatus;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.acl.UserSecret;
import io.redtier.operator.policy.watch.ServiceObjects;
import io.redtier.runtime.contract.DocumentSignature;
import io.redtier.runtime.contract.GatewayCalls;
import io.redtier.runtime.contract.InstanceReport.LimitCounts;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.RouteEntry;
import io.redtier.runtime.document.Workload;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Policies that target routes. No pod runs here, so the tests write the Deployment's status and the instance reports. */
@ExtendWith(PolicyWorldExtension.class)
class RateLimitServiceMockTest {

    private static final String PROXY = "10.0.0.0/24";

    private final PolicyWorld world;

    RateLimitServiceMockTest(PolicyWorld world) {
        this.world = world;
    }

    @AfterEach
    void theControllersDoOnlyWhatTheChartGrants() {
        world.deny(null);
        world.assertRightsSuffice();
    }

    private RouteObjects namespace(String name) {
        world.objects().shop(name);
        return new RouteObjects(world, name);
    }

    @Test
    void policiesShareOneServiceThatOutlivesThem() {
        RouteObjects shop = namespace("edge-shared");
        shop.ingress("a", "a.example");
        shop.ingress("b", "b.example");
        shop.policy("first", ingressRef("a") + ", {kind: Deployment, name: catalog}", PROXY);
        shop.policy("second", ingressRef("b"), PROXY);

        PolicyDocument document = shop.document(
                published -> assertThat(published.limits()).containsOnlyKeys("first/per-ip", "second/per-ip"));
        assertThat(document.gateway().policy("edge-shared/first").targetsWorkloads())
                .isTrue();
        assertThat(document.gateway().policy("edge-shared/second").targetsWorkloads())
                .isFalse();
        assertThat(world.published("edge-shared").limits().get("per-ip"))
                .as("the Deployment counts under the same keys")
                .isEqualTo(document.limits().get("first/per-ip"));
        assertThat(UserSecret.read(world.client()
                                .secrets()
                                .inNamespace("edge-shared")
                                .withName(UserSecret.name("redis", document.workload()))
                                .get())
                        .orElseThrow()
                        .name())
                .isEqualTo("redtier-app.edge-shared.ratelimitservice.gateway");
        world.eventually(
                "both gateways may call", () -> assertThat(callers(shop)).containsOnly("first", "second"));

        shop.condition("second", "Accepted", "Accepted");
        shop.object(Service.class).delete();
        world.eventually(
                "a deleted object comes back",
                () -> assertThat(shop.object(Service.class).get()).isNotNull());

        shop.policy("first").delete();
        shop.document(published -> assertThat(published.limits()).containsOnlyKeys("second/per-ip"));
        world.event("edge-shared", "first", "WorkloadPolicyRemoved", "RateLimitService");
        assertThat(callers(shop))
                .as("the gateway of a deleted policy still gets answers")
                .containsOnly("first", "second");
        world.edit(
                shop.object(NetworkPolicy.class),
                policy -> policy.getMetadata().getAnnotations().remove("redtier.io/gateways"));
        world.eventually("one gateway may call", () -> assertThat(callers(shop)).containsOnly("second"));
        assertThat(world.writes("edge-shared/services"))
                .as("an unchanged object is not written")
                .hasSizeLessThan(6);

        world.restartOperator(() -> shop.policy("second").delete());
        shop.document(published -> assertThat(published.limits()).isEmpty());
        assertThat(ServiceObjects.KINDS).allMatch(kind -> shop.object(kind).get() != null);
        assertThat(shop.object(Service.class).get().getMetadata().getOwnerReferences())
                .as("Istio denies all requests if the garbage collector deletes the Service")
                .isEmpty();
    }

    @Test
    void theServiceAllowsAllRequestsAfterTheLastPolicyUntilItIsDeleted() {
        RouteObjects shop = namespace("edge-idle");
        Workload workload = RateLimitService.workload("edge-idle");
        Resource<ConfigMap> document =
                world.client().configMaps().inNamespace("edge-idle").withName(PublishedNames.configMap(workload));
        Resource<Secret> binding =
                world.client().secrets().inNamespace("edge-idle").withName(PublishedNames.bindingSecret(workload));
        shop.ingress("a", "a.example");
        shop.policy("edge", ingressRef("a"), PROXY);
        shop.condition("edge", "Accepted", "Accepted");

        shop.policy("edge").delete();

        shop.document(published -> assertThat(published.limits()).isEmpty());
        assertThat(shop.object(Deployment.class).get()).isNotNull();
        world.eventually("new pods can start, without limits or credentials", () -> {
            assertThat(document.get().getData().get("policies.json")).doesNotContain("per-ip", "edge-idle/redis");
            assertThat(binding.get().getData()).containsOnlyKeys(DocumentSignature.KEY_ENTRY);
        });
        world.restartOperator();
        assertThat(callers(shop)).containsOnly("edge");

        shop.object(Service.class).delete();

        world.eventually("all objects are deleted", () -> {
            assertThat(ServiceObjects.KINDS).allMatch(kind -> shop.object(kind).get() == null);
            assertThat(document.get()).isNull();
            assertThat(binding.get()).isNull();
        });
    }

    @Test
    void anInvalidPolicyDoesNotKeepTheFormerGatewayOfAnotherPolicyAllowed() {
        RouteObjects shop = namespace("edge-narrowed");
        shop.ingress("a", "a.example");
        shop.ingress("b", "b.example");
        shop.policy("first", ingressRef("a"), PROXY);
        shop.policy("second", ingressRef("b"), PROXY);
        shop.document(published -> assertThat(published.limits()).hasSize(2));
        shop.policy("first", ingressRef("a"), "10.0.0.0/40");
        shop.condition("first", "Accepted", "Invalid");

        world.edit(
                shop.policy("second"),
                policy -> policy.getSpec().getGateway().getPods().get(0).setNamespace("third"));

        world.eventually(
                "the new gateway may call", () -> assertThat(callers(shop)).contains("third"));
        assertThat(callers(shop)).containsOnly("first", "third");
    }

    private static List<String> callers(RouteObjects objects) {
        NetworkPolicy policy = objects.object(NetworkPolicy.class).get();
        assertThat(policy).isNotNull();
        return policy.getSpec().getIngress().get(0).getFrom().stream()
                .map(peer -> peer.getNamespaceSelector().getMatchLabels().get("kubernetes.io/metadata.name"))
                .toList();
    }

    @Test
    void theStatusFollowsThePodsAndTheGatewaysCalls() {
        RouteObjects shop = namespace("edge-status");
        shop.ingress("a", "a.example");
        shop.policy("edge", ingressRef("a"), PROXY);
        assertThat(shop.condition("edge", "Enforced", "ServiceNotReady")).contains("no ready pod");
        assertThat(shop.condition("edge", "GatewayConnected", "NoCallsYet")).contains("kubectl redtier gateway edge");
        GatewayStatus gateway = shop.status("edge").getGateway();
        assertThat(gateway.getClusterDomain()).isEqualTo("example.internal");
        assertThat(gateway.getHost()).isEqualTo("redtier-ratelimit.edge-status.svc");
        assertThat(gateway.getRoutes())
                .extracting(RouteStatus::getName, RouteStatus::getHosts, RouteStatus::getPaths)
                .containsExactly(tuple("a", List.of("a.example"), List.of("/api")));

        shop.deploymentStatus("""
                {"conditions": [{"type": "ReplicaFailure", "status": "True", "message": "exceeded quota: team"}]}""");
        assertThat(shop.condition("edge", "ServiceReady", "PodRejected")).contains("exceeded quota: team");
        world.event("edge-status", "edge", "PodRejected", "exceeded quota: team");

        shop.deploymentStatus("{\"replicas\": 1, \"readyReplicas\": 1, \"conditions\": null}");
        shop.ingress("a", "new.example");
        PolicyDocument document =
                shop.document(published -> assertThat(published.gateway().routes())
                        .flatExtracting(RouteEntry::hosts)
                        .containsExactly("new.example"));
        shop.report(
                document,
                Map.of("edge/per-ip", new LimitCounts(10, 3, 0, Map.of("203.0.113.7", 3L))),
                new GatewayCalls(13, 0, Set.of("edge-status/edge"), null, 4L));
        shop.condition("edge", "Enforced", "Enforced");
        assertThat(shop.condition("edge", "GatewayConnected", "Called")).contains("hosts that no targeted route has");
        assertThat(shop.status("edge").getGateway().getUnknownHostChecks()).isEqualTo(4);
        assertThat(shop.status("edge").getLimits()).singleElement().satisfies(limit -> {
            assertThat(limit.getName()).isEqualTo("per-ip");
            assertThat(limit.getTopKeys()).extracting("key").containsExactly("203.0.113.7");
        });

        shop.report(document, Map.of(), new GatewayCalls(1, 0, Set.of(), "X-Forwarded-Uri is missing", null));
        world.eventually("a restarted pod does not reset the condition", () -> assertThat(
                        shop.condition("edge", "GatewayConnected", "Called"))
                .contains("X-Forwarded-Uri is missing"));
    }

    @Test
    void aMissingRouteOrAnInvalidChangeLeavesTheRestInEffect() {
        RouteObjects shop = namespace("edge-partial");
        shop.ingress("a", "a.example");
        shop.policy("edge", ingressRef("b"), PROXY);
        assertThat(shop.condition("edge", "Accepted", "TargetNotFound"))
                .contains("Ingress b does not exist in namespace edge-partial", "another namespace");
        assertThat(shop.object(Deployment.class).get()).isNull();

        shop.policy("edge", ingressRef("a") + ", " + ingressRef("b"), PROXY);
        shop.document(published -> assertThat(names(published)).containsExactly("Ingress/a"));
        world.eventually("the status says so", () -> assertThat(shop.condition("edge", "Enforced", "NotAccepted"))
                .contains("only for the routes in status.gateway.routes"));

        shop.ingress("b", "b.example");
        shop.condition("edge", "Accepted", "Accepted");
        PolicyDocument valid =
                shop.document(published -> assertThat(names(published)).containsExactly("Ingress/a", "Ingress/b"));

        shop.policy("edge", ingressRef("a") + ", " + ingressRef("b"), "10.0.0.0/40");
        assertThat(shop.condition("edge", "Accepted", "Invalid")).contains("spec.gateway.trustedProxies");
        shop.document(published -> assertThat(published).isEqualTo(valid));
        assertThat(callers(shop)).containsExactly("edge");
    }

    @Test
    void followsTheCrdAndKeepsRoutesThatItMayNoLongerRead() {
        RouteObjects shop = namespace("edge-crds");
        shop.policy("edge", "{group: gateway.networking.k8s.io, kind: HTTPRoute, name: a}", PROXY);
        assertThat(shop.condition("edge", "Accepted", "TargetNotFound")).contains("is not installed");

        shop.httpRouteCrd().create();
        awaitMessage(shop, "HTTPRoute a does not exist");
        shop.httpRoute("a", "a.example");
        shop.condition("edge", "Accepted", "Accepted");
        aSectionIsReportedForEachGateway(shop);
        ancestorsBeyondTheLimitAreReported(shop);

        world.deny("/httproutes");
        awaitMessage(shop, "may not list httproutes.gateway.networking.k8s.io");
        shop.document(published -> assertThat(names(published)).containsExactly("HTTPRoute/a"));
        world.deny(null);
        shop.condition("edge", "Accepted", "Accepted");

        shop.httpRouteCrd().delete();
        awaitMessage(shop, "is not installed");
        shop.document(published -> assertThat(names(published)).isEmpty());
        assertThat(shop.condition("edge", "Enforced", "NotAccepted")).contains("not in effect for any route");
        assertThat(shop.object(Deployment.class).get())
                .as("a gateway that still calls the service gets an answer")
                .isNotNull();
        shop.policy("edge").delete();
    }

    private void aSectionIsReportedForEachGateway(RouteObjects shop) {
        String route = """
                apiVersion: gateway.networking.k8s.io/v1
                kind: HTTPRoute
                metadata: {namespace: %s, name: b}
                spec:
                  parentRefs: [{name: inner, namespace: infra, sectionName: https}]
                  hostnames: [b.example]
                  rules: [{name: %s, matches: [{path: {value: /orders}}]}, {matches: [{path: {value: /}}]}]
                """;
        shop.apply(route.formatted(shop.namespace(), "other"));
        shop.policy("section", """
                {group: gateway.networking.k8s.io, kind: HTTPRoute, name: a}, \
                {group: gateway.networking.k8s.io, kind: HTTPRoute, name: b, sectionName: orders}""", PROXY);
        awaitAncestors(shop, shop.namespace() + "/edge/null Accepted", "infra/inner/https TargetNotFound");

        shop.apply(route.formatted(shop.namespace(), "orders"));
        awaitAncestors(shop, shop.namespace() + "/edge/null Accepted", "infra/inner/https Accepted");
        assertThat(shop.status("section").getGateway().getRoutes())
                .extracting(RouteStatus::getSectionName, RouteStatus::getPaths)
                .contains(tuple("orders", List.of("/orders")));
        shop.policy("section").delete();
        shop.document(published -> assertThat(names(published)).containsExactly("HTTPRoute/a"));
    }

    private void ancestorsBeyondTheLimitAreReported(RouteObjects shop) {
        applyRouteWithGateways(shop, 1, 16);
        shop.policy("section", "{group: gateway.networking.k8s.io, kind: HTTPRoute, name: c}", PROXY);
        awaitGateways(shop, 1, 16);
        assertThat(shop.status("section").getConditions())
                .noneMatch(c -> c.getType().equals("AncestorsOmitted"));

        applyRouteWithGateways(shop, 0, 16);
        assertThat(shop.condition("section", "AncestorsOmitted", "TooManyAncestors"))
                .contains("1 of 17", "Gateway infra/g0");
        world.event(shop.namespace(), "section", "AncestorsOmitted", "Gateway infra/g0");
        awaitGateways(shop, 1, 16);

        applyRouteWithGateways(shop, 0, 15);
        awaitGateways(shop, 0, 15);
        assertThat(shop.status("section").getConditions())
                .noneMatch(c -> c.getType().equals("AncestorsOmitted"));
        shop.policy("section").delete();
        shop.document(published -> assertThat(names(published)).containsExactly("HTTPRoute/a"));
    }

    private static void applyRouteWithGateways(RouteObjects shop, int first, int last) {
        String parents = IntStream.rangeClosed(first, last)
                .mapToObj(i -> "{namespace: infra, name: g" + i + "}")
                .collect(Collectors.joining(", "));
        shop.apply("""
                apiVersion: gateway.networking.k8s.io/v1
                kind: HTTPRoute
                metadata: {namespace: %s, name: c}
                spec: {parentRefs: [%s], hostnames: [c.example]}
                """.formatted(shop.namespace(), parents));
    }

    private void awaitGateways(RouteObjects shop, int first, int last) {
        awaitAncestors(
                shop,
                IntStream.rangeClosed(first, last)
                        .mapToObj(i -> "infra/g" + i + "/null Accepted")
                        .toArray(String[]::new));
    }

    private void awaitAncestors(RouteObjects shop, String... expected) {
        world.eventually("the ancestors", () -> {
            assertThat(shop.status("section")).isNotNull();
            assertThat(shop.status("section").getAncestors())
                    .extracting(entry -> entry.getAncestorRef().getNamespace() + "/"
                            + entry.getAncestorRef().getName() + "/"
                            + entry.getAncestorRef().getSectionName() + " "
                            + entry.getConditions().get(0).getReason())
                    .containsExactly(expected);
        });
    }

    @Test
    void theServiceStaysWithoutLimitsWhenItsRedisNoLongerAllowsTheNamespace() {
        world.objects().namespace("edge-host", "");
        world.objects().redisCluster("edge-host", "redis", "noeviction", "from: All");
        RouteObjects shop = namespace("edge-guest");
        shop.ingress("a", "a.example");
        shop.policy("edge", ingressRef("a"), PROXY);
        world.edit(
                shop.policy("edge"), policy -> policy.getSpec().getClusterRef().setNamespace("edge-host"));
        shop.document(published -> assertThat(published.clusters()).containsOnlyKeys("edge-host/redis"));

        world.edit(
                world.client()
                        .resources(RedisCluster.class)
                        .inNamespace("edge-host")
                        .withName("redis"),
                cluster -> cluster.getSpec().setAccess(null));
        shop.condition("edge", "Accepted", "NotAllowed");
        assertThat(world.client()
                        .configMaps()
                        .inNamespace("edge-guest")
                        .withName("ratelimitservice-gateway-redtier")
                        .get()
                        .getData()
                        .get("policies.json"))
                .doesNotContain("per-ip", "edge-host");

        world.restartOperator(() -> shop.object(Service.class).delete());
        world.eventually(
                "a restarted operator keeps the service",
                () -> assertThat(shop.object(Service.class).get()).isNotNull());
        assertThat(shop.object(Deployment.class).get()).isNotNull();
        assertThat(callers(shop)).containsExactly("edge");

        shop.policy("edge").delete();
        world.event("edge-guest", "edge", "WorkloadPolicyRemoved", "kubectl delete service");
        assertThat(shop.object(Deployment.class).get()).isNotNull();
    }

    @Test
    void aServiceWithOnlyRejectedPoliciesStillGetsItsDocumentThroughRedis() {
        RouteObjects shop = namespace("edge-renamed");
        shop.ingress("a", "a.example");
        shop.policy("old", ingressRef("a"), PROXY);
        shop.policy("new", ingressRef("misspelled"), PROXY);
        shop.condition("old", "Accepted", "Accepted");
        shop.condition("new", "Accepted", "TargetNotFound");

        shop.policy("old").delete();
        PolicyDocument empty =
                shop.document(published -> assertThat(published.limits()).isEmpty());
        assertThat(empty.clusters()).containsOnlyKeys("edge-renamed/redis");

        shop.policy("new", ingressRef("a"), PROXY);
        shop.document(published -> assertThat(published.limits()).containsOnlyKeys("new/per-ip"));
    }

    @Test
    void warnsOfLimitsThatNeedTheResponseUnlessAWorkloadAppliesThem() {
        RouteObjects shop = namespace("edge-response");
        shop.ingress("a", "a.example");
        String policy = """
                apiVersion: redtier.io/v1alpha1
                kind: RateLimitPolicy
                metadata: {namespace: edge-response, name: edge}
                spec:
                  clusterRef: {name: redis}
                  targetRefs: [%s]
                  gateway: {pods: [{namespace: traefik}]}
                  limits:
                    slots: {algorithm: Concurrency, rate: {limit: 10}, key: [{from: ClientIp}]}
                """;
        shop.apply(policy.formatted(ingressRef("a")));
        assertThat(shop.condition("edge", "Accepted", "Accepted")).contains("spec.limits.slots has no effect");

        shop.apply(policy.formatted(ingressRef("a") + ", {kind: Deployment, name: catalog}"));
        world.eventually("the warning is gone", () -> assertThat(shop.condition("edge", "Accepted", "Accepted"))
                .doesNotContain("has no effect"));
    }

    @Test
    void doesNotTakeOverAnObjectOfTheSameName() {
        RouteObjects shop = namespace("edge-taken");
        world.objects().deployment("edge-taken", "redtier-ratelimit");
        shop.ingress("a", "a.example");
        shop.policy("edge", ingressRef("a"), PROXY);
        assertThat(shop.condition("edge", "ServiceReady", "ObjectRejected"))
                .contains("Deployment redtier-ratelimit is not managed by Redtier");

        shop.policy("edge").delete();
        world.eventually(
                "the operator's objects are gone",
                () -> assertThat(shop.object(NetworkPolicy.class).get()).isNull());
        assertThat(shop.object(Deployment.class).get()).isNotNull();
    }

    private void awaitMessage(RouteObjects shop, String part) {
        world.eventually(part, () -> assertThat(shop.condition("edge", "Accepted", "TargetNotFound"))
                .contains(part));
    }

    private static List<String> names(PolicyDocument document) {
        return document.gateway().routes().stream().map(RouteEntry::name).toList();
    }
}
