package io.redtier.testredis;

import static io.redtier.testredis.Waits.eventually;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import redis.clients.jedis.Jedis;

/** Real redis-server and sentinel processes on free loopback ports, all killed at the end, also if the JVM is ended. */
public final class RedisServers implements AutoCloseable {
    private static final String LOOPBACK = "127.0.0.1";
    private static final int PATIENCE_MILLIS = 20_000;

    private final Path directory;
    private final String password;
    private final List<Process> processes = new ArrayList<>();

    /** Servers without a password. */
    public RedisServers() {
        this("");
    }

    /** Servers, replicas and sentinels that all ask for the password. */
    public RedisServers(String password) {
        this.password = password;
        try {
            directory = Files.createTempDirectory("redtier-redis");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** One process and its port. */
    public record Server(Process process, int port, String password) {
        public Jedis connect() {
            return RedisServers.connect(port, password);
        }

        public void kill() {
            process.destroyForcibly().onExit().join();
        }

        /** Stops it from answering; its connections stay. */
        public void suspend() {
            Processes.signal(process, "STOP");
        }

        /** Lets it go on after {@link #suspend}. */
        public void resume() {
            Processes.signal(process, "CONT");
        }

        public String address() {
            return LOOPBACK + ":" + port;
        }
    }

    public Server primary() {
        return redis(ReservedPorts.next(), List.of());
    }

    /** A primary of another program that speaks Redis' protocol, such as one of {@link #others}. */
    public Server primaryOf(String program) {
        return redis(program, ReservedPorts.next(), List.of());
    }

    /** Returns the programs of those {@link ServerLine#others} that are installed. */
    public static List<String> others() {
        return ServerLine.others()
                .filter(ServerLine::isHere)
                .map(ServerLine::program)
                .toList();
    }

    public Server restart(Server killed) {
        return restart("redis-server", killed);
    }

    /** The same with another program, as it was started. */
    public Server restart(String program, Server killed) {
        return redis(program, killed.port(), List.of());
    }

    public Server replicaOf(Server primary) {
        Server replica =
                redis(ReservedPorts.next(), List.of("--replicaof", LOOPBACK, Integer.toString(primary.port())));
        awaitInSync(replica);
        return replica;
    }

    public static void awaitInSync(Server replica) {
        eventually("the replica is in sync").until(() -> {
            try (Jedis redis = replica.connect()) {
                return redis.info("replication").contains("master_link_status:up");
            }
        });
    }

    /** A node of a Redis Cluster that knows no other yet. */
    public Server clusterNode() {
        int port = ReservedPorts.nextWithBus();
        List<String> options = new ArrayList<>(List.of("--cluster-enabled", "yes", "--cluster-node-timeout", "2000"));
        options.addAll(List.of("--cluster-require-full-coverage", "no"));
        options.addAll(List.of("--cluster-config-file", "nodes-" + port + ".conf"));
        return redis(port, options);
    }

    /** Three sentinels that know each other and the replicas of the primary. */
    public List<Server> sentinels(String name, Server primary, int replicas) {
        List<Server> sentinels = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            sentinels.add(sentinel(name, primary));
        }
        for (Server sentinel : sentinels) {
            eventually("the sentinels know all nodes").until(() -> {
                try (Jedis redis = sentinel.connect()) {
                    return redis.sentinelSentinels(name).size() == 2
                            && redis.sentinelReplicas(name).size() == replicas;
                }
            });
        }
        return sentinels;
    }

    private Server redis(int port, List<String> more) {
        return redis("redis-server", port, more);
    }

    private Server redis(String program, int port, List<String> more) {
        List<String> command = new ArrayList<>(List.of(program, "--port", Integer.toString(port)));
        command.addAll(List.of("--save", "", "--appendonly", "no", "--repl-diskless-sync-delay", "0"));
        command.addAll(List.of("--bind", LOOPBACK, "--dir", directory.toString()));
        if (!password.isEmpty()) {
            command.addAll(List.of("--requirepass", password, "--masterauth", password));
        }
        command.addAll(more);
        return start(command, port);
    }

    private Server sentinel(String name, Server primary) {
        int port = ReservedPorts.next();
        Path config = directory.resolve("sentinel-" + port + ".conf");
        try {
            Files.writeString(
                    config,
                    """
                    port %s
                    bind %s
                    dir %s
                    sentinel monitor %s %s %s 2
                    sentinel down-after-milliseconds %s 5000
                    sentinel failover-timeout %s 5000
                    """.formatted(port, LOOPBACK, directory, name, LOOPBACK, primary.port(), name, name)
                            + sentinelPassword(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return start(List.of("redis-server", config.toString(), "--sentinel"), port);
    }

    private String sentinelPassword(String name) {
        return password.isEmpty()
                ? ""
                : "requirepass %s%nsentinel auth-pass %s %s%n".formatted(password, name, password);
    }

    private Server start(List<String> command, int port) {
        Process process = Processes.start(command, directory.resolve(port + ".log"), () -> connect(port, password));
        processes.add(process);
        return new Server(process, port, password);
    }

    static Jedis connect(int port, String password) {
        Jedis redis = new Jedis(LOOPBACK, port, PATIENCE_MILLIS);
        if (!password.isEmpty()) {
            redis.auth(password);
        }
        return redis;
    }

    @Override
    public void close() throws IOException {
        processes.forEach(Process::destroyForcibly);
        for (Process process : processes) {
            process.onExit().join();
        }
        try (var files = Files.walk(directory)) {
            for (Path file : files.sorted(java.util.Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
