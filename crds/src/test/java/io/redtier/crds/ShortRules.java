package io.redtier.crds;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The short forms in which the API reference states validation rules. The head of {@link #FILE} explains them. */
record ShortRules(Map<String, List<String>> byMessage) {

    static final Path FILE = ApiReference.PARTS.resolve("rules.txt");

    static ShortRules read() throws IOException {
        return parse(Files.readAllLines(FILE));
    }

    static ShortRules parse(List<String> lines) {
        Map<String, List<String>> byMessage = new LinkedHashMap<>();
        List<String> forms = new ArrayList<>();
        for (String line : lines) {
            if (line.startsWith(" ")) {
                forms.add(line.strip());
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                forms = new ArrayList<>();
                byMessage.put(line, forms);
            }
        }
        return new ShortRules(byMessage);
    }

    Set<String> messages() {
        return byMessage.keySet();
    }

    /** Returns the short forms of a message, or the message itself if it has none, so that no rule is left out. */
    List<String> of(String message) {
        List<String> forms = byMessage.getOrDefault(message, List.of());
        return forms.isEmpty() ? List.of(Markdown.prose(message)) : forms;
    }
}
