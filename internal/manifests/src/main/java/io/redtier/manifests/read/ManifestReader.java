package io.redtier.manifests.read;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.redtier.manifests.read.Finding.Severity;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.reader.UnicodeReader;

/** Reads the objects of files in YAML or JSON. Pure. */
public final class ManifestReader {

    private static final String SYNTAX = "Syntax";
    private static final Pattern LINE_ENDING = Pattern.compile("\r\n?");
    /** Concatenated files have a byte order mark at the start of each part. */
    private static final Pattern BYTE_ORDER_MARK = Pattern.compile("(?md)^\uFEFF");

    private final String namespace;
    private final Expansion expansion = new Expansion();
    private final List<Manifest> manifests = new ArrayList<>();
    private final List<Finding> findings = new ArrayList<>();

    /** @param manifests each mapping that has an {@code apiVersion} or a {@code kind}, in the order of the files */
    public record Result(List<Manifest> manifests, List<Finding> findings) {}

    private ManifestReader(String namespace) {
        this.namespace = namespace;
    }

    /** @param namespace of the objects that name none */
    public static Result read(List<SourceFile> files, String namespace) {
        ManifestReader reader = new ManifestReader(namespace);
        for (SourceFile file : files) {
            String text = text(file.content());
            // UTF-16 without a byte order mark has a zero byte next to each letter.
            boolean mentionsRedtier =
                    text.replace("\0", "").toLowerCase(Locale.ROOT).contains("redtier");
            for (Document document : Document.split(text)) {
                if (!reader.expansion.isExceeded()) {
                    reader.read(file.name(), document, mentionsRedtier);
                }
            }
        }
        return new Result(List.copyOf(reader.manifests), List.copyOf(reader.findings));
    }

    /** Windows PowerShell saves the output of a command as UTF-16. Invalid bytes are replaced, as kubectl does. */
    static String text(byte[] content) {
        try (UnicodeReader reader = new UnicodeReader(new ByteArrayInputStream(content))) {
            // The first read detects the encoding. The reader itself would reject invalid bytes.
            int unused = reader.read(new char[0]);
            String text = new String(content, Charset.forName(reader.getEncoding()));
            return BYTE_ORDER_MARK
                    .matcher(LINE_ENDING.matcher(text).replaceAll("\n"))
                    .replaceAll("");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void read(String file, Document document, boolean mentionsRedtier) {
        try {
            roots(file, document).forEach(root -> add(file, root.json(), root.lines()));
        } catch (SyntaxException e) {
            SyntaxException cause = SyntaxErrors.rootCause(e, document);
            // After too large an expansion, the remaining files are not read either.
            Severity severity = mentionsRedtier || expansion.isExceeded() ? Severity.error : Severity.warning;
            findings.add(new Finding(severity, file, cause.line(), null, SYNTAX, cause.getMessage()));
        }
    }

    private List<YamlTree.Value> roots(String file, Document document) throws SyntaxException {
        List<Document> parts;
        try {
            parts = document.asYaml();
        } catch (SyntaxException invalidJson) {
            // YAML may start like JSON, and may add comments to it.
            try {
                return parse(file, document);
            } catch (SyntaxException invalidYaml) {
                throw expansion.isExceeded() ? invalidYaml : invalidJson;
            }
        }
        List<YamlTree.Value> roots = new ArrayList<>();
        for (Document part : parts) {
            roots.addAll(parse(file, part));
        }
        return roots;
    }

    private List<YamlTree.Value> parse(String file, Document document) throws SyntaxException {
        document.checkSize();
        try {
            return new YamlTree(
                            document,
                            expansion,
                            (message, line) -> findings.add(
                                    new Finding(Severity.warning, file, line, null, "DuplicateKey", message)))
                    .read();
        } catch (YAMLException e) {
            throw SyntaxErrors.of(e, document);
        }
    }

    private void add(String file, JsonNode json, Lines lines) {
        if (json.path("kind").asText().endsWith("List") && json.path("items").isArray()) {
            addItems(file, json, lines.children().get("items"));
        } else if (json instanceof ObjectNode object && (json.has("apiVersion") || json.has("kind"))) {
            manifests.add(new Manifest(file, object, lines, namespace));
            warnOfEncoding(file, json, lines);
        } else if (json.toString().contains("redtier.io/v1")) {
            // Other documents are skipped, because directories also have files such as values.yaml.
            findings.add(new Finding(
                    json.isObject() ? Severity.warning : Severity.error,
                    file,
                    lines.line(),
                    null,
                    SYNTAX,
                    "this document is not a Kubernetes object; give it apiVersion and kind at the top level, and"
                            + " separate objects with ---"));
        }
    }

    /** The items of a list such as CachePolicyList may leave their type to the list. */
    private void addItems(String file, JsonNode list, Lines lines) {
        String kind = list.get("kind").asText().replaceFirst("List$", "");
        for (int i = 0; i < list.get("items").size(); i++) {
            JsonNode item = list.get("items").get(i);
            if (item instanceof ObjectNode object && !kind.isEmpty() && !item.has("kind") && !item.has("apiVersion")) {
                item = object.deepCopy()
                        .put("kind", kind)
                        .put("apiVersion", list.path("apiVersion").asText());
            }
            add(file, item, lines.children().get(Integer.toString(i)));
        }
    }

    private void warnOfEncoding(String file, JsonNode json, Lines lines) {
        if (json.path("apiVersion").asText().startsWith("redtier.io/")
                && json.toString().indexOf('\uFFFD') >= 0) {
            findings.add(new Finding(
                    Severity.warning,
                    file,
                    lines.line(),
                    null,
                    "Encoding",
                    "a value of this object is not valid UTF-8 and loses characters; save the file as UTF-8"));
        }
    }
}
