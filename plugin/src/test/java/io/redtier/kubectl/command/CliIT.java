package io.redtier.kubectl.command;

import static io.redtier.testredis.Waits.LIMIT;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.devcluster.EmbeddedClusterBuilder;
import io.redtier.devcluster.EmbeddedClusterExtension;
import io.redtier.kubectl.Main;
import io.redtier.kubectl.command.Program.Result;
import io.redtier.testredis.NeedsServers;
import io.redtier.testredis.ServerLine;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs {@code cli} as a process, because kubectl inherits its standard streams. */
class CliIT {
    private static final String IMAGE = "redis:7.0";

    @RegisterExtension
    static final EmbeddedClusterExtension KUBERNETES = kubernetes();

    private static CliPods pods;

    @TempDir
    Path directory;

    private static EmbeddedClusterExtension kubernetes() {
        EmbeddedClusterBuilder builder = EmbeddedCluster.builder().crds(Path.of("../crds"));
        return new EmbeddedClusterExtension(
                ServerLine.images().map(builder::images).orElse(builder));
    }

    @BeforeAll
    static void startPods() {
        Program.assumeKubectl();
        pods = new CliPods(KUBERNETES.cluster().client());
        pods.createCluster("shop", "mode: Standalone", "tls");
        pods.createPod("shop", "shop-0", "redis", IMAGE, CliPods.SECURED);
        pods.createCluster("open", "mode: Sentinel, replicas: 1", "");
        pods.createPod("open", "open-0", "redis", IMAGE, "--replicaof $POD_IP 1");
        pods.createPod("open", "open-1", "redis", IMAGE, "");
        pods.createPod("open", "open-sentinel-0", "sentinel", IMAGE, "--sentinel");
        List.of("shop-0", "open-0", "open-1", "open-sentinel-0").forEach(pods::awaitAddress);
    }

    @Test
    void argumentsStayText() throws Exception {
        String file = "@" + Files.writeString(directory.resolve("file"), "content");

        Result result =
                cli("", "shop", "--", "EVAL", "return ARGV", "0", "a  b", "$(id);'\"*", "", file, "--help", "--");

        assertThat(result).isEqualTo(new Result(0, "a  b\n$(id);'\"*\n\n" + file + "\n--help\n--\n", ""));
    }

    @Test
    void aPayloadComesFromRedisWholeAndSafeForATerminal() throws Exception {
        pods.createQueue("worker", "shop");
        String id = "a \"$(id)\" *";
        String large = "x".repeat(1_000_000);
        String payload = "{\"to\":\n\"ä\u009b\u202e\\u001b\\\\\",\"sum\":1.10,\"text\":\"" + large + "\"} \t \t";
        String safe = "{\"to\": \"ä\\u009b\\u202e\\u001b\\\\\",\"sum\":1.10,\"text\":\"" + large + "\"}";
        String key = "worker:queue:{mails}:job:";
        cli(payload, "shop", "--", "-x", "HSET", key + id, "state", "Dead", "error", "no\033[2J", "payload");
        cli("", "shop", "--", "HSET", key + "broken", "state", "Dead", "payload", "\033[2J");
        Program plugin = new Program(KUBERNETES.cluster().kubeconfig());

        assertThat(plugin.run("queue", "payload", "worker", "mails", id)).isEqualTo(new Result(0, safe + "\n", ""));
        assertThat(plugin.run("queue", "payload", "worker", "mails", id, "-o", "json")
                        .out())
                .isEqualTo("{\"id\":\"a \\\"$(id)\\\" *\",\"state\":\"Dead\",\"error\":\"no\\u001B[2J\",\"payload\":"
                        + safe + "}\n");
        assertThat(plugin.run("queue", "payload", "worker", "mails", "broken").out())
                .isEqualTo("\"\\u001B[2J\"\n");
        assertFails(plugin.run("queue", "payload", "worker", "mails", "other"), 4, "no unfinished job 'other'");
    }

    @Test
    void readsTheInputAndReportsAnErrorReply() throws Exception {
        assertThat(cli("text", "shop", "--", "-x", "SET", "key")).isEqualTo(new Result(0, "OK\n", ""));

        assertFails(cli("", "shop", "--", "INCR", "key"), 1, "ERR value is not an integer");
    }

