package io.redtier.runtime.testing;

import io.redtier.testredis.RedisServers;
import io.redtier.testredis.Waits;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import redis.clients.jedis.Jedis;

/** Counts the round trips of clients with MONITOR, without the calls inside scripts. */
public final class RoundTrips {
    private RoundTrips() {}

    /** Returns how many scripts the server has run. */
    public static long scripts(RedisServers.Server server) {
        try (Jedis redis = server.connect()) {
            return calls(redis, "eval\\w*");
        }
    }

    /** Returns how many commands the server has run, including those inside scripts. */
    public static long commands(Jedis redis) {
        return calls(redis, "\\S+");
    }

    private static long calls(Jedis redis, String commands) {
        return Pattern.compile("cmdstat_" + commands + ":calls=(\\d+)")
                .matcher(redis.info("commandstats"))
                .results()
                .mapToLong(calls -> Long.parseLong(calls.group(1)))
                .sum();
    }

    /**
     * The commands that name something which contains {@code text} while the action runs, but for what an instance asks
     * and reports about policies now and then.
     */
    public static List<String> during(RedisServers.Server server, String text, Runnable action) throws IOException {
        return monitor(server, text, false, action);
    }

    /** As {@link #during}, but only the commands inside scripts. */
    public static List<String> insideScripts(RedisServers.Server server, String text, Runnable action)
            throws IOException {
        return monitor(server, text, true, action);
    }

    private static List<String> monitor(RedisServers.Server server, String text, boolean insideScripts, Runnable action)
            throws IOException {
        String end = UUID.randomUUID().toString();
        List<String> seen = new ArrayList<>();
        try (Socket socket = new Socket("127.0.0.1", server.port());
                Jedis redis = server.connect()) {
            // No timeout of a test interrupts a read.
            socket.setSoTimeout((int) Waits.LIMIT.toMillis());
            BufferedReader lines =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            socket.getOutputStream().write("MONITOR\r\n".getBytes(StandardCharsets.US_ASCII));
            if (!"+OK".equals(lines.readLine())) {
                throw new IllegalStateException("the server does not let itself be monitored");
            }
            action.run();
            redis.echo(end);
            String line = lines.readLine();
            while (!line.contains(end)) {
                if (line.contains(text) && line.contains(" lua] ") == insideScripts && !line.contains("\"redtier:")) {
                    seen.add(line);
                }
                line = lines.readLine();
            }
        }
        return seen;
    }
}
