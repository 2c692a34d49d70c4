package io.redtier.benchmarks.network;

import io.redtier.benchmarks.Link;
import io.redtier.benchmarks.Load;
import io.redtier.benchmarks.Load.Operation;
import io.redtier.benchmarks.Pause;
import io.redtier.benchmarks.Processes;
import io.redtier.benchmarks.RedisProcess;
import io.redtier.benchmarks.figures.Figure;
import io.redtier.benchmarks.sidecar.MixedSidecar;
import io.redtier.benchmarks.sidecar.NetworkContests;
import io.redtier.runtime.document.ClusterEntry.Mode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;

/** Counts all connections of instances to their Redis nodes across a link of 2 ms, before and after a burst. Must be closed. */
final class ConnectionCounts implements AutoCloseable {
    private static final int REQUESTS_PER_SECOND = 200;
    private static final int GOAL = 6;
    private static final int SHARDS = 3;
    private static final Duration AFTER_BURST = Duration.ofSeconds(55);
    private static final Duration STEADY = Duration.ofSeconds(5);

    private final Consumer<Figure> figures;
    private final Path directory;
    private final boolean smoke;
    private final Processes processes;
    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private final List<Instance> instances = new ArrayList<>();
    private long burstEnd;

    private record Node(Jedis admin, RedisProcess acrossLink) {
        long info(String field) {
            return Long.parseLong(admin.info().replaceFirst("(?s).*\n" + field + ":(\\d+).*", "$1"));
        }
    }

    private record Instance(String name, Operation request, List<Node> nodes) {
        /** Returns the most connections of any node, without the benchmark's own. */
        long connections() {
            return nodes.stream()
                    .mapToLong(node -> node.info("connected_clients") - 1)
                    .max()
                    .orElseThrow();
        }

        long opened() {
            return nodes.stream()
                    .mapToLong(node -> node.info("total_connections_received"))
                    .sum();
        }
    }

    ConnectionCounts(Consumer<Figure> figures, Path directory, boolean smoke) {
        this.figures = figures;
        this.directory = directory;
        this.smoke = smoke;
        this.processes = closeLater(new Processes(directory));
    }

    /** Starts the instances, each with dedicated Redis nodes, and warms them up without concurrent requests. */
    void start(NetworkContests.Programs programs) throws Exception {
        List<Node> shards = startCluster();
        Node ofSidecar = startNode(List.of());
        Operation sidecar = closeLater(new MixedSidecar(directory, programs, ofSidecar.acrossLink));
        add(new Instance("sidecar", sidecar, List.of(ofSidecar)));
        addLibrary("library", Mode.Standalone, List.of(startNode(List.of())));
        awaitCluster(shards);
        addLibrary("library in Cluster mode", Mode.Cluster, shards);
    }

    private void addLibrary(String name, Mode mode, List<Node> nodes) throws Exception {
        add(new Instance(
                name, closeLater(new MixedInstance(mode, nodes.get(0).acrossLink.address())), nodes));
    }

    private void add(Instance instance) throws Exception {
        instances.add(instance);
        for (int i = 0; i < 100; i++) {
            instance.request.run(i);
        }
    }

    /** Measures light load and a burst. Other contests may run for up to 40 s before {@link #afterBurst}. */
    void untilBurst() throws Exception {
        // One at a time, because the JIT compilers of the others would prolong the round trips.
        for (Instance instance : instances) {
            lightLoad(List.of(instance), STEADY.toNanos());
        }
        report("connections at 200 requests/s: ");
        for (Instance instance : instances) {
            Load.run(instance.request, 64, Duration.ofMillis(700));
            figures.accept(
                    Figure.reported("connections in a burst: " + instance.name, (double) instance.connections(), ""));
        }
        burstEnd = System.nanoTime();
    }

    /** Measures light load again, and stops the instances. */
    void afterBurst() throws Exception {
        List<Long> before = instances.stream().map(Instance::opened).toList();
        lightLoad(instances, Math.max(STEADY.toNanos(), burstEnd + AFTER_BURST.toNanos() - System.nanoTime()));
        figures.accept(new Figure(
                "time from the burst to the next count",
                (double) TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - burstEnd),
                "s",
                60));
        report("connections after the burst: ");
        for (int i = 0; i < instances.size(); i++) {
            long opened = instances.get(i).opened() - before.get(i);
            figures.accept(
                    Figure.reported("new connections after the burst: " + instances.get(i).name, (double) opened, ""));
        }
        close();
    }

    private void report(String prefix) {
        instances.forEach(one -> figures.accept(new Figure(prefix + one.name, (double) one.connections(), "", GOAL)));
    }

    /** Sends requests to the instances at random times, regardless of the requests that are still running. */
    private void lightLoad(List<Instance> targets, long nanos) throws Exception {
        ExecutorService callers = Executors.newCachedThreadPool();
        try {
            ThreadLocalRandom random = ThreadLocalRandom.current();
            List<Future<?>> requests = new ArrayList<>();
            double meanGap = 1e9 / REQUESTS_PER_SECOND / targets.size();
            long end = System.nanoTime() + (smoke ? nanos / 20 : nanos);
            for (long due = System.nanoTime(); due - end < 0; due += (long) (random.nextExponential() * meanGap)) {
                LockSupport.parkNanos(due - System.nanoTime());
                Operation request = targets.get(random.nextInt(targets.size())).request;
                int key = random.nextInt(10_000);
                requests.add(callers.submit(() -> {
                    request.run(key);
                    return null;
                }));
            }
            for (Future<?> request : requests) {
                request.get();
            }
        } finally {
            callers.shutdownNow();
        }
    }

    private Node startNode(List<String> options) throws IOException {
        RedisProcess redis = closeLater(new RedisProcess(options));
        return new Node(
                closeLater(redis.connect()), Link.to(redis, 2, processes).redis());
    }

    private List<Node> startCluster() throws IOException {
        List<Node> shards = new ArrayList<>();
        for (int i = 0; i < SHARDS; i++) {
            String bus = Integer.toString(Processes.freePort());
            String file = directory.resolve("nodes-" + bus + ".conf").toString();
            Node node = startNode(
                    List.of("--cluster-enabled", "yes", "--cluster-port", bus, "--cluster-config-file", file));
            String port = Integer.toString(node.acrossLink.port());
            node.admin.configSet("cluster-announce-port", port);
            node.admin.clusterAddSlotsRange(
                    Protocol.CLUSTER_HASHSLOTS * i / SHARDS, Protocol.CLUSTER_HASHSLOTS * (i + 1) / SHARDS - 1);
            for (Node other : shards) {
                other.admin.sendCommand(Protocol.Command.CLUSTER, "MEET", node.acrossLink.host(), port, bus);
            }
            shards.add(node);
        }
        return shards;
    }

    private static void awaitCluster(List<Node> shards) throws IOException {
        for (Node node : shards) {
            for (int attempt = 0; !node.admin.clusterInfo().contains("cluster_state:ok"); attempt++) {
                if (attempt == 600) {
                    throw new IOException("the Redis Cluster has not formed: " + node.admin.clusterNodes());
                }
                Pause.millis(50);
            }
        }
    }

    private <T extends AutoCloseable> T closeLater(T resource) {
        started.push(resource);
        return resource;
    }

    @Override
    public void close() throws IOException {
        while (!started.isEmpty()) {
            AutoCloseable resource = started.pop();
            try {
                resource.close();
            } catch (Exception e) {
                throw new IOException("could not close " + resource, e);
            }
        }
    }
}
