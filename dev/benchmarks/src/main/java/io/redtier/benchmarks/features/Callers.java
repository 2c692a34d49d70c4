package io.redtier.benchmarks.features;

import io.redtier.benchmarks.Processes;
import io.redtier.benchmarks.RedisProcess;
import io.redtier.benchmarks.sidecar.Servers;
import io.redtier.benchmarks.sidecar.Servers.Server;
import io.redtier.runtime.document.PolicyDocument;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Starts the caller of each interface, and the servers that it calls. */
final class Callers implements AutoCloseable {
    /** Lower case, as on the command line. */
    enum Interface {
        library,
        spring,
        quarkus,
        proxy,
        node,
        python,
        plugin
    }

    /** Compiles a method after a fifth of the usual number of calls, which shortens the warm-up. */
    private static final String EARLY_JIT = "-XX:CompileThresholdScaling=0.2";

    private record Pod(Server sidecar, Server nginx) {}

    private final Path prepared;
    private final Path scripts;
    private final Path directory;
    private final String nginx;
    private final RedisProcess redis;
    private final Inputs inputs;
    private final Processes processes;
    private final Servers servers;
    private final Map<String, String> environment = new HashMap<>();
    private @Nullable Pod pod;

    Callers(Path root, Path prepared, String nginx, RedisProcess redis, Inputs inputs) throws IOException {
        this.prepared = prepared;
        this.nginx = nginx;
        this.redis = redis;
        this.inputs = inputs;
        scripts = root.resolve("dev/benchmarks/features");
        directory = prepared.resolve("run");
        processes = new Processes(directory);
        servers = new Servers(directory, prepared.resolve("sidecar/sidecar.jar"));
        Path products = directory.resolve("products.json");
        PlainJedis.JSON.writeValue(products.toFile(), inputs.products(10_000));
        environment.put("BENCH_PRODUCTS", products.toString());
        environment.put("BENCH_REDIS_PORT", "" + redis.port());
    }

    Caller start(Interface measured) throws IOException {
        if (List.of(Interface.proxy, Interface.node, Interface.python).contains(measured)) {
            pod();
        }
        List<String> command =
                switch (measured) {
                    case library -> java("-cp", System.getProperty("java.class.path"), LibraryRows.class.getName());
                    case spring ->
                        java(
                                "-cp",
                                prepared + "/spring/classes:" + prepared + "/spring/lib/*",
                                "io.redtier.benchmarks.annotations.SpringRows");
                    case quarkus -> java("-jar", prepared + "/quarkus/quarkus-run.jar");
                    case proxy, node -> List.of("node", scripts + "/" + measured + ".mjs");
                    case python -> List.of("/usr/bin/python3", "-B", scripts + "/python.py");
                    case plugin ->
                        List.of("node", scripts + "/plugin.mjs", prepared + "/bin/kubectl-redtier", "" + directory);
                };
        return new Caller(command, environment, processes.log("" + measured));
    }

    /** Selects the processes whose CPU time counts for each side. */
    Turns turns(Interface measured, Caller caller) throws IOException {
        return switch (measured) {
            case library, spring, quarkus, plugin ->
                new Turns(caller, redis, List.of(caller.pid()), List.of(caller.pid()));
            case proxy ->
                new Turns(
                        caller,
                        redis,
                        List.of(pod().sidecar.pid(), redis.pid()),
                        ProcessHandle.of(pod().nginx.pid()).stream()
                                .flatMap(parent -> Stream.concat(Stream.of(parent), parent.children()))
                                .map(ProcessHandle::pid)
                                .toList());
            case node, python ->
                new Turns(
                        caller,
                        redis,
                        List.of(caller.pid(), pod().sidecar.pid(), redis.pid()),
                        List.of(caller.pid(), redis.pid()));
        };
    }

    private List<String> java(String... arguments) {
        List<String> command = new ArrayList<>(Processes.java(EARLY_JIT, "-XX:+UseSerialGC", "-Xms512m", "-Xmx512m"));
        command.add("-D" + Inputs.SEED_PROPERTY + "=" + inputs.seed());
        FeaturePolicies.of(redis).forEach((name, value) -> command.add("-D" + name + "=" + value));
        command.addAll(List.of(arguments));
        return command;
    }

    /** One sidecar serves the proxy's rows and both clients. */
    private Pod pod() throws IOException {
        if (pod == null) {
            int port = Processes.freePort();
            Server app = new Server(
                    port, processes.start("app", port, environment, List.of("node", scripts + "/app.mjs", "" + port)));
            PolicyDocument document = FeaturePolicies.ofSidecar(redis);
            int api = Processes.freePort();
            environment.put("REDTIER_JOB_PORT", "" + Processes.freePort());
            environment.put("REDTIER_JOB_TOKEN", "a-token-for-the-benchmark");
            Map<String, String> settings = new HashMap<>(environment);
            settings.putAll(
                    Map.of("REDTIER_API_PORT", "" + api, "REDTIER_JOB_QUEUES", "runs", "JAVA_TOOL_OPTIONS", EARLY_JIT));
            Server sidecar = servers.sidecar("sidecar", app, document, servers.jar(), settings);
            servers.apply(List.of("sidecar"), document);
            pod = new Pod(sidecar, servers.nginx(nginx, app));
            environment.put("REDTIER_API_URL", "http://127.0.0.1:" + api);
            environment.put("BENCH_PROXY_PORTS", sidecar.port() + " " + pod.nginx.port());
        }
        return pod;
    }

    @Override
    public void close() {
        servers.close();
        processes.close();
    }
}
