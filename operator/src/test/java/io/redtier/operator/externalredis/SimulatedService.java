package io.redtier.operator.externalredis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.redtier.testredis.RedisProcess;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ServerSocketFactory;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.util.JedisClusterCRC16;

/**
 * A stand-in for a managed service: a real Redis behind a proxy that applies a {@link ServiceProfile}. The proxy replaces a
 * restricted command with a command that produces the service's reply, so replies keep their order and pass through unread.
 */
final class SimulatedService implements AutoCloseable {

    static final String PASSWORD = "of-the-service";

    private static final String SLOTS = "return {{0, 16383, {'127.0.0.1', tonumber(ARGV[1]), string.rep('a', 40)}}}";
    private static final String SHARDS = "return {{'slots', {0, 16383}, 'nodes', {{'id', string.rep('a', 40), 'port',"
            + " tonumber(ARGV[1]), 'ip', '127.0.0.1', 'endpoint', '127.0.0.1', 'role', 'master', 'health', 'online'}}}}";

    private final ServiceProfile profile;
    private final RedisProcess redis;
    private final ServerSocket listener;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Queue<List<String>> received = new ConcurrentLinkedQueue<>();
    /** The hash of each guarded script, by the hash of its original source. */
    private final Map<String, String> guardedHashes = new ConcurrentHashMap<>();

    private final Set<String> violations = ConcurrentHashMap.newKeySet();

    /** @param sockets with or without TLS */
    SimulatedService(ServiceProfile profile, Path directory, ServerSocketFactory sockets) throws IOException {
        this.profile = profile;
        this.redis = RedisProcess.withPassword(directory, PASSWORD);
        this.listener = sockets.createServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
        threads.execute(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    /** Returns the commands that broke the slot rule or the argument limit. */
    Set<String> violations() {
        return violations;
    }

    /** Returns how many commands of clients had an argument that contains this text. */
    long commandsWith(String text) {
        return received.stream()
                .filter(command -> command.stream().anyMatch(word -> word.contains(text)))
                .count();
    }

    /** Connects to the server behind the proxy, which has no restrictions. */
    Jedis backend() {
        return redis.connect();
    }

    /** Returns the commands that clients and their scripts have used. */
    Set<String> commands() {
        try (Jedis jedis = redis.connect()) {
            Stream<String> executed = jedis.info("commandstats")
                    .lines()
                    .filter(line -> line.startsWith("cmdstat_"))
                    .map(line -> line.split("[_|:]", -1)[1].toUpperCase(Locale.ROOT))
                    .filter(command -> !command.equals("ECHO"));
            return Stream.concat(executed, received.stream().map(command -> command.getFirst()
                            .toUpperCase(Locale.ROOT)))
                    .collect(Collectors.toSet());
        }
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                Socket server = new Socket(redis.host(), 6379);
                client.setTcpNoDelay(true);
                server.setTcpNoDelay(true);
                threads.execute(() -> relay(client, server, true));
                threads.execute(() -> relay(server, client, false));
            }
        } catch (IOException closed) {
            threads.shutdown();
        }
    }

    private void relay(Socket from, Socket to, boolean commands) {
        try (from;
                to) {
            InputStream in = new BufferedInputStream(from.getInputStream());
            OutputStream out = to.getOutputStream();
            if (!commands) {
                in.transferTo(out);
                return;
            }
            while (true) {
                StringBuilder wire = new StringBuilder();
                List<String> command = replaced(read(in));
                wire.append('*').append(command.size()).append("\r\n");
                command.forEach(word -> wire.append("$" + word.length() + "\r\n" + word + "\r\n"));
                out.write(wire.toString().getBytes(ISO_8859_1));
            }
        } catch (IOException closed) {
            // One side has disconnected, and closing both sockets tells the other.
        }
    }

    private List<String> replaced(List<String> command) {
        String name = command.get(0).toUpperCase(Locale.ROOT);
        String full = command.size() == 1 ? name : name + " " + command.get(1).toUpperCase(Locale.ROOT);
        received.add(command);
        if (profile.disabled().contains(name) || profile.disabled().contains(full)) {
            return error("ERR unknown command '" + name + "'");
        }
        if (command.size() - 1 > profile.mostArguments()) {
            violations.add(name + " with " + (command.size() - 1) + " arguments");
            return error("ERR too many arguments");
        }
        if (profile.singleSlot() && name.startsWith("EVAL")) {
            List<String> keys = command.subList(3, 3 + Integer.parseInt(command.get(2)));
            if (keys.isEmpty() && profile.scripts().needsSlot()) {
                violations.add("script without a key");
                return error("ERR Lua scripts without any input keys are not supported");
            }
            if (keys.stream().map(JedisClusterCRC16::getSlot).distinct().count() > 1) {
                violations.add("script with " + keys.get(0));
                return error("CROSSSLOT Keys in request don't hash to the same slot");
            }
        }
        return switch (full) {
            case "INFO" -> List.of("ECHO", info());
            case "CLUSTER INFO" -> List.of("ECHO", "cluster_state:ok\r\n");
            case "CLUSTER SLOTS" -> List.of("EVAL", SLOTS, "0", Integer.toString(port()));
            case "CLUSTER SHARDS" -> List.of("EVAL", SHARDS, "0", Integer.toString(port()));
            default -> name.startsWith("EVAL") ? guarded(name, command) : command;
        };
    }

    private List<String> guarded(String name, List<String> command) {
        List<String> guarded = new ArrayList<>(command);
        String script = command.get(1);
        if (name.startsWith("EVALSHA")) {
            guarded.set(1, guardedHashes.getOrDefault(script, script));
        } else {
            guarded.set(1, profile.scripts().applyTo(script, profile.infoSections()));
            guardedHashes.put(sha1(script), sha1(guarded.get(1)));
        }
        return guarded;
    }

    private static String sha1(String source) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(source.getBytes(ISO_8859_1)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private String info() {
        try (Jedis jedis = redis.connect()) {
            String info = Stream.of(jedis.info().split("(?=# )"))
                    .filter(section -> profile.infoSections().isEmpty()
                            || profile.infoSections().stream().anyMatch(name -> section.startsWith("# " + name)))
                    .collect(Collectors.joining());
            return profile.clusterMode() ? info.replace("cluster_enabled:0", "cluster_enabled:1") : info;
        }
    }

    private static List<String> error(String message) {
        return List.of("EVAL", "return redis.error_reply(ARGV[1])", "0", message);
    }

    private static List<String> read(InputStream in) throws IOException {
        List<String> words = new ArrayList<>();
        for (int left = length(in); left > 0; left--) {
            words.add(new String(in.readNBytes(length(in)), ISO_8859_1));
            in.skipNBytes(2);
        }
        return words;
    }

    /** Reads the line that starts an array or a string. */
    private static int length(InputStream in) throws IOException {
        in.skipNBytes(1);
        int length = 0;
        for (int digit = in.read(); digit >= '0'; digit = in.read()) {
            length = 10 * length + digit - '0';
        }
        in.skipNBytes(1);
        return length;
    }

    @Override
    public void close() throws IOException {
        listener.close();
        redis.close();
    }
}
