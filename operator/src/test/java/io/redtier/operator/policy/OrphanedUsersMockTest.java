package io.redtier.operator.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.operator.acl.AclUser;
import io.redtier.operator.acl.UserSecret;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.Workload;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import redis.clients.jedis.Jedis;

/** How long a workload's user outlives what it was needed for. */
@ExtendWith(PolicyWorldExtension.class)
class OrphanedUsersMockTest {

    private static final String PRODUCTS = "caches: {products: {ttl: 1h}}";

    private final PolicyWorld world;
    private final PolicyObjects objects;

    OrphanedUsersMockTest(PolicyWorld world) {
        this.world = world;
        this.objects = world.objects();
    }

    @AfterEach
    void theControllersDoOnlyWhatTheChartGrants() {
        world.assertRightsSuffice();
    }

    @Test
    void itStaysUntilNoInstanceRunsADocumentThatNeedsItAlsoThroughARestart() {
        objects.shop("users-leave");
        objects.cachePolicy("users-leave", "catalog", "{name: redis}", "leave:", PRODUCTS);
        PolicyDocument document = world.published("users-leave");
        report("users-leave", document.generation());
        delete("users-leave");
        world.eventually("nothing is published any more", () -> assertThat(world.configMap("users-leave"))
                .isNull());

        world.restartOperator();

        assertThat(UserSecret.leave(secrets("users-leave").ofUser()))
                .as("noted where a restart finds it")
                .isPresent();
        report("users-leave", document.generation() + 1);
        world.eventually("the user and what it logs in with are gone", () -> {
            assertThat(secrets("users-leave").ofUser()).isNull();
            assertThat(secrets("users-leave").ofBinding()).isNull();
        });
    }

    @Test
    void anInstanceThatHasYetToHearOfAnotherRedisKeepsTheUserAndThePasswordOfTheFirst() {
        objects.shop("users-move");
        objects.redisCluster("users-move", "second", "noeviction", "");
        objects.cachePolicy("users-move", "catalog", "{name: redis}", "move:", PRODUCTS);
        PolicyDocument document = world.published("users-move");
        String password = secrets("users-move").binding("users-move.redis.password");
        report("users-move", document.generation());

        Resource<Pod> pod = world.client().resource(Serialization.unmarshal("""
                metadata: {namespace: users-move, name: catalog-0, labels: {app: x}}
                spec: {containers: [{name: app, image: none}]}
                """, Pod.class));
        pod.create();
        objects.cachePolicy("users-move", "catalog", "{name: second}", "move:", PRODUCTS);
        world.eventually(
                "the second is in the document",
                () -> assertThat(world.document("users-move").clusters()).containsOnlyKeys("users-move/second"));
        world.eventually("the first is left", () -> assertThat(
                        UserSecret.leave(secrets("users-move").ofUser()))
                .isPresent());
        assertThat(secrets("users-move").binding("users-move.redis.password")).isEqualTo(password);
        assertThat(pod.get().getMetadata().getAnnotations())
                .as("the kubelet mounts the new credentials immediately")
                .containsKey("redtier.io/policies-refreshed-at");

        report("users-move", world.document("users-move").generation());
        world.eventually("the user and the password are gone", () -> {
            assertThat(secrets("users-move").ofUser()).isNull();
            assertThat(secrets("users-move").ofBinding().getData())
                    .doesNotContainKey("users-move.redis.password")
                    .containsKey("users-move.second.password");
        });
    }

    @Test
    void anInstanceThatHasSomethingToEndThereKeepsTheUserOfARedisThatItsPolicyHasLeft() {
        leaveWithSomethingUnfinished("users-busy");

        world.eventually("people are told", () -> assertThat(events("users-busy"))
                .anyMatch(event -> event.getReason().equals("FormerRedisInUse")
                        && event.getMessage().contains("RedisCluster users-busy/redis")));
        assertThat(UserSecret.leave(secrets("users-busy").ofUser())).isPresent();

        report("users-busy", world.document("users-busy").generation());
        world.eventually(
                "the user is gone",
                () -> assertThat(secrets("users-busy").ofUser()).isNull());
    }

    @Test
    void aPolicyThatIsDeletedAfterItMovedKeepsItsFormerUserNoLongerThanOthersThatAreDeleted() {
        leaveWithSomethingUnfinished("users-gone");
        assertThat(UserSecret.leave(secrets("users-gone").ofUser())
                        .orElseThrow()
                        .moved())
                .containsExactly("users-gone/catalog");

        delete("users-gone");

        world.eventually("it counts as deleted", () -> assertThat(
                        UserSecret.leave(secrets("users-gone").ofUser())
                                .orElseThrow()
                                .moved())
                .isEmpty());
    }

