package io.redtier.operator.rediscluster.redis;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.config.ModuleList;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.InternalPasswords.Owner;
import io.redtier.operator.rediscluster.model.PodRef;
import io.redtier.operator.rediscluster.plan.PodPlacement;
import io.redtier.operator.rediscluster.resources.ConfigurationMap;
import io.redtier.operator.rediscluster.resources.NodeConfig;
import io.redtier.operator.rediscluster.users.UserPlan;
import io.redtier.operator.rediscluster.users.UserPlans;
import io.redtier.testredis.ImageTools;
import io.redtier.testredis.ServerLine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Pods without Kubernetes: the real scripts start real Redis processes, each on an address of the loopback network that
 * was never used before, as a pod gets a new one. What it starts it stops when it is closed.
 */
public final class LocalPods implements AutoCloseable {

    public static final String PASSWORD = "s3cr\"et \\pw";

    /** The users that every node is started with. */
    public static final UserPlan USERS = UserPlans.plan(PASSWORD);

    /** The variable of common.sh that limits how long a script waits for a reply. */
    static final String REPLY_SECONDS = "reply_seconds";

    private final Path directory;
    private final RedisCluster cluster;
    private final ImageTools tools = ImageTools.selected();
    private String path;
    private final AtomicInteger lastHost = new AtomicInteger();
    private final String network = System.getProperty(
            Ipv6PodsIT.NETWORK,
            "127." + ThreadLocalRandom.current().nextInt(2, 60) + "."
                    + ThreadLocalRandom.current().nextInt(256) + ".");
    private final Map<String, Pod> pods = new LinkedHashMap<>();
    private final Set<String> frozen = ConcurrentHashMap.newKeySet();
    private Path modules = Path.of("none");

    private record Pod(String uid, String ip, Process process, Path log) {}

    public LocalPods(Path directory, RedisCluster cluster) throws IOException {
        this(directory, cluster, System.getenv("PATH"));
    }

    /** @param path where the scripts find their programs, {@code redis-server} among them */
    LocalPods(Path directory, RedisCluster cluster, String path) throws IOException {
        this.directory = directory;
        this.cluster = cluster;
        this.path = path;
        Path config = Files.createDirectories(directory.resolve("config"));
        for (Map.Entry<String, String> file : ConfigurationMap.desired(
                        cluster, ClusterSpec.dataPods(cluster), NodeConfig.initial(cluster))
                .getData()
                .entrySet()) {
            Files.writeString(config.resolve(file.getKey()), file.getValue().replace("/bin/sh", tools.shell()));
        }
        if (ClusterSpec.hasPassword(cluster)) {
            writeSecrets();
        }
        tellAddresses();
    }

    private void writeSecrets() throws IOException {
        Files.writeString(Files.createDirectories(directory.resolve("auth")).resolve("password"), PASSWORD);
        Path users = Files.createDirectories(directory.resolve("users"));
        Files.writeString(users.resolve("users.conf"), UserPlans.files(USERS).dataNodes());
        Files.writeString(
                users.resolve("sentinel-users.conf"), UserPlans.files(USERS).sentinels());
        for (Owner owner : Owner.values()) {
            Files.writeString(users.resolve(owner.key()), USERS.internal().of(owner));
        }
    }

    /** Where the image has its modules, for the pods that start from now on; it has none before. */
    void modules(Path folder) {
        modules = folder;
    }

    /** Sets the server of the pods that start from now on. */
    public void image(ServerLine server) {
        path = server.path();
    }

    /** Starts a pod in place of any earlier one of that name: a new UID, a new address, the same volume. */
    public void start(String name) {
        start(name, UUID.randomUUID().toString(), network + lastHost.incrementAndGet());
    }

    /** Starts a new pod on the address of another one, which is gone. */
    void startInPlaceOf(String gone, String name) {
        start(name, UUID.randomUUID().toString(), ip(gone));
    }

    /** Starts a pod in place of any earlier one of that name on a given address, with the same volume. */
    void startAt(String name, String ip) {
        start(name, UUID.randomUUID().toString(), ip);
    }

