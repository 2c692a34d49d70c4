package io.redtier.kubectl.report;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;

/** Files for support, each without secrets. Not thread-safe. */
final class Report {

    private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());

    private final Redaction redaction;
    private final Map<String, String> files = new TreeMap<>();

    Report(Redaction redaction) {
        this.redaction = redaction;
    }

    void addText(String file, String text) {
        files.put(file, redaction.message(text));
    }

    /** @param objects of the API; they may be changed */
    void addYaml(String file, List<JsonNode> objects) {
        List<JsonNode> safe = objects.stream().map(redaction::object).toList();
        try {
            files.put(file, redaction.text(YAML.writeValueAsString(safe)));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot serialize the collected resources as YAML", e);
        }
    }

    /** Writes all of it as tar.gz, in a folder of this name. */
    void write(String folder, OutputStream out) throws IOException {
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(new GzipCompressorOutputStream(out))) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            for (Map.Entry<String, String> file : files.entrySet()) {
                byte[] content = file.getValue().getBytes(StandardCharsets.UTF_8);
                TarArchiveEntry entry = new TarArchiveEntry(folder + "/" + file.getKey());
                entry.setSize(content.length);
                tar.putArchiveEntry(entry);
                tar.write(content);
                tar.closeArchiveEntry();
            }
        }
    }
}
