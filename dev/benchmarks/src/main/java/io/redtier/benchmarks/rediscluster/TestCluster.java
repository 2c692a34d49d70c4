package io.redtier.benchmarks.rediscluster;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.redtier.load.Target;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** The RedisCluster {@code shop} in a namespace of its own. */
public final class TestCluster {
    private static final int LIMIT_SECONDS = 180;
    private static final int PAUSE_MILLIS = 50;
    private static final int PORT = 6379;
    private static final int ANSWER_MILLIS = 500;
    /** Where in a line of CLUSTER NODES the slots begin. */
    private static final int FIRST_SLOTS = 8;

    private final KubernetesClient client;
    private final String namespace;
    private final boolean sharded;

    /** @param spec the RedisCluster's, as YAML in one line */
    public TestCluster(KubernetesClient client, String namespace, boolean sharded, String spec) {
        this.client = client;
        this.namespace = namespace;
        this.sharded = sharded;
        client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(namespace)
                        .endMetadata()
                        .build())
                .serverSideApply();
        client.resource("""
                        apiVersion: redtier.io/v1alpha1
                        kind: RedisCluster
                        metadata: {name: shop, namespace: %s}
                        spec: %s
                        """.formatted(namespace, spec)).create();
    }

    private Resource<GenericKubernetesResource> resource() {
        return client.genericKubernetesResources("redtier.io/v1alpha1", "RedisCluster")
                .inNamespace(namespace)
                .withName("shop");
    }

    public boolean isReady() {
        return "Ready".equals(resource().get().get("status", "phase"));
    }

    /** {@return the pod that takes the writes, in mode Cluster those of the first shard; empty while there is none} */
    public String primary() {
        List<Map<String, Object>> nodes = resource().get().get("status", "nodes");
        return nodes.stream()
                .filter(node -> "Primary".equals(node.get("role")))
                .filter(node -> !sharded || Integer.valueOf(0).equals(node.get("shard")))
                .map(node -> (String) node.get("pod"))
                .findFirst()
                .orElse("");
    }

    /** {@return the pod that takes the writes, in mode Cluster those of the first slot, by its own word and not by the status} */
    String leader() {
        String password = password();
        return redisPods().stream()
                .filter(pod -> leads(pod.getStatus().getPodIP(), password))
                .map(pod -> pod.getMetadata().getName())
                .findFirst()
                .orElse("");
    }

    private boolean leads(String address, String password) {
        if (address == null) {
            return false;
        }
        try (Jedis jedis = new Jedis(address, PORT, ANSWER_MILLIS)) {
            jedis.auth(password);
            return sharded
                    ? jedis.clusterNodes()
                            .lines()
                            .anyMatch(line -> line.contains("myself,master")
                                    && line.split(" ", -1).length > FIRST_SLOTS
                                    && line.split(" ", -1)[FIRST_SLOTS].matches("0(-\\d+)?"))
                    : "master".equals(jedis.role().get(0));
        } catch (JedisException e) {
            return false; // it is down, or another one's by now
        }
    }

    /** kill -9. */
    public void kill(String pod) {
        processes(pod).forEach(ProcessHandle::destroyForcibly);
    }

    /** Has its process hang for a while; returns at once. */
    public void freeze(String pod, long millis) throws IOException {
        for (ProcessHandle process : processes(pod)) {
            new ProcessBuilder(
                            "sh",
                            "-c",
                            "kill -STOP $0 && sleep $1 && kill -CONT $0",
                            Long.toString(process.pid()),
                            Double.toString(millis / 1e3))
                    .start();
        }
    }

    /** On the embedded cluster, the server's title has the pod's address. On the real one, its cgroup has the container's ID. */
    private List<ProcessHandle> processes(String pod) {
        PodStatus status =
                client.pods().inNamespace(namespace).withName(pod).get().getStatus();
        String container =
                status.getContainerStatuses().getFirst().getContainerID().replaceFirst(".*://", "");
        return ProcessHandle.allProcesses()
                .filter(process -> {
                    String title = read(process, "cmdline");
                    return title.startsWith("redis-server " + status.getPodIP() + ":6379")
                            || (title.startsWith("redis-server ")
                                    && read(process, "cgroup").contains(container));
                })
                .toList();
    }

    /** Redis replaces its arguments with a title, which a ProcessHandle leaves out. */
    private static String read(ProcessHandle process, String file) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(process.pid()), file));
        } catch (IOException e) {
            return ""; // it has ended
        }
    }

    /** Changes the pod template, so that every pod is replaced. */
    void roll(int revision) {
        change("podTemplate", Map.of("metadata", Map.of("annotations", Map.of("example.com/revision", "" + revision))));
    }

    /** Asks for another number of shards. */
    void shards(int number) {
        change("shards", number);
    }

    private void change(String field, Object value) {
        resource().edit(cluster -> {
            Map<String, Object> spec = cluster.get("spec");
            spec.put(field, value);
            return cluster;
        });
    }

    Set<String> pods() {
        return redisPods().stream()
                .map(Pod::getMetadata)
                .map(metadata -> metadata.getUid())
                .collect(Collectors.toSet());
    }

    List<Pod> redisPods() {
        return client.pods()
                .inNamespace(namespace)
                .withLabel("redtier.io/component", "redis")
                .list()
                .getItems();
    }

    public String password() {
        String password = client.secrets()
                .inNamespace(namespace)
                .withName("shop-auth")
                .get()
                .getData()
                .get("password");
        return new String(Base64.getDecoder().decode(password), StandardCharsets.UTF_8);
    }

    /** Where a client enters that knows the mode. */
    Target entrance() {
        String service = sharded ? "shop" : "shop-sentinel";
        String host = client.services()
                .inNamespace(namespace)
                .withName(service)
                .get()
                .getSpec()
                .getClusterIP();
        return new Target(
                sharded ? Target.Way.CLUSTER : Target.Way.SENTINEL,
                host,
                sharded ? PORT : 26379,
                "shop",
                "",
                password());
    }

    public static void await(String what, BooleanSupplier condition) throws InterruptedException, TimeoutException {
        long limit = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_SECONDS);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > limit) {
                throw new TimeoutException("%s: not so after %s s".formatted(what, LIMIT_SECONDS));
            }
            Thread.sleep(PAUSE_MILLIS);
        }
    }

    /** Deletes it alone, and leaves what else is in its namespace. */
    void deleteAlone() throws InterruptedException, TimeoutException {
        resource().delete();
        await("the pods are gone", () -> redisPods().isEmpty());
    }

    public void delete() throws InterruptedException, TimeoutException {
        client.namespaces().withName(namespace).delete();
        await(
                "namespace " + namespace + " is gone",
                () -> client.namespaces().withName(namespace).get() == null);
    }
}
