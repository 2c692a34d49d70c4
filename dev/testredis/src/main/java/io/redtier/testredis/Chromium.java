package io.redtier.testredis;

import static io.redtier.testredis.Waits.eventually;
import static org.junit.jupiter.api.Assumptions.abort;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** One tab of a headless Chromium, driven by the DevTools protocol; ends with {@link #close} or with this process. */
public final class Chromium implements AutoCloseable {
    /** A path, where the program is not on PATH. */
    private static final String SETTING = "CHROMIUM";

    private static final List<String> NAMES = List.of("chromium", "chromium-browser", "google-chrome");
    private static final long ANSWER_SECONDS = 120;

    private final ObjectMapper json = new ObjectMapper();
    private final Map<Integer, CompletableFuture<JsonNode>> waiting = new ConcurrentHashMap<>();
    private final AtomicInteger calls = new AtomicInteger();
    private final Path folder;
    private final Process process;
    private final Thread closer;
    private final WebSocket tab;

    private Chromium(Path program) throws IOException {
        folder = Files.createTempDirectory("redtier-chromium");
        // What it writes about missing hardware helps nobody. In containers it is often root, which its sandbox
        // refuses.
        process = new ProcessBuilder(
                        program.toString(),
                        "--headless=new",
                        "--no-sandbox",
                        "--disable-gpu",
                        "--disable-dev-shm-usage",
                        "--disable-background-networking",
                        // Else it takes the page for one that nobody sees, and lets it starve on a busy machine.
                        "--disable-renderer-backgrounding",
                        "--disable-backgrounding-occluded-windows",
                        "--disable-background-timer-throttling",
                        "--no-first-run",
                        "--remote-debugging-port=0",
                        "--user-data-dir=" + folder,
                        "about:blank")
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        closer = new Thread(this::kill);
        Runtime.getRuntime().addShutdownHook(closer);
        tab = connect();
    }

    /** The program, if this machine has it. */
    private static Optional<Path> program() {
        String given = System.getenv(SETTING);
        if (given != null && !given.isBlank()) {
            return Optional.of(Path.of(given));
        }
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .flatMap(folder -> NAMES.stream().map(name -> Path.of(folder, name)))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** Starts the browser, or skips the running test if Chromium is not installed. */
    public static Chromium startOrSkip() {
        Path program = program().orElseGet(() -> abort("no chromium on PATH, nor in " + SETTING));
        try {
            return new Chromium(program);
        } catch (IOException e) {
            throw new UncheckedIOException(program + " does not start", e);
        }
    }

    private WebSocket connect() {
        Path portFile = folder.resolve("DevToolsActivePort");
        String port = eventually("the port of Chromium")
                .ignoreExceptions()
                .until(() -> Files.readAllLines(portFile), lines -> lines.size() == 2)
                .get(0);
        HttpClient client = HttpClient.newHttpClient();
        HttpRequest tabList = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/json/list"))
                .build();
        JsonNode tabs = eventually("the first tab")
                .ignoreExceptions()
                .until(
                        () -> json.readTree(client.send(tabList, HttpResponse.BodyHandlers.ofString())
                                .body()),
                        all -> !all.isEmpty());
        return client.newWebSocketBuilder()
                .buildAsync(URI.create(tabs.get(0).get("webSocketDebuggerUrl").asText()), new Answers())
                .join();
    }

    private final class Answers implements WebSocket.Listener {
        private final StringBuilder text = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
            text.append(part);
            if (last) {
                hear(text.toString());
                text.setLength(0);
            }
            socket.request(1);
            return null;
        }
    }

    private void hear(String message) {
        try {
            JsonNode answer = json.readTree(message);
            CompletableFuture<JsonNode> call = waiting.remove(answer.path("id").asInt(-1));
            if (call != null) {
                call.complete(answer);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Calls a method of the protocol. */
    public JsonNode call(String method, Map<String, ?> parameters) {
        int id = calls.incrementAndGet();
        CompletableFuture<JsonNode> answer = new CompletableFuture<>();
        waiting.put(id, answer);
        try {
            tab.sendText(json.writeValueAsString(Map.of("id", id, "method", method, "params", parameters)), true)
                    .join();
            JsonNode result = answer.get(ANSWER_SECONDS, TimeUnit.SECONDS);
            if (result.has("error")) {
                throw new AssertionError(method + ": " + result.get("error"));
            }
            return result.get("result");
        } catch (Exception e) {
            throw new AssertionError(method + " is not answered", e);
        }
    }

    /** The value of an expression in the page, awaited if it is a promise. */
    public JsonNode evaluate(String script) {
        JsonNode result =
                call("Runtime.evaluate", Map.of("expression", script, "awaitPromise", true, "returnByValue", true));
        if (result.has("exceptionDetails")) {
            throw new AssertionError(result.get("exceptionDetails").toString());
        }
        return result.get("result").path("value");
    }

    /** What an element of the page shows. */
    public String text(String selector) {
        return evaluate("document.querySelector(" + json.valueToTree(selector) + ")?.innerText ?? ''")
                .asText();
    }

    private void kill() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        process.onExit().join();
    }

    @Override
    public void close() {
        tab.abort();
        kill();
        Runtime.getRuntime().removeShutdownHook(closer);
        // A helper of it may still be writing there.
        eventually("the files of Chromium are gone").ignoreExceptions().until(() -> {
            if (Files.exists(folder)) {
                try (Stream<Path> files = Files.walk(folder)) {
                    for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                        Files.delete(file);
                    }
                }
            }
            return true;
        });
    }
}
