package io.redtier.operator.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.document.Workload;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** What the operator reports when a queue or a write-behind cache leaves a workload's policy document. */
@ExtendWith(PolicyWorldExtension.class)
class RemovedBacklogMockTest {
    private static final String EVENT = "BacklogLeftBehind";
    private static final String VIEWS = "\n  caches: {views: {ttl: 1h, strategy: WriteBehind}}";
    private static final String ENTRIES = "queues: {reports: {}, idle: {}}" + VIEWS;
    private static final String JOBS = "2 unfinished jobs and 1 dead letter";

    private final PolicyWorld world;
    private String namespace;

    @TempDir
    Path binding;

    RemovedBacklogMockTest(PolicyWorld world) {
        this.world = world;
    }

    @Test
    void aRenamedQueueIsReportedAndItsJobsComeBackWithItsName() throws IOException {
        leaveBacklog("renamed");
        startWorker("reports, idle");

        apply("mail", prefix(), "queues: {report: {}}" + VIEWS);

        assertThat(world.condition(namespace, "mail", "QueuesNotDeclared", "UnknownQueue"))
                .contains("Deployment renamed/catalog", "idle, reports", "redtier.io/job-queues");
        world.event(namespace, "mail", "QueuesNotDeclared", "reports");
        assertThat(warnings())
                .singleElement()
                .asString()
                .contains("queue reports", JOBS, "renamed:", "RedisCluster renamed/redis", "spec.queues.reports");

        apply("mail", prefix(), ENTRIES);

        world.eventually("the condition is removed", () -> assertThat(
                        policy().get().getStatus().getConditions())
                .extracting(Condition::getType)
                .doesNotContain("QueuesNotDeclared"));
        List<String> jobs = new CopyOnWriteArrayList<>();
        try (Redtier app = startInstance()) {
            app.queue("reports", String.class).work(job -> jobs.add(job.payload()));
            world.eventually("the jobs run", () -> assertThat(jobs).containsExactlyInAnyOrder("a", "b"));
        }
        world.assertRightsSuffice();
    }

    @Test
    void aDeletedPolicyReportsEachBacklogAndItsWorker() throws IOException {
        leaveBacklog("deleted");
        startWorker("reports");
        world.objects().limitPolicy(namespace, "per-ip", 10);
        world.condition(RateLimitPolicy.class, namespace, "per-ip", "Accepted", "Accepted");

        deletePolicy();

        assertThat(warnings())
                .satisfiesExactlyInAnyOrder(
                        queue -> assertThat(queue).contains("queue reports", JOBS),
                        cache -> assertThat(cache).contains("cache views", "3 pending changes", "spec.caches.views"));
        world.condition(RateLimitPolicy.class, namespace, "per-ip", "QueuesNotDeclared", "UnknownQueue");
    }

    @Test
    void editsWhileTheOperatorIsDownAreReported() throws IOException {
        leaveBacklog("offline");

        world.restartOperator(() -> apply("mail", prefix(), "queues: {reports: {}}"));
        world.event(namespace, "mail", EVENT, "3 pending changes");

        world.restartOperator(() -> policy().delete());
        world.event(namespace, "mail", EVENT, JOBS);
        world.eventually("the document is withdrawn", () -> assertThat(world.document(namespace))
                .isNull());
        assertThat(warnings()).hasSize(2);
    }

    @Test
    void aPreviousLocationIsReportedOnlyWhenItIsNoLongerDrained() throws IOException {
        leaveBacklog("drained");

        apply("mail", "drained-new:", ENTRIES);
        awaitReconciled();
        assertThat(warnings()).isEmpty();

        deletePolicy();
        assertThat(warnings()).hasSize(2).allMatch(message -> message.contains(prefix()));
    }

