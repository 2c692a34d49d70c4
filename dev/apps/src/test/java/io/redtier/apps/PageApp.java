package io.redtier.apps;

import static io.redtier.testredis.Waits.LIMIT;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.testredis.ReservedPorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * An application in a folder of its own, run by Maven or from its jar as a page says.
 *
 * @param repository what is not released
 * @param policies   REDTIER_POLICY_DIR; null: not set
 * @param arguments  of Maven or Java
 * @param java       the program that runs the jar, or null to run Maven
 */
record PageApp(Path folder, Path repository, String policies, String arguments, Path java) {

    private static final HttpClient HTTP = HttpClient.newHttpClient();
    /** These JVMs run for seconds, too short for the optimizing compiler to pay off. */
    private static final String JVM_OPTIONS = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

    PageApp(Path folder, Path repository, String policies, String arguments) {
        this(folder, repository, policies, arguments, null);
    }

    /** Returns what the latest run has printed so far. */
    String output() {
        return text(folder.resolve("output.txt"));
    }

    void replace(String file, String text, String by) throws IOException {
        String before = Files.readString(folder.resolve(file));
        assertThat(before).contains(text);
        Files.writeString(folder.resolve(file), before.replace(text, by));
    }

    /** {@return what it prints} */
    String runToItsEnd() throws Exception {
        return runToItsEnd(0);
    }

    String runToItsEnd(int expectedStatus) throws Exception {
        Path output = folder.resolve("output.txt");
        Process process = builder(0, output).start();
        try {
            int status = process.waitFor();
            assertThat(status).as(Files.readString(output)).isEqualTo(expectedStatus);
            return Files.readString(output);
        } finally {
            end(process);
        }
    }

    /** Returns when it answers. */
    Running start() throws IOException {
        int port = ReservedPorts.next();
        Path output = folder.resolve("output.txt");
        Running running = new Running(builder(port, output).start(), port);
        try {
            eventually("the application answers; it printed " + output)
                    .atMost(LIMIT.multipliedBy(2))
                    .until(running::answersOrEnds);
            assertThat(running.process().isAlive()).as(() -> text(output)).isTrue();
            return running;
        } catch (RuntimeException | Error e) {
            running.close();
            throw new IllegalStateException(text(output), e);
        }
    }

    private static String text(Path file) {
        try {
            return Files.readString(file, StandardCharsets.UTF_8);
        } catch (IOException e) {
            return e.toString();
        }
    }

    private String program() throws IOException {
        if (java != null) {
            // With the default timeout, a busy machine can make a call bypass Redis.
            return java + " " + JVM_OPTIONS + " -Dredtier.command-timeout=5s";
        }
        String usual = System.getProperty("maven.repo.local", System.getProperty("user.home") + "/.m2/repository");
        // Concurrent dev modes of Quarkus would compete for one debug port.
        return Path.of("..", "..", "mvnw").toRealPath() + " -B -ntp -Dmaven.repo.local=" + repository
                + " -Ddebug=false -Dmaven.repo.local.tail=" + usual;
    }

    private ProcessBuilder builder(int port, Path output) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", "exec " + program() + " " + arguments)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("SERVER_PORT", Integer.toString(port));
        builder.environment().put("QUARKUS_HTTP_PORT", Integer.toString(port));
        builder.environment().put("SERVER_ADDRESS", "127.0.0.1");
        builder.environment().put("QUARKUS_HTTP_HOST", "127.0.0.1");
        // Else it asks who runs it, and waits for an answer.
        builder.environment().put("QUARKUS_ANALYTICS_DISABLED", "true");
        builder.environment().put("MAVEN_OPTS", JVM_OPTIONS);
        if (policies != null) {
            builder.environment().put("REDTIER_POLICY_DIR", policies);
        }
        return builder;
    }

    private static void end(Process process) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
    }

    /** One that serves HTTP; to be closed. */
    record Running(Process process, int port) implements AutoCloseable {

        private boolean answersOrEnds() throws InterruptedException {
            try {
                get("/");
                return true;
            } catch (IOException e) {
                return !process.isAlive();
            }
        }

        HttpResponse<String> get(String path) throws IOException, InterruptedException {
            return send("GET", path);
        }

        HttpResponse<String> send(String method, String path) throws IOException, InterruptedException {
            return HTTP.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                            .method(method, HttpRequest.BodyPublishers.noBody())
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        }

        @Override
        public void close() {
            end(process);
        }
    }
}
