package io.redtier.benchmarks.policies;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class PartTest {

    @Test
    void theDocumentationHasAPlaceOfItsOwnForEachPart() throws IOException {
        String page = Files.readString(Path.of("README.md"));

        String filled = Part.changes.in(Part.start.in(page, "of starts\n"), "of changes\n");

        assertThat(filled)
                .contains("--only start --page -->\nof starts\n<!-- end of figures -->\n")
                .contains("--only changes --page -->\nof changes\n<!-- end of figures -->\n");
    }
}
