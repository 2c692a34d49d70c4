package io.redtier.crds.conditions;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the declarations, and the health check for Argo CD. {@code -Dcrds.update} rewrites that check's list of types. */
class ConditionCatalogTest {

    private static final Path ARGO_CD = Path.of("../docs/argocd-health.yaml");
    private static final String CAMEL_CASE = "[A-Z][A-Za-z0-9]+";

    private static final List<Class<?>> DECLARATIONS = new ClassFileImporter()
            .importPackagesOf(ConditionType.class).stream()
                    .filter(type -> type.tryGetField("TYPE").isPresent())
                    .<Class<?>>map(JavaClass::reflect)
                    .toList();

    private static ConditionType type(Class<?> declaration) {
        return ConditionReference.constants(declaration, ConditionType.class).get(0);
    }

    @Test
    void everyDeclarationIsInTheCatalogAndInTheReference() {
        assertThat(DECLARATIONS).hasSizeGreaterThan(50).allSatisfy(declaration -> {
            ConditionType type = type(declaration);
            assertThat(Stream.of(ConditionCatalog.values()).flatMap(catalog -> catalog.type(type.name()).stream()))
                    .contains(type);
            assertThat(ConditionReference.markdown()).contains(type.description());
        });
    }

    @Test
    void reasonsAreUniqueValidAndDescribed() {
        assertThat(DECLARATIONS).allSatisfy(declaration -> {
            assertThat(type(declaration).name()).matches(CAMEL_CASE);
            assertThat(type(declaration).reasons())
                    .containsExactlyInAnyOrderElementsOf(ConditionReference.constants(declaration, Reason.class))
                    .allSatisfy(reason -> {
                        assertThat(reason.name()).matches(CAMEL_CASE);
                        assertThat(reason.description()).endsWith(".").doesNotContain("|");
                    });
        });
    }

    @Test
    void argoCdHealthCheckFollowsTheCatalog() throws IOException {
        String degrading = DECLARATIONS.stream()
                .map(ConditionCatalogTest::type)
                .filter(ConditionType::isDegrading)
                .map(type -> "{\"" + type.name() + "\", \"" + type.bad().text() + "\"}")
                .sorted()
                .collect(Collectors.joining(", "));
        String expected = Files.readString(ARGO_CD).replaceFirst("(local degrading = ).*", "$1{" + degrading + "}");
        if (System.getProperty("crds.update") != null) {
            Files.writeString(ARGO_CD, expected);
        }

        assertThat(Files.readString(ARGO_CD))
                .as("update it with ./redtier crds")
                .isEqualTo(expected);
        assertThat(Pattern.compile("\\b(?:is|from)\\(\"(\\w+)\"")
                        .matcher(expected)
                        .results()
                        .map(match -> match.group(1)))
                .isNotEmpty()
                .isSubsetOf(DECLARATIONS.stream()
                        .map(declaration -> type(declaration).name())
                        .toList());
    }
}