    /** Starts the container of the pod again: same UID, same address, same emptyDir. */
    void restartContainer(String name) {
        start(name, pods.get(name).uid(), pods.get(name).ip());
    }

    private void start(String name, String uid, String ip) {
        Path log = directory.resolve(name + ".log");
        String script = name.contains("-sentinel-")
                ? "start-sentinel.sh"
                : ClusterSpec.isSharded(cluster) ? "start-cluster.sh" : "start-redis.sh";
        // Without the signal, a write beyond limitFileSize returns an error.
        ProcessBuilder builder = new ProcessBuilder(
                        tools.shell(),
                        "-c",
                        "trap '' XFSZ; exec \"$0\" \"$1\"",
                        tools.shell(),
                        directory.resolve("config/" + script).toString())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().putAll(environment(name, uid, ip));
        builder.environment().put("PATH", tools.path(path));
        builder.environment().put("REDTIER_MODULES", modules.toString());
        builder.environment()
                .put(
                        "REDTIER_VALKEY_MODULES",
                        directory.resolve("valkey-modules").toString());
        ModuleList.of(cluster).ifPresent(list -> builder.environment().put(ModuleList.VARIABLE, list));
        builder.environment().put("REDTIER_ORDINAL", name);
        try {
            Files.createDirectories(directory.resolve("data-" + name));
            pods.put(name, new Pod(uid, ip, builder.start(), log));
            tellAddresses();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Map<String, String> environment(String name, String uid, String ip) {
        return Map.of(
                "POD_IP", ip,
                "POD_UID", uid,
                "CLUSTER_NAME", cluster.getMetadata().getName(),
                "CLUSTER_UID", cluster.getMetadata().getUid(),
                "REDTIER_BIND", ip,
                "REDTIER_CONFIG", directory.resolve("config").toString(),
                "REDTIER_AUTH", directory.resolve("auth").toString(),
                "REDTIER_USERS", directory.resolve("users").toString(),
                "REDTIER_RUN", directory.resolve("run-" + uid).toString(),
                "REDTIER_DATA", directory.resolve("data-" + name).toString());
    }

    /** An address that no pod has or will get. */
    public String freeAddress() {
        return network + lastHost.incrementAndGet();
    }

    /** The exit code of {@code probe.sh what component} in the pod. */
    public int probe(String name, String what, String component) {
        return probe(name, what, component, Map.of());
    }

    /** The same with more environment variables. */
    int probe(String name, String what, String component, Map<String, String> more) {
        return run(name, more, "probe.sh", what, component);
    }

    /** Returns the exit code of the probe of a pod template from version 0.3.0. */
    int infrequentProbe(String name, String what, String component, Map<String, String> more) {
        return run(name, more, "probe.sh", what, component, "infrequent");
    }

    /** The exit code of a script in the pod. */
    public int run(String name, String script) {
        return run(name, Map.of(), script);
    }

    private int run(String name, Map<String, String> more, String script, String... arguments) {
        List<String> command = new ArrayList<>(
                List.of(tools.shell(), directory.resolve("config/" + script).toString()));
        command.addAll(List.of(arguments));
        try {
            ProcessBuilder builder = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(
                            directory.resolve(name + ".log").toFile()));
            builder.environment().putAll(environment(name, pods.get(name).uid(), ip(name)));
            builder.environment().put("PATH", tools.path(path));
            builder.environment().put("REDTIER_TRUST_SECONDS", "0"); // a test asks for what is true now
            if (script.equals("probe.sh") && frozen.isEmpty()) {
                // The kubelet repeats a probe that an overloaded machine has delayed, but a test probes once.
                builder.environment().put(REPLY_SECONDS, "20");
            }
            builder.environment().putAll(more);
            return builder.start().waitFor();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    public String ip(String name) {
        return pods.get(name).ip();
    }

    /** Makes writes of the pod's Redis fall short at this file size, as on a full volume. */
    void limitFileSize(String name, String bytes) throws IOException, InterruptedException {
        String pid = String.valueOf(pods.get(name).process().pid());
        int exit = new ProcessBuilder("prlimit", "--pid", pid, "--fsize=" + bytes + ":")
                .start()
                .waitFor();
        if (exit != 0) {
            throw new IOException("prlimit exited with " + exit);
        }
    }

    /** Sends the container's process a signal by its name, STOP or CONT for example. */
    public void signal(String name, String signal) {
        if (signal.equals("STOP")) {
            frozen.add(name);
        } else if (signal.equals("CONT")) {
            frozen.remove(name);
        }
        try {
            new ProcessBuilder(
                            "kill",
                            "-" + signal,
                            String.valueOf(pods.get(name).process().pid()))
                    .start()
                    .waitFor();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** kill -9. */
    public void kill(String name) {
        frozen.remove(name);
        Process process = pods.get(name).process();
        List<ProcessHandle> children = new ArrayList<>(process.descendants().toList());
        process.destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
        try {
            process.waitFor(10, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Kills the shells that the start script has left running beside Redis. */
    void killBackgroundScripts(String name) {
        Process redis = pods.get(name).process();
        redis.children()
                .filter(child -> !child.info().command().equals(redis.info().command()))
                .forEach(ProcessHandle::destroyForcibly);
    }

    /** Kills the processes that Redis has forked for a snapshot or a rewrite. */
    void killForks(String name) {
        Process redis = pods.get(name).process();
        redis.children()
                .filter(child -> child.info().command().equals(redis.info().command()))
                .forEach(ProcessHandle::destroyForcibly);
    }

    /** Ends the pod in good order. */
    void stop(String name) {
        Process process = pods.get(name).process();
        process.destroy();
        try {
            if (!process.waitFor(30, TimeUnit.SECONDS)) {
                throw new IllegalStateException(name + " does not end: " + log(name));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Whether the pod's container still runs. */
    boolean isRunning(String name) {
        return pods.get(name).process().isAlive();
    }

    /** What the pod keeps when it goes. */
    Path volume(String name) {
        return directory.resolve("data-" + name);
    }

    /** Whether a file in the pod's volume holds the text. */
    boolean volumeHolds(String name, String text) {
        try (Stream<Path> files = Files.walk(directory.resolve("data-" + name))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
                    return true;
                }
            }
            return false;
        } catch (IOException | UncheckedIOException e) {
            // Redis replaces its files: the next look finds the new one.
            return false;
        }
    }

    public String log(String name) {
        try {
            return Files.readString(pods.get(name).log(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The data pods, or the sentinel pods, as Kubernetes would tell of them. */
    public List<PodRef> refs(boolean sentinels) {
        List<PodRef> refs = new ArrayList<>();
        pods.forEach((name, pod) -> {
            if (name.contains("-sentinel-") == sentinels) {
                refs.add(new PodRef(
                        name,
                        pod.uid(),
                        pod.ip(),
                        pod.process().isAlive(),
                        PodRef.Storage.VOLUME,
                        false,
                        "",
                        PodPlacement.NONE));
            }
        });
        return refs;
    }

    /** Writes start.env again, from the RedisCluster and the addresses of the pods. */
    void tellAddresses() throws IOException {
        String text = ConfigurationMap.desired(cluster, ClusterSpec.dataPods(cluster), NodeConfig.initial(cluster))
                .getData()
                .get("start.env");
        Path file = Files.writeString(
                directory.resolve("start.env.new"),
                text.replaceAll("SENTINELS=\"[^\"]*\"", "SENTINELS=\"" + addresses(true) + "\"")
                        .replaceAll("PEERS=\"[^\"]*\"", "PEERS=\"" + addresses(false) + "\""));
        Files.move(file, directory.resolve("config/start.env"), StandardCopyOption.ATOMIC_MOVE);
    }

    private String addresses(boolean sentinels) {
        return String.join(" ", refs(sentinels).stream().map(PodRef::ip).toList());
    }

    @Override
    public void close() {
        pods.keySet().forEach(this::kill);
        PodProcesses.killAllWith("REDTIER_CONFIG=" + directory.resolve("config"));
    }
}