    /** A policy moves from RedisCluster redis to second, and an instance still has jobs in the former. */
    private void leaveWithSomethingUnfinished(String namespace) {
        objects.shop(namespace);
        objects.redisCluster(namespace, "second", "noeviction", "");
        objects.cachePolicy(namespace, "catalog", "{name: redis}", namespace + ":", PRODUCTS);
        report(namespace, world.published(namespace).generation(), namespace + ":");
        objects.cachePolicy(namespace, "catalog", "{name: second}", namespace + ":", PRODUCTS);
        world.eventually(
                "the first is left",
                () -> assertThat(UserSecret.leave(secrets(namespace).ofUser())).isPresent());
        report(namespace, world.document(namespace).generation(), namespace + ":");
    }

    private List<Event> events(String namespace) {
        return world.client().v1().events().inNamespace(namespace).list().getItems();
    }

    @Test
    void aPolicyThatComesBackKeepsItsUserAndPassword() {
        objects.shop("users-back");
        objects.cachePolicy("users-back", "catalog", "{name: redis}", "back:", PRODUCTS);
        report("users-back", world.published("users-back").generation());
        String password = secrets("users-back").binding("password");
        delete("users-back");
        world.eventually("it is about to go", () -> assertThat(
                        UserSecret.leave(secrets("users-back").ofUser()))
                .isPresent());
        world.eventually("its policy is gone", () -> assertThat(world.configMap("users-back"))
                .isNull());
        assertThat(secrets("users-back").ofBinding().getMetadata().getOwnerReferences())
                .as("Kubernetes deletes what its owner leaves behind")
                .extracting(OwnerReference::getKind)
                .containsExactly("ClusterRole");

        objects.cachePolicy("users-back", "catalog", "{name: redis}", "back:", PRODUCTS);

        world.eventually("it stays", () -> assertThat(
                        UserSecret.leave(secrets("users-back").ofUser()))
                .isEmpty());
        world.published("users-back");
        assertThat(secrets("users-back").binding("password")).isEqualTo(password);
        assertThat(secrets("users-back").user().passwordHash()).isEqualTo(AclUser.hash(password));
    }

    @Test
    void oneThatCantBeDealtWithKeepsNoOtherOne() {
        objects.shop("users-odd");
        objects.cachePolicy("users-odd", "catalog", "{name: redis}", "odd:", PRODUCTS);
        report("users-odd", world.published("users-odd").generation());
        delete("users-odd");
        world.eventually("it is about to go", () -> assertThat(
                        UserSecret.leave(secrets("users-odd").ofUser()))
                .isPresent());
        world.edit(world.client().resource(secrets("users-odd").ofUser()), secret -> secret.getMetadata()
                .getAnnotations()
                .put("redtier.io/user-leaves", Instant.MAX + " " + Long.MAX_VALUE));

        objects.shop("users-even");
        objects.cachePolicy("users-even", "catalog", "{name: redis}", "even:", PRODUCTS);
        world.published("users-even");
        delete("users-even");
        world.eventually(
                "the other is gone",
                () -> assertThat(secrets("users-even").ofUser()).isNull());

        world.client().resource(secrets("users-odd").ofUser()).delete();
    }

    @Test
    void itGoesAtOnceWhenItsNamespaceIsNotAdmittedAnyMore() {
        objects.namespace("users-host", "");
        objects.namespace("users-guest", "team: green");
        objects.redisCluster(
                "users-host", "redis", "noeviction", "from: Selector, selector: {matchLabels: {team: green}}");
        objects.deployment("users-guest", "catalog");
        objects.cachePolicy("users-guest", "catalog", "{name: redis, namespace: users-host}", "guests:", PRODUCTS);
        report("users-guest", world.published("users-guest").generation());
        delete("users-guest");
        Resource<Secret> user = world.client()
                .secrets()
                .inNamespace("users-host")
                .withName(UserSecret.name("redis", new Workload("users-guest", "Deployment", "catalog")));
        world.eventually("an instance keeps it", () -> assertThat(UserSecret.leave(user.get()))
                .isPresent());

        world.edit(
                world.client().namespaces().withName("users-guest"),
                namespace -> namespace.getMetadata().getLabels().put("team", "blue"));

        world.eventually("it is gone", () -> assertThat(user.get()).isNull());
    }

    private void delete(String namespace) {
        world.client()
                .resources(CachePolicy.class)
                .inNamespace(namespace)
                .withName("catalog")
                .delete();
    }

    private void report(String namespace, long generation, String... unfinished) {
        try (Jedis redis = world.redis().connect()) {
            redis.hset(
                    KeySchema.reportsKey(new Workload(namespace, "Deployment", "catalog")),
                    "one",
                    new InstanceReport(
                                    "one",
                                    generation,
                                    "x",
                                    null,
                                    Map.of(),
                                    Map.of(),
                                    Set.of(unfinished),
                                    List.of(),
                                    Map.of(),
                                    null,
                                    Set.of(),
                                    Map.of(),
                                    List.of(),
                                    List.of())
                            .write());
        }
    }

    private WorkloadSecrets secrets(String namespace) {
        return new WorkloadSecrets(world, namespace);
    }
}
