package io.redtier.kubectl.command;

import io.redtier.kubectl.kube.ExitCode;
import io.redtier.manifests.check.CheckOptions;
import io.redtier.manifests.check.Report;
import io.redtier.manifests.check.ValidSpecs;
import io.redtier.manifests.read.Finding;
import io.redtier.manifests.read.Finding.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Checks manifests without a cluster. */
@Command(
        name = "check",
        description = "Shows what the API server and the operator would say about Redtier's resources in manifests."
                + " Needs no cluster. Exits with 3 if a manifest has an error.")
final class CheckCommand implements Callable<Integer> {

    @Option(
            names = {"-f", "--filename"},
            paramLabel = "FILE",
            arity = "1..*",
            required = true,
            description = "Files or directories of manifests, or - for the standard input.")
    private List<String> files;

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
            names = "--complete",
            description =
                    "Report an error if a policy refers to a workload, route, Secret or Redis that the files lack.")
    private boolean complete;

    @Option(names = "--warnings-as-errors", description = "Also exit with 3 if there is a warning.")
    private boolean warningsAsErrors;

    @Mixin
    private OutputFormat output;

    @Spec
    private CommandSpec spec;

    /** The output for programs. */
    public record Result(
            int resources,
            int skipped,
            long errors,
            long warnings,
            List<Finding> findings,
            List<String> unknownOffline) {}

    @Override
    public Integer call() {
        Terminal terminal = RedtierCommand.terminal(spec);
        Report report =
                new ManifestFiles(files, recursive, excludes).checkAll(terminal, new CheckOptions(namespace, complete));
        Result result = new Result(
                report.resources(),
                report.skipped(),
                report.count(Severity.error),
                report.count(Severity.warning),
                report.findings(),
                Report.UNKNOWN_OFFLINE);
        output.print(terminal, result, () -> lines(report, result));
        return result.errors() > 0 || warningsAsErrors && result.warnings() > 0 ? ExitCode.NOT_WELL : ExitCode.OK;
    }

    private static List<String> lines(Report report, Result result) {
        List<String> lines = new ArrayList<>(ManifestFiles.lines(report));
        lines.addAll(ValidSpecs.after(report.findings()));
        lines.add("Not checked without a cluster:");
        result.unknownOffline().forEach(topic -> lines.add("  - " + topic));
        lines.add(count(result.resources(), "resource") + " checked, " + count(result.skipped(), "other object")
                + " skipped: " + count(result.errors(), "error") + ", " + count(result.warnings(), "warning"));
        return lines;
    }

    private static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
