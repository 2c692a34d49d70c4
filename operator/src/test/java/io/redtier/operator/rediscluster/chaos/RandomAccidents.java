package io.redtier.operator.rediscluster.chaos;

import static io.redtier.testredis.Waits.eventually;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.devcluster.Faults;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Applies random faults and user actions to a RedisCluster, and undoes them. It leaves out a fault that could destroy the last
 * copy of some data.
 */
final class RandomAccidents {

    private static final Optional<String> NOT_APPLICABLE = Optional.empty();

    private final Arena arena;
    private final Faults faults;
    private final ClusterUnderTest shop;
    private final KubernetesClient client;
    private final String namespace;
    private final AccidentSetup setup;
    private final Random random;
    private final RandomPods choice;
    private final Deque<Runnable> repairs = new ArrayDeque<>();

    /** The Redis pods that may have lost their data since the RedisCluster was last healthy. */
    private final Set<String> emptied = new HashSet<>();

    private boolean specChanged;
    private boolean operatorDown;
    private boolean operatorWasDown;
    private boolean partitioned;
    private int revision;
    private int memoryLimit = AccidentSetup.FIRST_LIMIT;
    private boolean infeasible;
    private boolean lazyFree;
    private final AtomicInteger extraReplicas = new AtomicInteger();

    RandomAccidents(Arena arena, ClusterUnderTest shop, AccidentSetup setup, Random random) {
        this.arena = arena;
        this.faults = arena.faults();
        this.shop = shop;
        this.client = shop.client();
        this.namespace = shop.namespace();
        this.setup = setup;
        this.random = random;
        this.choice = new RandomPods(shop, random);
    }

    int requestedReplicas() {
        return setup.mode().replicas() + extraReplicas.get();
    }

    private Mode mode() {
        return setup.mode(extraReplicas.get());
    }

    /** Applies one accident, and returns its description. */
    String applyNext() {
        List<Supplier<Optional<String>>> kinds = List.of(
                this::crash,
                this::crash,
                this::freeze,
                this::freezePrimaryAndSentinels,
                this::partition,
                this::partitionNode,
                this::crashWhileReplicasHang,
                this::loseNode,
                this::fillDisk,
                this::fillDisk,
                this::deletePod,
                this::deleteClaim,
                this::deleteObject,
                this::recreateWithOrphans,
                this::stopOperator,
                this::changeSpec,
                this::resize,
                this::requestInfeasibleSize,
                this::toggleDirective,
                this::becomeSentinel,
                this::becomeSentinel,
                this::becomeSentinel,
                this::becomeSentinel,
                this::requestSwitchover,
                this::repairOne);
        while (true) {
            try {
                Optional<String> applied = choice.pick(kinds).get();
                if (applied.isPresent()) {
                    return applied.get();
                }
            } catch (IllegalArgumentException e) {
                return "interrupted, because a pod does not run: " + e.getMessage();
            }
        }
    }

    void repairAll() {
        while (!repairs.isEmpty()) {
            repairOne();
        }
    }

    /** Records that the RedisCluster is healthy, so that every Redis node holds a copy. */
    void healthy() {
        emptied.clear();
        specChanged = false;
        operatorWasDown = false;
        partitioned = false;
    }

    /** Returns whether a primary may have been cut off together with a replica while no operator could fence it. */
    boolean allowsLongLoss() {
        return partitioned && operatorWasDown;
    }

    /** Returns whether every Redis pod has kept its data. */
    boolean keptAllCopies() {
        return setup.persistent() && emptied.isEmpty();
    }

    private Optional<String> repairOne() {
        if (repairs.isEmpty()) {
            return NOT_APPLICABLE;
        }
        try {
            (random.nextBoolean() ? repairs.pollFirst() : repairs.pollLast()).run();
            return Optional.of("repair one fault");
        } catch (IllegalArgumentException e) {
            return Optional.of("a fault has disappeared with its pod: " + e.getMessage());
        }
    }

