package io.redtier.apps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * An application in a folder of its own, run by Maven as a page says.
 *
 * @param repository what is not released
 * @param policies   REDTIER_POLICY_DIR; null: not set
 * @param arguments  of Maven
 */
record PageApp(Path folder, Path repository, String policies, String arguments) {

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    void replace(String file, String text, String by) throws IOException {
        String before = Files.readString(folder.resolve(file));
        assertThat(before).contains(text);
        Files.writeString(folder.resolve(file), before.replace(text, by));
    }

    /** {@return what it prints} */
    String runToItsEnd() throws Exception {
        Path output = folder.resolve("output.txt");
        Process process = builder(0, output).start();
        try {
            int status = process.waitFor();
            assertThat(status).as(Files.readString(output)).isZero();
            return Files.readString(output);
        } finally {
            end(process);
        }
    }

    /** Returns when it answers. */
    Running start() throws IOException {
        int port;
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        Path output = folder.resolve("output.txt");
        Running running = new Running(builder(port, output).start(), port);
        try {
            await().alias("the application answers; it printed " + output)
                    .atMost(Duration.ofMinutes(4))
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

    private ProcessBuilder builder(int port, Path output) throws IOException {
        String usual = System.getProperty("maven.repo.local", System.getProperty("user.home") + "/.m2/repository");
        String line = "exec " + Path.of("..", "..", "mvnw").toRealPath() + " -B -ntp -Dmaven.repo.local=" + repository
                + " -Dmaven.repo.local.tail=" + usual + " " + arguments;
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", line)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("SERVER_PORT", Integer.toString(port));
        builder.environment().put("QUARKUS_HTTP_PORT", Integer.toString(port));
        // Else it asks who runs it, and waits for an answer.
        builder.environment().put("QUARKUS_ANALYTICS_DISABLED", "true");
        // Maven runs for seconds here, too short for the optimizing compiler to pay off.
        builder.environment().put("MAVEN_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
        if (policies != null) {
            builder.environment().put("REDTIER_POLICY_DIR", policies);
        }
        return builder;
    }

    private static void end(Process process) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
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
            return HTTP.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        }

        @Override
        public void close() {
            end(process);
        }
    }
}
