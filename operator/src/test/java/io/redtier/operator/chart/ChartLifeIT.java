package io.redtier.operator.chart;

import static io.redtier.testredis.Programs.assumeInstalled;
import static io.redtier.testredis.Waits.LIMIT;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.testredis.Slow;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The life of a release by the real helm, from the first chart on, which is kept as {@code redtier-first.tgz}. The operator is the present
 * one throughout.
 */
@Slow
class ChartLifeIT {

    private static final String RELEASE = "redtier --namespace redtier-system --wait --timeout 8m";
    private static final String CHART = "../helm/redtier";

    @TempDir
    private static Path folder;

    private static EmbeddedCluster cluster;
    private static Shell shell;
    private static KubernetesClient client;

    @BeforeAll
    static void start() {
        assumeInstalled(Shell.tools().isPresent(), "no kubectl and helm; ./redtier test brings them");
        cluster = EmbeddedCluster.builder()
                .plainClient()
                .images(Path.of("../dev/demo/images.json"))
                .volumeRefresh(Duration.ofSeconds(1))
                .start();
        shell = new Shell(cluster, folder);
        client = cluster.client();
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @AfterEach
    void uninstall() {
        shell.run("helm uninstall " + RELEASE + " --ignore-not-found; kubectl delete namespace shop redtier-system"
                + " --ignore-not-found --timeout=5m");
    }

    /** The embedded API server lets everybody do everything, and says who has done what. */
    @Test
    void withSomeNamespacesItAsksForNothingElsewhere() {
        shell.run("kubectl create namespace shop");
        shell.run("helm install " + RELEASE + " --create-namespace"
                + " --set replicas=1,watchNamespaces={shop},serviceAccount.name=some " + CHART);
        shop();

        assertThat(cluster.apiServer().accesses())
                .filteredOn(access -> access.user().equals("system:serviceaccount:redtier-system:some"))
                .isNotEmpty()
                .allMatch(access -> List.of("shop", "redtier-system").contains(access.namespace())
                        // Questions about its own permissions, which every ServiceAccount may ask.
                        || access.resource().startsWith("selfsubject")
                        // One namespace by its name, which a Role can allow, and nodes, without which it goes on.
                        || (access.verb().equals("get")
                                && List.of("namespaces", "nodes").contains(access.resource())));
        assertThat(shell.run("kubectl get clusterroles,clusterrolebindings -o name"))
                .doesNotContain("redtier");
    }

    @Test
    void anUpgradeARollbackAndTheEndLeaveRedisAlone() {
        shell.run("helm install " + RELEASE
                + " --create-namespace --set replicas=1 src/test/resources/chart/redtier-first.tgz");
        shop();
        List<String> pods = pods("shop");
        String former = "cachepolicies.redtier.io/finalizer";
        shell.run("kubectl -n shop patch cachepolicy catalog --type=merge -p '{\"metadata\":{\"finalizers\":[\""
                + former + "\"]}}'");

        String notes = shell.run("helm upgrade " + RELEASE + " " + CHART);
        eventually("the finalizer is gone").atMost(LIMIT.multipliedBy(2)).untilAsserted(() -> assertThat(
                        policy().getMetadata().getFinalizers())
                .isEmpty());
        follow(notes);
        assertThat(images("default")).as("of new pods").containsOnly("docker.io/library/redis:8.8");
        assertThat(pods("shop")).isEqualTo(pods);

        withdrawalSurvivesTheOperator();

        List<String> all = pods("default");
        shell.run("helm rollback " + RELEASE + "; kubectl api-resources");
        shell.run("kubectl -n default wait --for=condition=Ready rediscluster/first --timeout=5m");
        assertThat(pods("default")).isEqualTo(all);

        shell.run("helm upgrade " + RELEASE + " " + CHART);
        policyOf("catalog");
        shell.run("helm uninstall " + RELEASE);

        assertThat(pods("shop")).isEqualTo(pods);
        assertThat(pods("default")).isEqualTo(all);
        assertThat(shell.run("kubectl get crds -o name").lines())
                .contains("customresourcedefinition.apiextensions.k8s.io/redisclusters.redtier.io");
        eventually("nothing of the chart is left in its namespace")
                .atMost(LIMIT.multipliedBy(2))
                .untilAsserted(() -> assertThat(shell.run(
                                "kubectl get all,secrets,configmaps,roles,rolebindings -n redtier-system -o name"
                                        + " -l app.kubernetes.io/instance=redtier"))
                        .doesNotContain("/"));
        shell.run("kubectl delete cpol,rlim -A --all --timeout=60s");
        eventually("what was published goes with the policy")
                .atMost(LIMIT.multipliedBy(2))
                .untilAsserted(() -> assertThat(client.configMaps()
                                .inNamespace("shop")
                                .withName("deployment-catalog-redtier")
                                .get())
                        .isNull());
        shell.run("kubectl delete namespace shop --timeout=5m");
    }

    /** Deleted while there is none, a policy is taken out of Redis by the next one. */
    private static void withdrawalSurvivesTheOperator() {
        shell.run("""
                kubectl -n redtier-system scale deployment/redtier-operator --replicas=0
                kubectl -n redtier-system wait --for=delete pod -l app.kubernetes.io/component=operator --timeout=5m
                kubectl -n shop delete cachepolicy catalog --timeout=60s
                """);
        assertThat(client.configMaps()
                        .inNamespace("shop")
                        .withName("deployment-catalog-redtier")
                        .get())
                .as("the next operator has to know of it")
                .isNotNull();
        shell.run("""
                kubectl -n redtier-system scale deployment/redtier-operator --replicas=1
                kubectl -n redtier-system rollout status deployment/redtier-operator --timeout=5m
                """);
        eventually("it is withdrawn").atMost(LIMIT.multipliedBy(2)).untilAsserted(() -> assertThat(client.configMaps()
                        .inNamespace("shop")
                        .withName("deployment-catalog-redtier")
                        .get())
                .isNull());
    }

    /** Every indented line of the notes, in their order. */
    private static void follow(String notes) {
        String commands = notes.lines()
                .dropWhile(line -> !line.equals("NOTES:"))
                .filter(line -> line.startsWith("  "))
                .map(line -> line.substring(2))
                .collect(Collectors.joining("\n"));
        assertThat(commands).contains("rollout status", "helm test", "kubectl apply", "kubectl explain");
        shell.run(commands);
    }

    private static void shop() {
        shell.run("""
                kubectl create namespace shop --dry-run=client -o yaml | kubectl apply -f -
                kubectl apply -n shop -f - <<'YAML'
                apiVersion: redtier.io/v1alpha1
                kind: RedisCluster
                metadata: {name: shop}
                spec: {mode: Standalone, version: "7.0", memory: {maxMemory: 64Mi}}
                ---
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: catalog}
                spec:
                  replicas: 0
                  selector: {matchLabels: {app: catalog}}
                  template:
                    metadata: {labels: {app: catalog}}
                    spec: {containers: [{name: app, image: "redis:7.0"}]}
                YAML
                kubectl -n shop wait --for=condition=Ready rediscluster/shop --timeout=5m
                """);
        policyOf("catalog");
    }

    private static void policyOf(String deployment) {
        shell.run("""
                kubectl apply -n shop -f - <<'YAML'
                apiVersion: redtier.io/v1alpha1
                kind: CachePolicy
                metadata: {name: %1$s}
                spec:
                  clusterRef: {name: shop}
                  targetRefs: [{kind: Deployment, name: %1$s}]
                  keyPrefix: "%1$s:"
                  caches: {products: {ttl: 1h}}
                YAML
                kubectl -n shop wait --for=condition=Accepted cachepolicy/%1$s --timeout=5m
                """.formatted(deployment));
        eventually("it is published")
                .atMost(LIMIT.multipliedBy(2))
                .until(() -> client.configMaps()
                                .inNamespace("shop")
                                .withName("deployment-" + deployment + "-redtier")
                                .get()
                        != null);
    }

    private static CachePolicy policy() {
        return client.resources(CachePolicy.class)
                .inNamespace("shop")
                .withName("catalog")
                .get();
    }

    private static List<Pod> redis(String namespace) {
        return client.pods()
                .inNamespace(namespace)
                .withLabel("app.kubernetes.io/managed-by", "redtier-operator")
                .list()
                .getItems();
    }

    private static List<String> pods(String namespace) {
        List<String> uids = redis(namespace).stream()
                .map(HasMetadata::getMetadata)
                .map(metadata -> metadata.getName() + " " + metadata.getUid())
                .sorted()
                .toList();
        assertThat(uids).isNotEmpty();
        return uids;
    }

    private static List<String> images(String namespace) {
        return redis(namespace).stream()
                .map(pod -> pod.getSpec().getContainers().get(0).getImage())
                .toList();
    }
}