    private Optional<String> crash() {
        List<String> pods = random.nextInt(4) == 0 ? choice.somePods() : List.of(choice.victim());
        if (!mayRestart(pods)) {
            return NOT_APPLICABLE;
        }
        pods.forEach(shop::kill);
        return Optional.of("kill " + pods);
    }

    private Optional<String> freeze() {
        return freeze(List.of(choice.victim()));
    }

    private Optional<String> freezePrimaryAndSentinels() {
        return mode() == Mode.Sentinel
                ? freeze(List.of(choice.primary(), "shop-sentinel-0", "shop-sentinel-" + (1 + random.nextInt(2))))
                : NOT_APPLICABLE;
    }

    /** The liveness probe restarts a frozen pod eventually. */
    private Optional<String> freeze(List<String> pods) {
        if (!mayRestart(pods)) {
            return NOT_APPLICABLE;
        }
        repairs.add(() -> pods.stream()
                .filter(pod -> !arena.kubernetes().processes(namespace, pod).isEmpty())
                .forEach(pod -> faults.resume(namespace, pod)));
        pods.forEach(pod -> faults.freeze(namespace, pod));
        return Optional.of("freeze " + pods);
    }

    private Optional<String> crashWhileReplicasHang() {
        String primary = choice.primary();
        if (mode() != Mode.Sentinel || !setup.persistent()) {
            return NOT_APPLICABLE;
        }
        List<String> replicas = RandomPods.names(shop.pods(Labels.REDIS)).stream()
                .filter(pod -> !pod.equals(primary))
                .toList();
        freeze(replicas);
        AccidentRun.elapse(AccidentRun.LOSS_PERIOD.plusSeconds(5));
        shop.kill(primary);
        repairs.pollLast().run();
        return Optional.of("freeze " + replicas + ", kill " + primary + ", and resume the replicas");
    }

    private Optional<String> partition() {
        return partition(Stream.concat(
                        Stream.of(choice.primary()), choice.somePods().stream().skip(1))
                .distinct()
                .toList());
    }

    private Optional<String> partitionNode() {
        return choice.nodeOf(choice.victim()).flatMap(node -> partition(choice.podsOn(node)));
    }

    private Optional<String> partition(List<String> side) {
        if (!setup.partitionable()) {
            return NOT_APPLICABLE;
        }
        partitioned = true;
        repairs.add(faults::heal);
        faults.partition(
                namespace,
                side,
                RandomPods.names(choice.allPods()).stream()
                        .filter(pod -> !side.contains(pod))
                        .toList());
        return Optional.of("partition " + side + " from the other pods");
    }

    private Optional<String> loseNode() {
        Optional<String> node = choice.nodeOf(choice.victim());
        List<String> pods = node.map(choice::podsOn).orElse(List.of());
        if (node.isEmpty() || !mayRestart(pods)) {
            return NOT_APPLICABLE;
        }
        repairs.add(() -> faults.recoverNode(node.get()));
        faults.loseNode(node.get());
        return Optional.of("lose the Kubernetes node of " + pods);
    }

    private Optional<String> fillDisk() {
        String pod = choice.redisVictim();
        if (!setup.hasFillableDisks()) {
            return NOT_APPLICABLE;
        }
        faults.fillDisk(namespace, "data-" + pod);
        repairs.add(() -> faults.freeDisk(namespace, "data-" + pod));
        return Optional.of("fill the disk of " + pod);
    }

    private Optional<String> deletePod() {
        String pod = choice.victim();
        if (!mayRestart(List.of(pod))) {
            return NOT_APPLICABLE;
        }
        client.pods().inNamespace(namespace).withName(pod).delete();
        return Optional.of("delete pod " + pod);
    }

    private Optional<String> deleteClaim() {
        String pod = choice.redisVictim();
        if (!setup.persistent() || !mayEmpty(List.of(pod))) {
            return NOT_APPLICABLE;
        }
        client.persistentVolumeClaims()
                .inNamespace(namespace)
                .withName("data-" + pod)
                .delete();
        client.pods().inNamespace(namespace).withName(pod).delete();
        return Optional.of("delete pod " + pod + " and its claim");
    }