    @Test
    void aWorkloadCanLeaveAPreviousLocationThatAnotherWorkloadDrains() throws IOException {
        leaveBacklog("shared");
        world.objects().deployment(namespace, "other");
        world.objects().apply(CachePolicy.class, """
                metadata: {namespace: shared, name: mail}
                spec:
                  clusterRef: {name: redis}
                  targetRefs: [{kind: Deployment, name: catalog}, {kind: Deployment, name: other}]
                  keyPrefix: "shared:"
                  %s
                """.formatted(ENTRIES));
        awaitReconciled();

        world.objects()
                .cachePolicy(
                        new Workload(namespace, "Deployment", "other"),
                        "mail",
                        "{name: redis}",
                        "shared-new:",
                        ENTRIES);

        awaitReconciled();
        assertThat(world.document(namespace)).isNull();
        assertThat(warnings()).isEmpty();
    }

    @Test
    void aRenamedPolicyIsReportedOnlyForWhatItsSuccessorLacks() throws IOException {
        leaveBacklog("succeeded");
        apply("successor", prefix(), "queues: {reports: {}}");
        world.condition(namespace, "successor", "Accepted", "Conflicted");

        deletePolicy();

        assertThat(warnings()).singleElement().asString().contains("cache views");
    }

    @Test
    void aSuccessorWithAnotherPrefixDoesNotHideTheBacklog() throws IOException {
        leaveBacklog("replaced");
        apply("successor", "replaced-new:", ENTRIES);
        world.condition(namespace, "successor", "Accepted", "Conflicted");

        deletePolicy();

        assertThat(warnings()).hasSize(2).anyMatch(message -> message.contains(JOBS));
    }

    @Test
    void aDeletedRedisDoesNotDelayTheRemoval() throws IOException {
        leaveBacklog("gone");

        world.restartOperator(() -> {
            world.client().resources(RedisCluster.class).inNamespace(namespace).delete();
            policy().delete();
        });

        world.eventually("the document is withdrawn", () -> assertThat(world.document(namespace))
                .isNull());
        assertThat(warnings()).hasSize(3).allMatch(message -> message.contains("could not count"));
    }

    @Test
    void aRedisThatCannotBeReadDoesNotPreventTheRemoval() throws IOException {
        leaveBacklog("unreadable");
        world.client().secrets().inNamespace(namespace).withName("redis-auth").delete();
        world.condition(namespace, "mail", "Enforced", "ClusterNotReady");

        policy().delete();

        world.eventually("the document is withdrawn", () -> assertThat(world.document(namespace))
                .isNull());
        assertThat(warnings()).hasSize(3).allMatch(message -> message.contains("could not count"));
    }

    @Test
    void aBacklogIsNotCountedAfterTheNamespaceHasLostItsAccess() throws IOException {
        namespace = "denied";
        world.objects().namespace(namespace, "");
        world.objects().namespace("host", "");
        world.objects().deployment(namespace, "catalog");
        world.objects().redisCluster("host", "redis", "noeviction", "from: All", "{mode: AppendOnly, size: 1Gi}");
        world.objects().secret("host", "redis");
        world.objects()
                .cachePolicy(namespace, "mail", "{namespace: host, name: redis}", prefix(), "queues: {reports: {}}");
        addBacklog("host", false);

        world.restartOperator(() -> {
            world.edit(
                    world.client()
                            .resources(RedisCluster.class)
                            .inNamespace("host")
                            .withName("redis"),
                    cluster -> cluster.getSpec().setAccess(null));
            policy().delete();
        });

        world.event(namespace, "mail", EVENT, "could not count");
        assertThat(warnings()).noneMatch(message -> message.contains(JOBS));
    }

    @Test
    void aNamespaceThatIsBeingDeletedLosesItsDocumentWithoutAWarning() throws IOException {
        leaveBacklog("ending");
        world.edit(world.client().namespaces().withName(namespace), found -> found.getMetadata()
                .setFinalizers(List.of("example.com/keep")));

        world.client().namespaces().withName(namespace).delete();
        policy().delete();

        world.eventually("the document is withdrawn", () -> assertThat(world.document(namespace))
                .isNull());
        assertThat(warnings()).isEmpty();
    }

