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
            return Pattern.compile("cmdstat_eval\\w*:calls=(\\d+)")
                    .matcher(redis.info("commandstats"))
                    .results()
                    .mapToLong(calls -> Long.parseLong(calls.group(1)))
                    .sum();
        }
    }

    /**
     * The commands that name something which contains {@code text} while the action runs, but for what an instance asks
     * and reports about policies now and then.
     */
    public static List<String> during(RedisServers.Server server, String text, Runnable action) throws IOException {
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
                if (line.contains(text) && !line.contains(" lua] ") && !line.contains("\"redtier:")) {
                    seen.add(line);
                }
                line = lines.readLine();
            }
        }
        return seen;
    }
}
