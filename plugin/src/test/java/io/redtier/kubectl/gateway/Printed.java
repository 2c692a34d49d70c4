package io.redtier.kubectl.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads what the command prints, and provides the objects that it reads. */
final class Printed {

    static final ExistingObjects FORBIDDEN = (resource, namespace) -> Optional.empty();

    private Printed() {}

    /** Returns a Kubernetes cluster with these objects, given as YAML. */
    static ExistingObjects existing(String... objects) {
        return existing(Stream.of(objects).map(EdgePolicy::parse).toList());
    }

    static ExistingObjects existing(List<JsonNode> objects) {
        return (resource, namespace) -> Optional.of(objects.stream()
                .filter(object -> resource.split("\\.", 2)[0].equals(
                        plural(object.path("kind").asText())))
                .filter(object -> namespace.equals(ExistingObjects.EVERYWHERE)
                        || namespace.equals(object.at("/metadata/namespace").asText()))
                .toList());
    }

    private static String plural(String kind) {
        return (kind.toLowerCase(Locale.ROOT) + "s")
                .replace("cys", "cies")
                .replace("xys", "xies")
                .replace("sss", "sses");
    }

    /** Returns the YAML documents. */
    static List<JsonNode> objects(Wiring wiring) {
        YAMLMapper yaml = new YAMLMapper();
        try {
            return yaml.readValues(yaml.createParser(wiring.text()), JsonNode.class)
                    .readAll();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the YAML examples in the comments, as one document. */
    static JsonNode examples(Wiring wiring) {
        return EdgePolicy.parse(wiring.text()
                .lines()
                .filter(line -> line.matches("# {3}(?!--|kubectl ).*"))
                .map(line -> line.substring(4))
                .collect(Collectors.joining("\n")));
    }

    /** Returns the text with the lines of comments joined. */
    static String unwrapped(Wiring wiring) {
        return wiring.text().replace("\n# ", " ");
    }
}
