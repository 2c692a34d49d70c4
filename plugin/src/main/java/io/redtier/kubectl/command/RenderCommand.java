package io.redtier.kubectl.command;

import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.PluginFailure;
import io.redtier.manifests.check.CheckOptions;
import io.redtier.manifests.check.Report;
import io.redtier.manifests.read.SourceFile;
import io.redtier.manifests.render.LocalRedis;
import io.redtier.manifests.render.PolicyDirectory;
import io.redtier.manifests.render.WorkloadDocument;
import io.redtier.runtime.document.PolicyDocument;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Writes the policy document of a workload from manifests. */
@Command(
        name = "render",
        description = "Writes the policy document of a workload from manifests, for a sidecar or the library outside of"
                + " Kubernetes. Needs no cluster. Keeps the previous document if a manifest has an error.")
final class RenderCommand implements Callable<Integer> {

    /** A change needs two polls here and up to 2 s in the library, and must apply within 3 s. */
    private static final long POLL_MILLIS = 100;

    @Option(
            names = {"-f", "--filename"},
            paramLabel = "FILE",
            arity = "1..*",
            required = true,
            description = "Files or directories of manifests, or - for the standard input.")
    private List<String> names;

    @Option(
            names = {"-R", "--recursive"},
            description = ManifestFiles.RECURSIVE)
    private boolean recursive;

    @Option(names = "--exclude", paramLabel = "GLOB", description = ManifestFiles.EXCLUDE)
    private List<String> excludes = new ArrayList<>();

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            defaultValue = "default",
            description = ManifestFiles.NAMESPACE)
    private String namespace;

    @Option(
            names = "--redis",
            paramLabel = "URL",
            required = true,
            description = "The Redis for all policies, such as redis://localhost:6379.")
    private String url;

    @Option(
            names = {"-o", "--output-dir"},
            paramLabel = "DIR",
            required = true,
            description = "Directory for policies.json. Set REDTIER_POLICY_DIR of the sidecar or the app to it.")
    private Path output;

    @Option(
            names = "--workload",
            paramLabel = "NAME",
            description =
                    "The workload as NAME, KIND/NAME or NAMESPACE/KIND/NAME. Default: the only one with policies.")
    private String workload = "";

    @Option(
            names = {"-w", "--watch"},
            description = "Keep running, and write the document again when the files change.")
    private boolean watch;

    @Spec
    private CommandSpec spec;

    private Terminal terminal;
    private LocalRedis redis;
    private PolicyDirectory directory;

    /** @param failure why the files cannot be read; null if they can */
    private record Snapshot(List<SourceFile> files, String failure) {}

    @Override
    public Integer call() throws InterruptedException {
        terminal = RedtierCommand.terminal(spec);
        directory = new PolicyDirectory(output, Clock.systemUTC());
        try {
            redis = LocalRedis.parse(url);
        } catch (IllegalArgumentException e) {
            throw new PluginFailure(ExitCode.USAGE, "--redis: " + e.getMessage());
        }
        ManifestFiles files = new ManifestFiles(names, recursive, excludes);
        if (watch && names.stream().anyMatch(RenderCommand::isStream)) {
            throw new PluginFailure(ExitCode.USAGE, "--watch cannot read a pipe again; save the manifests in a file");
        }
        if (!redis.credentials().isEmpty()) {
            terminal.say(
                    "the credentials go into files; set REDTIER_BINDING_DIR of the sidecar or the app to " + output);
        }
        List<SourceFile> first = files.read(terminal);
        if (watch) {
            watch(files, new Snapshot(withoutOutput(first), null));
        } else {
            render(first);
        }
        return ExitCode.OK;
    }

    private static boolean isStream(String name) {
        Path path = Path.of(name);
        return name.equals(ManifestFiles.STANDARD_INPUT)
                || Files.exists(path) && !Files.isRegularFile(path) && !Files.isDirectory(path);
    }

    /**
     * Compares contents, because file events do not cross the mounts of all container runtimes. A change counts when two
     * reads agree, because editors write files in several steps.
     */
    private void watch(ManifestFiles files, Snapshot first) throws InterruptedException {
        Snapshot handled = first;
        Snapshot previous = first;
        boolean expected = renderAndExpectFile(first);
        while (true) {
            Thread.sleep(POLL_MILLIS);
            Snapshot now = snapshot(files);
            boolean lost = expected && !Files.exists(directory.file());
            if (now.equals(previous) && (lost || !now.equals(handled))) {
                handled = now;
                expected = renderAndExpectFile(now);
            }
            previous = now;
        }
    }

    /** Returns whether the output file should exist now. Its removal causes another attempt, also after a failure. */
    private boolean renderAndExpectFile(Snapshot snapshot) {
        boolean existed = Files.exists(directory.file());
        return tryRender(snapshot) || existed;
    }

    private Snapshot snapshot(ManifestFiles files) {
        try {
            return new Snapshot(withoutOutput(files.read(terminal)), null);
        } catch (PluginFailure e) {
            return new Snapshot(List.of(), e.getMessage());
        }
    }

    private List<SourceFile> withoutOutput(List<SourceFile> files) {
        Path own = directory.file().toAbsolutePath().normalize();
        return files.stream()
                .filter(file ->
                        !Path.of(file.name()).toAbsolutePath().normalize().equals(own))
                .toList();
    }

    private boolean tryRender(Snapshot snapshot) {
        try {
            if (snapshot.failure() != null) {
                throw new PluginFailure(ExitCode.FAILED, snapshot.failure());
            }
            render(snapshot.files());
            return true;
        } catch (RuntimeException e) {
            // No edit may end the watch.
            terminal.say("error: " + (e instanceof PluginFailure ? e.getMessage() : e.toString()));
            return false;
        }
    }

    private void render(List<SourceFile> files) {
        Report report = ManifestFiles.check(files, new CheckOptions(namespace, false));
        ManifestFiles.sayProblems(report, terminal);
        if (report.hasErrors()) {
            throw new PluginFailure(
                    ExitCode.NOT_WELL,
                    "the manifests have errors, so " + directory.file()
                            + (Files.exists(directory.file()) ? " stays unchanged" : " is not written"));
        }
        PolicyDocument document;
        try {
            document = WorkloadDocument.select(report, workload);
        } catch (IllegalArgumentException e) {
            throw new PluginFailure(ExitCode.USAGE, e.getMessage().replace("set the workload", "set --workload"));
        }
        WorkloadDocument.localWarnings(document).forEach(warning -> terminal.say("warning: " + warning));
        write(document);
    }

    private void write(PolicyDocument document) {
        try {
            PolicyDirectory.Written written = directory.write(document, redis);
            terminal.say(directory.file() + (written.changed() ? ": wrote generation " : ": unchanged at generation ")
                    + written.generation() + " for " + document.workload().kind() + " "
                    + document.workload().namespace() + "/"
                    + document.workload().name());
        } catch (FileSystemException e) {
            throw new PluginFailure(
                    ExitCode.FAILED,
                    "cannot write to " + output + " (" + e.getClass().getSimpleName()
                            + "); choose a directory that this user may write to");
        } catch (IOException e) {
            throw new PluginFailure(ExitCode.FAILED, e.getMessage());
        }
    }
}
