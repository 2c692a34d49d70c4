package io.redtier.kubectl.kube;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Asks the API server as a person would: by kubectl, which has started this program and knows each way to log in. It is also
 * several times quicker than a client in Java, which has to be loaded first. Thread-safe.
 */
public final class Kubectl {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** What kubectl itself needs, and what it asks the server about its kinds, besides the answer. */
    private static final Duration MARGIN = Duration.ofSeconds(5);

    private final List<String> options;
    private final Target target;

    public Kubectl(Target target) {
        this.target = target;
        this.options = new ArrayList<>();
        option("--context", target.context());
        option("--kubeconfig", target.kubeconfig());
    }

    private void option(String name, Object value) {
        if (value != null) {
            options.add(name + "=" + value);
        }
    }

    /** The same for all namespaces. */
    public Kubectl inAllNamespaces() {
        return new Kubectl(new Target(target.kubeconfig(), target.context(), null, true, target.timeout()));
    }

    /** Returns the same client for another namespace. */
    public Kubectl inNamespace(String namespace) {
        return new Kubectl(new Target(target.kubeconfig(), target.context(), namespace, false, target.timeout()));
    }

    /** Returns the object of this name; empty if it or its namespace does not exist. */
    public Optional<JsonNode> find(String resource, String name) {
        try {
            return Optional.of(read(List.of("get", resource, "--output=json", "--", name)));
        } catch (PluginFailure e) {
            if (e.exitCode() != ExitCode.NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** The objects of a kind where the command is to look. */
    public List<JsonNode> list(String kind, String... selection) {
        List<String> arguments = new ArrayList<>(List.of("get", kind, "--output=json"));
        Collections.addAll(arguments, selection);
        if (target.allNamespaces()) {
            arguments.add("--all-namespaces");
        }
        List<JsonNode> items = new ArrayList<>();
        read(arguments).path("items").forEach(items::add);
        if (items.isEmpty() && !target.allNamespaces()) {
            requireNamespace();
        }
        return items;
    }

    /** Returns the objects of a kind whose CRD may be missing; empty if the user has no permission to list them. */
    public Optional<List<JsonNode>> listIfAllowed(String kind) {
        List<String> arguments = new ArrayList<>(List.of("get", kind, "--output=json"));
        if (target.allNamespaces()) {
            arguments.add("--all-namespaces");
        }
        try {
            return Optional.of(read(arguments).path("items").valueStream().toList());
        } catch (PluginFailure e) {
            if (e.getMessage().equals(Failures.NO_CRD)) {
                return Optional.of(List.of());
            }
            if (e.getMessage().startsWith(Failures.DENIED)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** API servers list what a namespace has that does not exist: nothing. */
    private void requireNamespace() {
        String namespace = namespace();
        try {
            run(List.of("get", "namespace", namespace, "--output=name"));
        } catch (PluginFailure e) {
            // Not everybody may read namespaces, and then an empty list is the answer.
            if (e.exitCode() == ExitCode.NOT_FOUND) {
                throw new PluginFailure(ExitCode.NOT_FOUND, "there is no namespace '" + namespace + "'");
            }
        }
    }

    /** The object of this name; if there is none, the failure names the nearest. */
    public JsonNode get(Kind kind, String name) {
        try {
            return read(List.of("get", kind.resource(), name, "--output=json"));
        } catch (PluginFailure e) {
            if (e.exitCode() != ExitCode.NOT_FOUND) {
                throw e;
            }
            throw Names.unknown(
                    kind + " '" + name + "' in namespace " + namespace(),
                    name,
                    list(kind.resource()).stream().map(Kubectl::name).toList());
        }
    }

    private JsonNode read(List<String> arguments) {
        String answer = run(arguments);
        try {
            return JSON.readTree(answer);
        } catch (JsonProcessingException e) {
            throw new PluginFailure(
                    ExitCode.FAILED, "the output of kubectl " + arguments.get(0) + " is not valid JSON");
        }
    }

    public static String name(JsonNode object) {
        return object.at("/metadata/name").asText();
    }

    public static String namespace(JsonNode object) {
        return object.at("/metadata/namespace").asText();
    }

    /** Creates an object, which only the API server validates. */
    public void create(JsonNode object) {
        run(List.of("create", "--validate=false", "--filename=-"), object.toString());
    }

    /** Asks the operator for something by an annotation. */
    public void annotate(Kind kind, String name, String annotation, String value) {
        run(List.of("annotate", kind.resource(), name, "--overwrite", annotation + "=" + value));
    }

    /**
     * Sets an annotation, and returns false instead if the object has changed since it was read.
     *
     * @param value null removes the annotation
     */
    public boolean annotateIfUnchanged(Kind kind, JsonNode object, String annotation, String value) {
        ObjectNode patch = JSON.createObjectNode();
        patch.putObject("metadata")
                .put("resourceVersion", object.at("/metadata/resourceVersion").asText())
                .putObject("annotations")
                .put(annotation, value);
        try {
            run(List.of(
                    "patch",
                    kind.resource(),
                    name(object),
                    "--type=merge",
                    "--field-manager=kubectl-annotate",
                    "--patch=" + patch));
            return true;
        } catch (PluginFailure e) {
            if (e.getMessage().startsWith(Failures.CONFLICT)) {
                return false;
            }
            throw e;
        }
    }

    /** The namespace to look at. */
    public String namespace() {
        return Optional.ofNullable(target.namespace())
                .or(() -> Optional.of(run(List.of("config", "view", "--minify", "--output=jsonpath={..namespace}")))
                        .filter(text -> !text.isEmpty()))
                .orElse("default");
    }

    /** {@return what kubectl prints} */
    public String run(List<String> arguments) {
        return run(arguments, "");
    }

    private String run(List<String> arguments, String input) {
        List<String> command = command(arguments);
        command.add(1, "--request-timeout=" + target.timeout().toMillis() + "ms");
        return start(new ProcessBuilder(command), process -> output(process, input));
    }

    /**
     * Runs kubectl on the standard streams of this process, without a time limit, and returns its exit code.
     *
     * @param withInput if false, kubectl gets an empty input that stays open until this process exits
     */
    public int attach(List<String> arguments, boolean withInput) {
        ProcessBuilder builder = new ProcessBuilder(command(arguments)).inheritIO();
        if (!withInput) {
            builder.redirectInput(ProcessBuilder.Redirect.PIPE);
        }
        return start(builder, process -> {
            Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
            return process.waitFor();
        });
    }

    private List<String> command(List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(Optional.ofNullable(System.getenv("KUBECTL")).orElse("kubectl"));
        command.addAll(options);
        if (target.namespace() != null) {
            command.add("--namespace=" + target.namespace());
        }
        command.addAll(arguments);
        return command;
    }

    /** Waits for the result of a process. */
    private interface Completion<T> {
        T of(Process process) throws IOException, InterruptedException;
    }

    private static <T> T start(ProcessBuilder builder, Completion<T> completion) {
        try {
            return completion.of(builder.start());
        } catch (IOException e) {
            throw new PluginFailure(ExitCode.FAILED, "cannot start kubectl: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new PluginFailure(ExitCode.FAILED, "interrupted");
        }
    }

    private String output(Process process, String input) throws IOException, InterruptedException {
        try {
            try (OutputStream in = process.getOutputStream()) {
                in.write(input.getBytes(StandardCharsets.UTF_8));
            }
            // Not in the common pool, which has a single thread on two CPUs.
            CompletableFuture<String> out = CompletableFuture.supplyAsync(
                    () -> text(process.getInputStream()), Thread.ofPlatform().daemon()::start);
            CompletableFuture<String> err = CompletableFuture.supplyAsync(
                    () -> text(process.getErrorStream()), Thread.ofPlatform().daemon()::start);
            long patience = target.timeout().plus(MARGIN).toMillis();
            if (!process.waitFor(patience, TimeUnit.MILLISECONDS)) {
                throw new PluginFailure(
                        ExitCode.FAILED,
                        "the API server does not respond in time; increase --request-timeout to wait longer");
            }
            if (process.exitValue() != 0) {
                String said = err.join();
                // As several versions say it.
                throw said.contains("context \"" + target.context() + "\" does not exist")
                                || said.contains("not found for specified context: " + target.context())
                        ? unknownContext()
                        : Failures.of(said);
            }
            return out.join();
        } finally {
            process.destroyForcibly();
        }
    }

    private PluginFailure unknownContext() {
        Target others = new Target(target.kubeconfig(), null, null, false, target.timeout());
        return Names.unknown(
                "context '" + target.context() + "' in the kubeconfig",
                target.context(),
                new Kubectl(others)
                        .run(List.of("config", "get-contexts", "--output=name"))
                        .lines()
                        .toList());
    }

    private static String text(InputStream stream) {
        try {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
