package io.redtier.kubectl.command;

import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.report.ReportFile;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Writes a report for support. */
@Command(
        name = "report",
        description = "Writes a support bundle with resources, Events and logs. Secrets are redacted.")
final class ReportCommand extends NamespacesCommand {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT);

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "The tar.gz file to create. Default: redtier-report-<time>.tar.gz.")
    private Path file;

    @Override
    int run(Kubectl kubectl, Terminal terminal) {
        Path target = file != null
                ? file
                : Path.of("redtier-report-" + TIME.format(LocalDateTime.now(ZoneOffset.UTC)) + ".tar.gz");
        ReportFile.write(kubectl, target, new OperatorCheck(kubectl, terminal)::summarize);
        terminal.out().println(target);
        return ExitCode.OK;
    }
}
