package io.redtier.testredis;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisProtocol;

/** A real Redis on the standard port of a dedicated loopback address, outside the networks of embedded clusters. */
public final class RedisProcess implements AutoCloseable {
    private static final int PORT = 6379;
    private static final int PATIENCE_MILLIS = 20_000;

    private final String host;
    private final String password;
    private final Process process;

    private RedisProcess(String program, Path directory, String host, String password, List<String> options) {
        this.host = host;
        this.password = password;
        List<String> command =
                new ArrayList<>(List.of(program, "--bind", host, "--port", Integer.toString(PORT), "--save", ""));
        // Other servers identify this one by its source address, which would otherwise be 127.0.0.1.
        command.addAll(List.of("--bind-source-addr", host));
        command.addAll(options);
        this.process = Processes.start(command, directory.resolve(host + ".log"), this::connect);
    }

    /** Starts a server without a password. The options are directives and their values, as redis-server takes them. */
    public static RedisProcess start(Path directory, String... options) {
        return new RedisProcess("redis-server", directory, loopbackAddress(201), null, List.of(options));
    }

    public static RedisProcess withPassword(Path directory, String password, String... options) {
        return withPassword("redis-server", directory, password, options);
    }

    /** Starts another program than the redis-server on PATH, such as {@link ServerLine#program}. */
    public static RedisProcess withPassword(String program, Path directory, String password, String... options) {
        List<String> all = new ArrayList<>(List.of("--requirepass", password));
        all.addAll(List.of(options));
        return new RedisProcess(program, directory, loopbackAddress(200), password, all);
    }

    private static String loopbackAddress(int network) {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        return "127." + network + "." + random.nextInt(1, 250) + "." + random.nextInt(1, 250);
    }

    public String host() {
        return host;
    }

    public String address() {
        return host + ":" + PORT;
    }

    public Process process() {
        return process;
    }

    public Jedis connect() {
        return new Jedis(
                new HostAndPort(host, PORT),
                DefaultJedisClientConfig.builder()
                        .timeoutMillis(PATIENCE_MILLIS)
                        .password(password)
                        .protocol(RedisProtocol.RESP2)
                        .build());
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