    private void leaveBacklog(String name) throws IOException {
        namespace = name;
        world.objects().durableShop(name);
        apply("mail", prefix(), ENTRIES);
        addBacklog(name, true);
    }

    private void addBacklog(String redisNamespace, boolean changes) throws IOException {
        Files.writeString(binding.resolve(redisNamespace + ".redis.password"), PolicyWorld.PASSWORD);
        Files.writeString(binding.resolve("password"), PolicyWorld.PASSWORD);
        world.published(namespace);
        try (Redtier app = startInstance();
                Jedis redis = world.redis().connect()) {
            app.queue("reports", String.class).add("a");
            app.queue("reports", String.class).add("b");
            redis.zadd(KeySchema.queueKey(prefix(), "reports") + ":dead", 1, "failed");
            if (changes) {
                app.cache("views", String.class).putAll(Map.of("a", "1", "b", "2", "c", "3"));
            }
        }
    }

    private void startWorker(String queues) {
        String owner = world.client()
                .resource("""
                apiVersion: apps/v1
                kind: ReplicaSet
                metadata: {namespace: %s, name: catalog-5d4f}
                spec:
                  selector: {matchLabels: {app: x}}
                  template:
                    metadata: {labels: {app: x}}
                    spec: {containers: [{name: app, image: none}]}
                """.formatted(namespace))
                .create()
                .getMetadata()
                .getUid();
        world.client().resource("""
                apiVersion: v1
                kind: Pod
                metadata:
                  namespace: %s
                  name: catalog-5d4f-x
                  labels: {app: x, redtier.io/inject: required, pod-template-hash: 5d4f}
                  annotations: {redtier.io/api: "true", redtier.io/job-queues: "%s", redtier.io/job-port: "8081"}
                  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: catalog-5d4f, uid: %s, controller: true}]
                spec:
                  initContainers: [{name: redtier, image: none, restartPolicy: Always}]
                  containers: [{name: app, image: none}]
                """.formatted(namespace, queues, owner)).create();
    }

    /** Services do not resolve here. Under another workload's name, the instance keeps the replaced endpoints. */
    private Redtier startInstance() {
        String document = world.configMap(namespace)
                .getData()
                .get("policies.json")
                .replaceAll(
                        "\"endpoints\":\\[[^]]*]",
                        "\"endpoints\":[\"" + world.redis().host() + ":6379\"]")
                .replace("\"catalog\"", "\"app\"");
        return Redtier.builder()
                .document(PolicyDocuments.read(document.getBytes(StandardCharsets.UTF_8)))
                .bindingDirectory(binding)
                .commandTimeout(Duration.ofSeconds(10))
                .build();
    }

    private void apply(String name, String prefix, String entries) {
        world.objects().cachePolicy(namespace, name, "{name: redis}", prefix, entries);
    }

    private void deletePolicy() {
        policy().delete();
        world.event(namespace, "mail", "WorkloadPolicyRemoved", "");
    }

    private void awaitReconciled() {
        world.eventually("the edit is reconciled", () -> {
            CachePolicy policy = policy().get();
            assertThat(policy.getStatus())
                    .extracting("observedGeneration")
                    .isEqualTo(policy.getMetadata().getGeneration());
        });
    }

    private List<String> warnings() {
        return world.client().v1().events().inNamespace(namespace).list().getItems().stream()
                .filter(event -> event.getReason().equals(EVENT)
                        && event.getType().equals("Warning")
                        && event.getInvolvedObject().getKind().equals("CachePolicy"))
                .map(Event::getMessage)
                .toList();
    }

    private Resource<CachePolicy> policy() {
        return world.client()
                .resources(CachePolicy.class)
                .inNamespace(namespace)
                .withName("mail");
    }

    private String prefix() {
        return namespace + ":";
    }
}
