package io.redtier.kubectl.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.StringWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** Writes YAML in ASCII, with scalars that parsers of YAML 1.1 and 1.2 read alike. */
final class YamlText {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern PLAIN =
            Pattern.compile("(?!(?i:y|n|yes|no|on|off|true|false|null)$)[A-Za-z/][\\w./@-]*");
    private static final Pattern PRINTABLE_LINES = Pattern.compile("[ -~\n]*");

    private YamlText() {}

    /** Returns a map that keeps the order of its alternating keys and values. Entries with the value null are omitted. */
    static Map<String, Object> map(Object... keysAndValues) {
        Map<String, Object> map = new LinkedHashMap<>();
        for (int i = 0; i + 1 < keysAndValues.length; i += 2) {
            if (keysAndValues[i + 1] != null) {
                map.put((String) keysAndValues[i], keysAndValues[i + 1]);
            }
        }
        return map;
    }

    /** Returns a Kubernetes object. */
    static Map<String, Object> object(String apiVersion, String kind, String namespace, String name, Object spec) {
        return map(
                "apiVersion",
                apiVersion,
                "kind",
                kind,
                "metadata",
                map("name", name, "namespace", namespace),
                "spec",
                spec);
    }

    /** Returns the YAML of maps, lists, strings, integers and booleans. */
    static String of(Object value) {
        DumperOptions options = new DumperOptions();
        options.setAllowUnicode(false);
        options.setSplitLines(false);
        options.setIndentWithIndicator(true);
        options.setIndicatorIndent(2);
        StringWriter text = new StringWriter();
        new Yaml(options).serialize(node(JSON.valueToTree(value)), text);
        return text.toString();
    }

    private static Node node(JsonNode value) {
        if (value.isObject()) {
            List<NodeTuple> entries = value.propertyStream()
                    .map(entry -> new NodeTuple(string(entry.getKey()), node(entry.getValue())))
                    .toList();
            return new MappingNode(Tag.MAP, entries, FlowStyle.BLOCK);
        }
        if (value.isArray()) {
            return new SequenceNode(
                    Tag.SEQ,
                    value.valueStream().map(YamlText::node).toList(),
                    value.valueStream().allMatch(JsonNode::isValueNode) ? FlowStyle.FLOW : FlowStyle.BLOCK);
        }
        return value.isBoolean() || value.isIntegralNumber()
                ? new ScalarNode(value.isBoolean() ? Tag.BOOL : Tag.INT, value.asText(), null, null, ScalarStyle.PLAIN)
                : string(value.asText());
    }

    private static Node string(String text) {
        ScalarStyle style = ScalarStyle.DOUBLE_QUOTED;
        if (PLAIN.matcher(text).matches()) {
            style = ScalarStyle.PLAIN;
        } else if (text.endsWith(";\n") || text.endsWith("}\n")) {
            style = PRINTABLE_LINES.matcher(text).matches() ? ScalarStyle.LITERAL : style;
        }
        return new ScalarNode(Tag.STR, text, null, null, style);
    }
}
