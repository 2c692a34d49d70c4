package io.redtier.manifests.read;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjIntConsumer;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;

/** Builds JSON trees with line numbers from SnakeYAML's events, and resolves aliases and merge keys. Not thread-safe. */
final class YamlTree {

    static final int MAX_DEPTH = 100;

    /** @param height the number of levels, 1 for a scalar */
    record Value(JsonNode json, Lines lines, int height) {}

    private record Anchor(Value value, long values, long characters) {}

    private final KubectlReader reader;
    private final Parser parser;
    private final int firstLine;
    private final Expansion expansion;
    private final ObjIntConsumer<String> warnings;
    private final Map<String, Anchor> anchors = new HashMap<>();

    /** @param warnings takes a message and its line */
    YamlTree(Document document, Expansion expansion, ObjIntConsumer<String> warnings) {
        this.reader = new KubectlReader(document.text());
        this.parser = new ParserImpl(reader, new LoaderOptions());
        this.firstLine = document.firstLine();
        this.expansion = expansion;
        this.warnings = warnings;
    }

    /** @throws org.yaml.snakeyaml.error.YAMLException if the text is not YAML */
    List<Value> read() throws SyntaxException {
        List<Value> roots = new ArrayList<>();
        try {
            while (!parser.checkEvent(Event.ID.StreamEnd)) {
                if (parser.getEvent().is(Event.ID.DocumentStart)) {
                    roots.add(value(0));
                }
            }
        } catch (NumberFormatException e) {
            // SnakeYAML does not check the length and the range of a hexadecimal escape.
            throw new SyntaxException(
                    firstLine + reader.getLine(),
                    "this escape sequence is not a character; correct it, or put the value in single quotes");
        }
        return roots;
    }

    private Value value(int depth) throws SyntaxException {
        NodeEvent event = (NodeEvent) parser.getEvent();
        int line = firstLine + event.getStartMark().getLine();
        if (event instanceof AliasEvent) {
            return alias(event.getAnchor(), line, depth);
        }
        checkDepth(depth + 1, line);
        long values = expansion.values();
        long characters = expansion.characters();
        Value value;
        if (event instanceof ScalarEvent scalar) {
            expansion.add(1, scalar.getValue().length(), line);
            value = new Value(scalar(scalar, line), new Lines(line, Map.of()), 1);
        } else {
            expansion.add(1, 0, line);
            value = event.is(Event.ID.MappingStart) ? mapping(line, depth) : sequence(line, depth);
            parser.getEvent();
        }
        if (event.getAnchor() != null) {
            anchors.put(
                    event.getAnchor(),
                    new Anchor(value, expansion.values() - values, expansion.characters() - characters));
        }
        return value;
    }

    private Value alias(String name, int line, int depth) throws SyntaxException {
        Anchor anchor = anchors.get(name);
        if (anchor == null) {
            throw new SyntaxException(
                    line,
                    "the alias *" + name + " refers to no earlier anchor of this document; define &" + name
                            + ", or quote a string that starts with *");
        }
        checkDepth(depth + anchor.value().height(), line);
        expansion.add(anchor.values(), anchor.characters(), line);
        return anchor.value();
    }

    private static void checkDepth(int depth, int line) throws SyntaxException {
        if (depth > MAX_DEPTH) {
            throw new SyntaxException(line, "the document has more than " + MAX_DEPTH + " levels; flatten it");
        }
    }

    private static JsonNode scalar(ScalarEvent scalar, int line) throws SyntaxException {
        String tag = scalar.getTag();
        boolean typed = tag == null
                ? scalar.isPlain()
                : List.of(Tag.INT, Tag.FLOAT, Tag.BOOL, Tag.NULL).stream()
                        .anyMatch(known -> known.getValue().equals(tag));
        return typed ? YamlScalars.resolve(scalar.getValue(), line) : TextNode.valueOf(scalar.getValue());
    }

    private Value sequence(int line, int depth) throws SyntaxException {
        ArrayNode json = JsonNodeFactory.instance.arrayNode();
        Map<String, Lines> children = new HashMap<>();
        int height = 0;
        while (!parser.checkEvent(Event.ID.SequenceEnd)) {
            Value item = value(depth + 1);
            children.put(Integer.toString(json.size()), item.lines());
            json.add(item.json());
            height = Math.max(height, item.height());
        }
        return new Value(json, new Lines(line, children), height + 1);
    }

    private Value mapping(int line, int depth) throws SyntaxException {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        Map<String, Lines> children = new HashMap<>();
        Map<String, Integer> written = new HashMap<>();
        int height = 0;
        while (!parser.checkEvent(Event.ID.MappingEnd)) {
            boolean merge = parser.peekEvent() instanceof ScalarEvent scalar
                    && scalar.isPlain()
                    && scalar.getValue().equals("<<");
            Value key = value(depth + 1);
            int keyLine = key.lines().line();
            if (key.json().isContainerNode() || key.json().isNull()) {
                throw new SyntaxException(keyLine, "a key must be a string; quote a value that starts with { or [");
            }
            Value value = value(depth + 1);
            height = Math.max(height, value.height());
            if (merge) {
                merge(value.json(), value.lines(), json, children);
                continue;
            }
            String name = key.json().asText();
            Integer earlier = written.put(name, keyLine);
            if (earlier != null) {
                warnings.accept(
                        "the key \"" + name + "\" replaces the same key in line " + earlier + "; remove one of them",
                        keyLine);
            }
            json.set(name, value.json());
            children.put(name, new Lines(keyLine, value.lines().children()));
        }
        return new Value(json, new Lines(line, children), height + 1);
    }

    /** As in kubectl, and unlike in the YAML specification, merged keys replace the keys before the merge key. */
    private static void merge(JsonNode source, Lines lines, ObjectNode json, Map<String, Lines> children)
            throws SyntaxException {
        if (source instanceof ObjectNode fields) {
            json.setAll(fields);
            children.putAll(lines.children());
        } else if (source.isArray()) {
            for (int i = source.size() - 1; i >= 0; i--) {
                merge(source.get(i), lines.children().get(Integer.toString(i)), json, children);
            }
        } else {
            throw new SyntaxException(lines.line(), "the merge key << needs a mapping; use an alias such as *defaults");
        }
    }
}
