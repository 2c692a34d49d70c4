package io.redtier.kubectl.command;

import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.PluginFailure;
import io.redtier.kubectl.text.SafeText;
import io.redtier.manifests.check.CheckOptions;
import io.redtier.manifests.check.ManifestCheck;
import io.redtier.manifests.check.Report;
import io.redtier.manifests.read.Finding;
import io.redtier.manifests.read.SkippedFiles;
import io.redtier.manifests.read.SourceFile;
import io.redtier.manifests.read.SourceFiles;
import java.io.ByteArrayInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.PatternSyntaxException;

/**
 * The files that the option {@code -f} names.
 *
 * @param names of files and directories, or {@code -} for the standard input
 * @param excludes globs of the files and directories to leave out
 */
record ManifestFiles(List<String> names, boolean recursive, List<String> excludes) {

    static final String STANDARD_INPUT = "-";
    static final String RECURSIVE = "Also read the subdirectories.";
    static final String EXCLUDE =
            "Leave out files and directories whose path ends with this glob, such as '*.enc.yaml'. Repeatable.";
    static final String NAMESPACE = "Namespace of the objects that name none. Default: ${DEFAULT-VALUE}.";

    List<SourceFile> read(Terminal terminal) {
        SourceFiles files = new SourceFiles(excluded());
        try {
            for (String name : names.stream().distinct().toList()) {
                if (name.matches("(?s)https?://.*")) {
                    throw new PluginFailure(ExitCode.USAGE, "-f does not download a URL; pipe its content into -f -");
                } else if (name.equals(STANDARD_INPUT)) {
                    files.add("<stdin>", standardInput(terminal));
                } else {
                    files.add(Path.of(name), recursive);
                }
            }
            return files.list();
        } catch (FileNotFoundException e) {
            throw new PluginFailure(ExitCode.NOT_FOUND, e.getMessage());
        } catch (IOException e) {
            throw new PluginFailure(ExitCode.FAILED, e.getMessage());
        }
    }

    /** Checks everything, and also reports the resources in skipped subdirectories. */
    Report checkAll(Terminal terminal, CheckOptions options) {
        List<SourceFile> files = read(terminal);
        List<Path> directories =
                names.stream().map(Path::of).filter(Files::isDirectory).toList();
        try {
            return requireObjects(ManifestCheck.of(files, options))
                    .with(SkippedFiles.find(directories, files, excluded()));
        } catch (IOException e) {
            throw new PluginFailure(ExitCode.FAILED, "cannot search the subdirectories: " + e.getMessage());
        }
    }

    private Predicate<Path> excluded() {
        try {
            List<PathMatcher> matchers = excludes.stream()
                    .map(glob ->
                            FileSystems.getDefault().getPathMatcher("glob:{,**/}" + glob.replaceAll("^\\./|/$", "")))
                    .toList();
            return path -> matchers.stream().anyMatch(matcher -> matcher.matches(path));
        } catch (PatternSyntaxException e) {
            throw new PluginFailure(ExitCode.USAGE, "--exclude is not a valid glob: " + e.getDescription());
        }
    }

    private static InputStream standardInput(Terminal terminal) throws IOException {
        StringBuilder text = new StringBuilder();
        char[] buffer = new char[8192];
        for (int count = 0;
                count >= 0 && text.length() <= SourceFiles.MAX_BYTES;
                count = terminal.in().read(buffer)) {
            text.append(buffer, 0, count);
        }
        return new ByteArrayInputStream(text.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Checks the files for a command that uses their documents. */
    static Report check(List<SourceFile> files, CheckOptions options) {
        return requireObjects(ManifestCheck.forDocuments(files, options));
    }

    /** Fails for input without any object, because that is what a pipe from a failed command delivers. */
    private static Report requireObjects(Report report) {
        if (report.resources() + report.skipped() == 0 && !report.hasErrors()) {
            throw new PluginFailure(
                    ExitCode.NOT_FOUND,
                    "the input has no Kubernetes object; add -R for subdirectories, or pipe the output of helm template"
                            + " into -f - for a chart"
                            + report.findings().stream()
                                    .findFirst()
                                    .map(first -> ". " + first.text())
                                    .orElse(""));
        }
        return report;
    }

    /** Prints the errors and warnings of a command whose result is not the report. */
    static void sayProblems(Report report, Terminal terminal) {
        report.findings().stream()
                .filter(finding -> finding.isError() || finding.severity() == Finding.Severity.warning)
                .forEach(finding -> terminal.say(finding.text()));
    }

    static List<String> lines(Report report) {
        return report.findings().stream().map(Finding::text).map(SafeText::of).toList();
    }
}
