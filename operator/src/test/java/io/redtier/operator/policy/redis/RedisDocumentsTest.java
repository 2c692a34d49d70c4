package io.redtier.operator.policy.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.operator.connection.Transport;
import io.redtier.operator.policy.Settings;
import io.redtier.operator.policy.model.ClusterEndpoint;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.exceptions.JedisDataException;

class RedisDocumentsTest {

    private static final String NODE = "127.198.0.1";
    private static final String STRANGER = "127.198.0.2";
    private static final int PORT = 6379;

    /** A node that leaves each script to the stranger, and takes everything else. */
    private static void answer(ServerSocket server) {
        try (Socket client = server.accept()) {
            BufferedReader lines =
                    new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                int words = Integer.parseInt(line.substring(1));
                String command = "";
                for (int i = 0; i < words; i++) {
                    lines.readLine();
                    String word = lines.readLine();
                    command = i == 0 ? word : command;
                }
                String reply =
                        switch (command) {
                            case "HELLO" -> "*2\r\n$5\r\nproto\r\n:2";
                            case "EVAL" -> "-MOVED 1 " + STRANGER + ":" + PORT;
                            default -> "+OK";
                        };
                client.getOutputStream().write((reply + "\r\n").getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void nobodyIsFollowedToWhoIsNoNodeAndShownThePassword() throws IOException {
        RedisDocuments documents = new RedisDocuments(Settings.with(Map.of()).operator());
        try (ServerSocket node = new ServerSocket(PORT, 1, InetAddress.getByName(NODE));
                ServerSocket stranger = new ServerSocket(PORT, 1, InetAddress.getByName(STRANGER))) {
            stranger.setSoTimeout(1);
            new Thread(() -> answer(node)).start();

            assertThatThrownBy(() -> documents.readHash(
                            new ClusterEndpoint(List.of(NODE), List.of(), "secret", Transport.PLAIN), "reports"))
                    .isInstanceOf(JedisDataException.class)
                    .hasMessageContaining(STRANGER)
                    .hasMessageContaining("not a node of this RedisCluster");
            assertThatThrownBy(stranger::accept).as("nobody has connected").hasMessageContaining("timed out");
        }
        assertThat(new ClusterEndpoint(List.of(NODE), List.of(STRANGER), "secret", Transport.PLAIN).hasNode(STRANGER))
                .isTrue();
    }
}