    private Optional<String> deleteObject() {
        int kind = random.nextInt(4);
        Resource<?> object =
                switch (kind) {
                    case 0 -> client.services().inNamespace(namespace).withName("shop");
                    case 1 -> client.configMaps().inNamespace(namespace).withName("shop-config");
                    case 2 -> client.secrets().inNamespace(namespace).withName("shop-binding");
                    default ->
                        client.apps().statefulSets().inNamespace(namespace).withName("shop");
                };
        boolean withPods = setup.persistent() && random.nextBoolean();
        object.withPropagationPolicy(withPods ? DeletionPropagation.BACKGROUND : DeletionPropagation.ORPHAN)
                .delete();
        return Optional.of("delete the "
                + List.of("Service", "ConfigMap", "binding Secret", "StatefulSet")
                        .get(kind)
                + (withPods ? "" : " with --cascade=orphan"));
    }

    private Optional<String> recreateWithOrphans() {
        Resource<RedisCluster> cluster =
                client.resources(RedisCluster.class).inNamespace(namespace).withName("shop");
        cluster.withPropagationPolicy(DeletionPropagation.ORPHAN).delete();
        eventually("the RedisCluster is deleted").until(() -> cluster.get() == null);
        applySpec();
        return Optional.of("delete the RedisCluster with --cascade=orphan, and apply it again");
    }

    private Optional<String> stopOperator() {
        if (operatorDown) {
            return NOT_APPLICABLE;
        }
        arena.operator().leave();
        operatorDown = true;
        operatorWasDown = true;
        repairs.add(() -> {
            arena.operator().comeBack();
            operatorDown = false;
        });
        return Optional.of("kill the operator");
    }

    private Optional<String> changeSpec() {
        boolean scale = setup.mode() != Mode.Standalone && random.nextBoolean();
        if (scale) {
            extraReplicas.set(1 - extraReplicas.get());
        } else {
            revision++;
        }
        applySpec();
        return Optional.of(scale ? "set replicas to " + requestedReplicas() : "change the pod template");
    }

    private Optional<String> resize() {
        memoryLimit += random.nextInt(4) == 0 ? -16 : 64;
        applySpec();
        return Optional.of("set the memory limit to " + memoryLimit + "Mi");
    }

    private Optional<String> requestInfeasibleSize() {
        infeasible = true;
        applySpec();
        repairs.add(() -> {
            infeasible = false;
            applySpec();
        });
        return Optional.of("request more CPU than any Kubernetes node has");
    }

    private Optional<String> toggleDirective() {
        lazyFree = !lazyFree;
        applySpec();
        return Optional.of(lazyFree ? "add a directive" : "remove the directive");
    }

    private Optional<String> becomeSentinel() {
        if (setup.mode() != Mode.Standalone || !extraReplicas.compareAndSet(0, 1)) {
            return NOT_APPLICABLE;
        }
        applySpec();
        return Optional.of("change to Sentinel mode");
    }

    private void applySpec() {
        String resources = "limits: {memory: " + memoryLimit + "Mi}" + (infeasible ? ", requests: {cpu: 99}" : "");
        shop.apply(setup.spec(extraReplicas.get(), revision, resources, lazyFree));
        specChanged = true;
    }

    private Optional<String> requestSwitchover() {
        if (mode() == Mode.Standalone) {
            return NOT_APPLICABLE;
        }
        String primary = choice.primary();
        shop.annotate("redtier.io/failover", primary + "/" + Instant.now().getEpochSecond());
        return Optional.of("request a switchover from " + primary);
    }

    private boolean mayRestart(Collection<String> pods) {
        return setup.persistent() || mayEmpty(pods);
    }

    /** After a change of the spec, the operator may be restarting one more pod. */
    private boolean mayEmpty(Collection<String> pods) {
        Set<String> all = new HashSet<>(emptied);
        pods.stream().filter(pod -> !pod.contains("sentinel")).forEach(all::add);
        int restarting = specChanged && !setup.persistent() ? 1 : 0;
        if (all.size() + restarting > setup.mode().replicas()) {
            return false;
        }
        emptied.addAll(all);
        return true;
    }
}
