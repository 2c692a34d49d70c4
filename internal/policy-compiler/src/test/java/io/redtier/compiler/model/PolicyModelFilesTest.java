package io.redtier.compiler.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.declared.PolicyFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Checks the generated copies of the policy model, or writes them with {@code -Dcrds.update}. */
class PolicyModelFilesTest {
    private static final Path SCHEMA = Path.of("../../docs/policy-document.schema.json");
    private static final Path MAPPINGS = Path.of("../../quarkus/runtime/src/main/java/io/redtier/quarkus/config");
    private static final EntrySchemas ENTRIES = new EntrySchemas();

    @Test
    void documentSchemaIsUpToDate() throws IOException {
        check(SCHEMA, ENTRIES.insertInto(Files.readString(SCHEMA)));
    }

    @Test
    void quarkusMappingsAreUpToDate() throws IOException {
        for (String section : PolicyFields.sections()) {
            check(
                    MAPPINGS.resolve(QuarkusMappings.fileName(section)),
                    QuarkusMappings.source(section, ENTRIES.fields()));
        }
    }

    @Test
    void exceptionsNameExistingFields() {
        assertThat(PolicyExceptions.fieldsWith("fields"))
                .isSubsetOf(ENTRIES.fields().keySet());
    }

    private static void check(Path file, String generated) throws IOException {
        if (System.getProperty("crds.update") != null) {
            Files.writeString(file, generated);
        }
        assertThat(file)
                .as("%s is outdated; update it with ./redtier crds", file)
                .hasContent(generated);
    }
}
