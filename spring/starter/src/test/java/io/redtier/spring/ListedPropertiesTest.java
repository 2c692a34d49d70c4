package io.redtier.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The starter has the properties that docs/properties.md lists for Spring Boot, and no others. */
class ListedPropertiesTest {
    private static final Pattern ROW =
            Pattern.compile("(?m)^\\| `([a-z.-]+?)(?:\\.<name>\\.\\*)?` \\| (?:Both|Spring Boot) ");

    /** A name in the metadata's list of properties, which follows its list of groups. */
    private static final Pattern NAME = Pattern.compile("\"name\": \"([^\"]+)\"");

    @Test
    void thePageListsEveryProperty() throws IOException {
        String metadata = Files.readString(Path.of("target/classes/META-INF/spring-configuration-metadata.json"));
        List<String> properties = names(NAME, metadata.substring(metadata.indexOf("\"properties\": [")));

        assertThat(names(ROW, Files.readString(Path.of("../../docs/properties.md"))))
                .containsExactlyInAnyOrderElementsOf(properties);
    }

    private static List<String> names(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(name -> name.group(1)).toList();
    }
}
