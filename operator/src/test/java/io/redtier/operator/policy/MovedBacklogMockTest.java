package io.redtier.operator.policy;

import static io.redtier.testredis.Waits.throughout;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.acl.UserSecret;
import io.redtier.operator.acl.WorkloadUser;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.document.Workload;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The backlog of a policy whose {@code keyPrefix} or {@code clusterRef} changes while no instance runs. */
@ExtendWith(PolicyWorldExtension.class)
class MovedBacklogMockTest {
    private static final String ENTRIES = "queues: {mails: {}}\n  caches: {views: {ttl: 1h, strategy: WriteBehind}}";

    private final PolicyWorld world;
    private String namespace;

    @TempDir
    Path binding;

    MovedBacklogMockTest(PolicyWorld world) {
        this.world = world;
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis", "second"})
    void newInstancesFinishTheBacklogWhileItsPrefixIsReserved(String target) throws IOException {
        leaveBacklog("moved-" + target);
        move(target, "new");
        assertThat(world.document(namespace).clusters())
                .as("all that 1.1.0 reads")
                .containsOnlyKeys(cluster(target));
        assertThat(new WorkloadSecrets(world, namespace).binding("host")).startsWith(target + ".");
        world.restartOperator(this::claimOldPrefix);
        world.condition(namespace, "rival", "Accepted", "Conflicted");
        world.eventually("the status shows the backlog", () -> {
            PolicyStatus status = policy().get().getStatus();
            assertThat(status.getQueues()).extracting("waiting").containsExactly(1L);
            assertThat(status.getWriteBehind()).extracting("pending").containsExactly(2L);
            assertThat(status.getQueues().get(0).getPreviousLocations())
                    .extracting("keyPrefix", "pending")
                    .containsExactly(tuple(prefix("old"), 1L));
        });
        throughout(Duration.ofSeconds(4), () -> world.publications(namespace), () -> assertThat(mayUseOldPrefix())
                .as("the permission outlasts the grace period")
                .isTrue());

        List<String> jobs = new CopyOnWriteArrayList<>();
        Map<String, String> rows = new ConcurrentHashMap<>();
        try (Redtier app = startInstance()) {
            app.cache("views", String.class).put("b", "new");
            app.queue("mails", String.class).work(job -> jobs.add(job.payload()));
            app.writeBehind("views", String.class)
                    .flushWith(batch -> batch.changes().forEach(change -> rows.put(change.key(), change.value())));
            world.eventually("the changes are written in order", () -> assertThat(rows)
                    .isEqualTo(Map.of("a", "old", "b", "new")));
            world.condition(namespace, "rival", "Accepted", "Accepted");
        }
        assertThat(jobs).containsExactly("hello");
        assertThat(mayUseOldPrefix()).isFalse();
        world.assertRightsSuffice();
    }

    @Test
    void deletingThePolicyRevokesThePreviousPrefixImmediately() throws IOException {
        leaveBacklog("moved-deleted");
        move("redis", "new");
        claimOldPrefix();
        world.condition(namespace, "rival", "Accepted", "Conflicted");

        policy().delete();

        world.condition(namespace, "rival", "Accepted", "Accepted");
        assertThat(mayUseOldPrefix()).isFalse();
    }

    @Test
    void revokedAccessEndsTheReservation() throws IOException {
        leaveBacklog("moved-revoked");
        move("second", "new");

        world.edit(
                world.client().resources(RedisCluster.class).inNamespace(host()).withName("redis"),
                cluster -> cluster.getSpec().setAccess(null));

        world.event(namespace, "mail", "FormerRedisLeft", prefix("old"));
        world.eventually("the user is removed", () -> assertThat(user()).isNull());
        assertThat(json()).doesNotContain(prefix("old"));
    }

    @Test
    void theReservationExpiresDespiteABacklog() throws IOException {
        leaveBacklog("moved-expired");
        move("redis", "new");
        claimOldPrefix();
        long yesterday = Instant.now().minus(Duration.ofHours(24)).toEpochMilli();

        world.restartOperator(() -> editDocument("\"startedAt\":[0-9]+", "\"startedAt\":" + yesterday));

        world.event(namespace, "mail", "FormerRedisLeft", "expired with 1 unfinished job and 0 dead letters");
        world.condition(namespace, "rival", "Accepted", "Accepted");
        assertThat(mayUseOldPrefix()).isFalse();
    }

    @Test
    void anEditedConfigMapGrantsNoOtherPrefix() throws IOException {
        leaveBacklog("moved-edited");
        move("redis", "new");

        world.restartOperator(() -> editDocument(prefix("old"), "other-team:"));

        world.eventually("the location is dropped", () -> assertThat(json()).doesNotContain("other-team:"));
        assertThat(UserSecret.read(user()).orElseThrow().rules()).noneMatch(rule -> rule.contains("other-team:"));
    }

    @Test
    void anUnreachableRedisKeepsItsJobsButDoesNotBlockNewChanges() throws IOException {
        leaveBacklog("moved-lost");
        move("second", "new");

        world.client().secrets().inNamespace(host()).withName("redis-auth").delete();

        world.event(namespace, "mail", "FormerRedisLeft", "unreachable");
        world.eventually("only the queue is left", () -> assertThat(
                        world.document(namespace).previousLocations())
                .extracting("name")
                .containsExactly("mails"));
    }

    /** Both RedisClusters are one server here, so the second looks like a copy. */
    @Test
    void aBacklogThatTheNewRedisAlreadyContainsIsNotRunTwice() throws IOException {
        leaveBacklog("moved-copy");

        move("second", "old");

        assertThat(json()).doesNotContain(cluster("redis"));
    }

    private void leaveBacklog(String name) throws IOException {
        namespace = name;
        world.objects().namespace(name, "");
        world.objects().namespace(host(), "");
        world.objects().deployment(name, "catalog");
        world.objects().deployment(name, "rival");
        for (String redis : List.of("redis", "second")) {
            world.objects().redisCluster(host(), redis, "noeviction", "from: All", "{mode: AppendOnly, size: 1Gi}");
            world.objects().secret(host(), redis);
            Files.writeString(binding.resolve(host() + "." + redis + ".password"), PolicyWorld.PASSWORD);
        }
        move("redis", "old");
        world.published(name);
        try (Redtier app = startInstance()) {
            app.queue("mails", String.class).add("hello");
            app.cache("views", String.class).putAll(Map.of("a", "old", "b", "old"));
        }
    }

    private void move(String redis, String prefix) {
        world.objects().cachePolicy(namespace, "mail", reference(redis), prefix(prefix), ENTRIES);
        world.eventually("the change is published", () -> {
            assertThat(world.document(namespace)).isNotNull();
            assertThat(world.document(namespace).queues().get("mails"))
                    .extracting("cluster", "keyPrefix")
                    .containsExactly(cluster(redis), prefix(prefix));
        });
    }

    private void editDocument(String pattern, String replacement) {
        String edited = json().replaceAll(pattern, replacement);
        world.edit(world.client().resource(world.configMap(namespace)), map -> map.getData()
                .put("policies.json", edited));
    }

    private void claimOldPrefix() {
        world.objects()
                .cachePolicy(
                        new Workload(namespace, "Deployment", "rival"),
                        "rival",
                        reference("redis"),
                        prefix("old"),
                        "caches: {pages: {ttl: 1h}}");
    }

    /** Services do not resolve here. Under another workload's name, the instance keeps the replaced endpoints. */
    private Redtier startInstance() {
        String document = json().replaceAll(
                        "\"endpoints\":\\[[^]]*]",
                        "\"endpoints\":[\"" + world.redis().host() + ":6379\"]")
                .replace("\"catalog\"", "\"app\"");
        return Redtier.builder()
                .document(PolicyDocuments.read(document.getBytes(StandardCharsets.UTF_8)))
                .bindingDirectory(binding)
                .commandTimeout(Duration.ofSeconds(10))
                .build();
    }

    private boolean mayUseOldPrefix() {
        return Optional.ofNullable(user())
                .flatMap(UserSecret::read)
                .filter(user -> user.rules().contains(WorkloadUser.keys(prefix("old"))))
                .isPresent();
    }

    private Secret user() {
        return world.client()
                .secrets()
                .inNamespace(host())
                .withName(UserSecret.name("redis", new Workload(namespace, "Deployment", "catalog")))
                .get();
    }

    private Resource<CachePolicy> policy() {
        return world.client()
                .resources(CachePolicy.class)
                .inNamespace(namespace)
                .withName("mail");
    }

    private String json() {
        return world.configMap(namespace).getData().get("policies.json");
    }

    private String host() {
        return namespace + "-host";
    }

    private String cluster(String name) {
        return host() + "/" + name;
    }

    private String reference(String name) {
        return "{namespace: " + host() + ", name: " + name + "}";
    }

    private String prefix(String name) {
        return namespace + "-" + name + ":";
    }
}