    @Test
    void waitsForASlowServerAndFailsIfItHangs() throws Exception {
        assertThat(cli("CLIENT PAUSE 2500\nPING\nCLIENT PAUSE 600000\n", "open", "--pod=open-1"))
                .isEqualTo(new Result(0, "OK\nPONG\nOK\n", ""));

        assertFails(
                cli("", "open", "--pod=open-1", "--connect-timeout=1s", "--", "PING"),
                1,
                "pod open-1 did not reply within 1 s");
    }

    @Test
    void reachesASentinelButNoFormerPrimary() throws Exception {
        assertThat(cli("", "open", "--sentinel", "--", "ROLE").out()).startsWith("sentinel");

        assertFails(cli("", "open", "--", "PING"), 3, "pod open-0 is a replica");
    }

    @Test
    void showsNoPasswordAndStopsTheClientWithThePlugin() throws Exception {
        Process plugin = start("", "shop", "--", "BLPOP", "nothing", "0");
        try {
            eventually().until(CliIT::blockedProcesses, lines -> lines.stream()
                    .anyMatch(line -> line.matches("\\S*redis-cli .*")));
            assertThat(blockedProcesses()).noneMatch(line -> line.contains(CliPods.PASSWORD));
        } finally {
            plugin.destroyForcibly();
        }
        eventually().until(CliIT::blockedProcesses, List::isEmpty);
    }

    @Test
    void followsARedirectionWhileTlsIsBeingTurnedOn() throws Exception {
        pods.createCluster("wide", "mode: Cluster, shards: 3", "either");
        pods.createPod("wide", "wide-0", "redis", IMAGE, CliPods.SECURED + " --cluster-enabled yes");
        pods.createPod("wide", "wide-1", "redis", IMAGE, CliPods.SECURED + " --cluster-enabled yes");
        String join = "CLUSTER ADDSLOTSRANGE 0 16383\nCLUSTER MEET " + pods.awaitAddress("wide-0") + " 6379\n";
        pods.awaitAddress("wide-1");
        assertThat(cli(join, "wide", "--pod=wide-1")).isEqualTo(new Result(0, "OK\nOK\n", ""));

        eventually().until(() -> cli("", "wide", "--", "SET", "key", "1"), new Result(0, "OK\n", "")::equals);

        pods.createQueue("sharded", "wide");
        cli("", "wide", "--", "HSET", "worker:queue:{mails}:job:1", "state", "Dead", "payload", "[1]");
        assertThat(new Program(KUBERNETES.cluster().kubeconfig()).run("queue", "payload", "sharded", "mails", "1"))
                .isEqualTo(new Result(0, "[1]\n", ""));
    }

    @Slow
    @NeedsServers
    @ParameterizedTest
    @MethodSource("io.redtier.testredis.ServerLine#recommended")
    void usesTheClientOfEachServer(ServerLine server) throws Exception {
        String name = server.name().toLowerCase(Locale.ROOT).replace('_', '-');
        pods.createCluster(name, "mode: Standalone", "either");
        pods.createPod(name, name + "-0", "redis", server.image(), CliPods.SECURED);
        pods.awaitAddress(name + "-0");

        assertThat(cli("", name, "--", "INFO", "server").out()).contains("_version:" + server.version());
        assertFails(cli("", name, "--", "GET"), 1, "wrong number of arguments");
    }

    private static List<String> blockedProcesses() {
        return ProcessHandle.current()
                .descendants()
                .flatMap(process -> process.info().commandLine().stream())
                .filter(line -> line.contains("BLPOP nothing"))
                .toList();
    }

    private static void assertFails(Result result, int exitCode, String message) {
        assertThat(result.err()).contains(message);
        assertThat(result).extracting(Result::exitCode, Result::out).containsExactly(exitCode, "");
    }

    private Result cli(String input, String... arguments) throws IOException, InterruptedException {
        Process process = start(input, arguments);
        try {
            assertThat(process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS))
                    .as("the plugin exits")
                    .isTrue();
            return new Result(
                    process.exitValue(),
                    Files.readString(directory.resolve("out")),
                    Files.readString(directory.resolve("err")));
        } finally {
            process.destroy();
        }
    }

    private Process start(String input, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "cli",
                "--request-timeout=1m",
                "--kubeconfig=" + KUBERNETES.cluster().kubeconfig()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectInput(Files.writeString(directory.resolve("in"), input).toFile())
                .redirectOutput(directory.resolve("out").toFile())
                .redirectError(directory.resolve("err").toFile());
        // The JVM would announce these variables on the standard error.
        builder.environment().keySet().removeAll(Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"));
        return builder.start();
    }
}
