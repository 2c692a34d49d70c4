package io.redtier.kubectl.report;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.kube.PluginFailure;
import io.redtier.kubectl.status.ClusterSummary;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Function;

/** Writes a report to a file. */
public final class ReportFile {

    private static final String SUFFIX = ".tar.gz";

    private ReportFile() {}

    /** @param file a new one, whose name ends with .tar.gz */
    public static void write(Kubectl kubectl, Path file, Function<JsonNode, ClusterSummary> summary) {
        String name = file.toAbsolutePath().getFileName().toString();
        if (!name.endsWith(SUFFIX)) {
            throw new PluginFailure(
                    ExitCode.USAGE,
                    "'" + file + "' is not the name of a tar.gz file; use a name such as report.tar.gz");
        }
        if (Files.exists(file)) {
            throw exists(file);
        }
        Report report = Collector.collect(kubectl, summary);
        try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            report.write(name.substring(0, name.length() - SUFFIX.length()), out);
        } catch (FileAlreadyExistsException e) {
            throw exists(file);
        } catch (IOException e) {
            throw new PluginFailure(ExitCode.FAILED, "cannot write '" + file + "': " + e);
        }
    }

    private static PluginFailure exists(Path file) {
        return new PluginFailure(ExitCode.USAGE, "'" + file + "' already exists; choose another file name");
    }
}
