package io.redtier.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The extension has the properties that docs/properties.md lists for Quarkus, and no others. */
class ListedPropertiesTest {
    private static final Pattern ROW =
            Pattern.compile("(?m)^\\| `([a-z.-]+?)(?:\\.<name>\\.\\*)?` \\| (?:Both|Quarkus) ");

    /** A property of a config mapping, up to the name of a policy. */
    private static final Pattern MAPPED = Pattern.compile("\"property\" : \"([a-z.-]*[a-z])");

    private static final Pattern INJECTED = Pattern.compile("@ConfigProperty\\(\\s*name = \"(redtier\\.[^\"]+)\"");

    /** The names by which the extension reads REDTIER_POLICY_DIR and REDTIER_BINDING_DIR. */
    private static final Set<String> VARIABLES = Set.of("redtier.policy.dir", "redtier.binding.dir");

    @Test
    void thePageListsEveryProperty() throws IOException {
        Set<String> properties = new TreeSet<>();
        for (String module : List.of("../runtime", "../deployment")) {
            properties.addAll(names(
                    MAPPED, Path.of(module, "target/classes/META-INF/quarkus-config-doc/quarkus-config-model.json")));
        }
        try (Stream<Path> files = Files.walk(Path.of("../runtime/src/main/java"))) {
            for (Path source : files.filter(Files::isRegularFile).toList()) {
                properties.addAll(names(INJECTED, source));
            }
        }
        properties.removeAll(VARIABLES);

        assertThat(names(ROW, Path.of("../../docs/properties.md"))).containsExactlyInAnyOrderElementsOf(properties);
    }

    private static List<String> names(Pattern pattern, Path file) throws IOException {
        return pattern.matcher(Files.readString(file))
                .results()
                .map(name -> name.group(1))
                .toList();
    }
}
