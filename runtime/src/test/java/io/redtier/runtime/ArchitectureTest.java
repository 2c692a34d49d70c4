package io.redtier.runtime;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameStartingWith;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jetbrains.annotations.ApiStatus;

@AnalyzeClasses(packages = "io.redtier.runtime", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

    @ArchTest
    static final ArchRule NO_CYCLES_BETWEEN_PACKAGES =
            // It is what apps call, and so has to name what it is made of.
            slices().matching("io.redtier.(**)")
                    .should()
                    .beFreeOfCycles()
                    .ignoreDependency(nameStartingWith(Redtier.class.getName()), alwaysTrue());

    /** The exception above must not hide a cycle. Only the package {@code method} is built on top of the facade. */
    @ArchTest
    static final ArchRule THE_PARTS_OF_REDTIER_DO_NOT_DEPEND_ON_IT = noClasses()
            .that()
            .resideOutsideOfPackages("io.redtier.runtime", "io.redtier.runtime.method")
            .should()
            .dependOnClassesThat(JavaClass.Predicates.belongToAnyOf(Redtier.class));

    /** An import that only the Javadoc uses leaves no trace in a class file. */
    @ArchTest
    static void thePartsOfRedtierDoNotImportIt(JavaClasses classes) throws IOException {
        for (JavaClass type : classes) {
            if (type.isTopLevelClass() && !type.getPackageName().equals("io.redtier.runtime.method")) {
                Path source = Path.of("src/main/java", type.getName().replace('.', '/') + ".java");
                assertThat(Files.readAllLines(source).contains("import io.redtier.runtime.Redtier;"))
                        .as("%s imports Redtier", source)
                        .isFalse();
            }
        }
    }

    /** An application cannot use a method without the types of its signature. */
    @ArchTest
    static void publicMethodsWithInternalTypesAreMarkedInternal(JavaClasses classes) {
        assertThat(classes.stream()
                        .filter(type -> type.getModifiers().contains(JavaModifier.PUBLIC) && !isInternal(type))
                        .flatMap(type -> type.getMethods().stream())
                        .filter(method -> method.getModifiers().contains(JavaModifier.PUBLIC))
                        .filter(method ->
                                method.getAllInvolvedRawTypes().stream().anyMatch(ArchitectureTest::isInternal))
                        .filter(method -> !method.isAnnotatedWith(ApiStatus.Internal.class)))
                .as("methods that lack @ApiStatus.Internal")
                .isEmpty();
    }

    private static boolean isInternal(JavaClass type) {
        return type.getPackageName().startsWith("io.redtier.")
                && (type.getPackage().isAnnotatedWith(ApiStatus.Internal.class)
                        || type.isAnnotatedWith(ApiStatus.Internal.class));
    }

    @ArchTest
    static final ArchRule THE_PROTOCOL_NEEDS_ONLY_THE_JDK = noClasses()
            .that()
            .resideInAPackage("..runtime.protocol")
            .should()
            .dependOnClassesThat()
            .resideOutsideOfPackages("..runtime.protocol", "java..", "javax.net..", "org.jetbrains.annotations");

    @ArchTest
    static final ArchRule ONLY_ONE_PACKAGE_TALKS_TO_JEDIS = noClasses()
            .that()
            .resideOutsideOfPackage("..runtime.redis..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("redis.clients..");

    @ArchTest
    static final ArchRule THE_DOCUMENT_STANDS_ALONE = noClasses()
            .that()
            .resideInAPackage("..runtime.document..")
            .should()
            .dependOnClassesThat()
            .resideOutsideOfPackages(
                    "..runtime.document..", "java..", "com.fasterxml.jackson..", "org.jetbrains.annotations");

    @ArchTest
    static final ArchRule THE_CONTRACT_NEEDS_ONLY_THE_DOCUMENT = noClasses()
            .that()
            .resideInAPackage("..runtime.contract")
            .should()
            .dependOnClassesThat()
            .resideOutsideOfPackages(
                    "..runtime.contract",
                    "..runtime.document..",
                    "..runtime.protocol",
                    "java..",
                    "javax.crypto..",
                    "com.fasterxml.jackson..",
                    "org.jetbrains.annotations");

    @ArchTest
    static final ArchRule NEITHER_KUBERNETES_NOR_A_FRAMEWORK = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.fabric8..", "io.quarkus..", "io.javaoperatorsdk..", "jakarta..");

    @ArchTest
    static final ArchRule PRIMITIVES_KNOW_NOTHING_OF_EACH_OTHER = slices().matching(
                    "io.redtier.runtime.(cache|lock|limit|queue|writebehind)..")
            .should()
            .notDependOnEachOther();

    @ArchTest
    static final ArchRule LIMITS_NEVER_LOOK_AT_THE_CLIENTS_CLOCK = noClasses()
            .that()
            .resideInAPackage("..runtime.limit..")
            // It only chooses which periods the clock of Redis selects from: see
            // CalendarScriptIT.theClockOfRedisDecides.
            .and()
            .doNotHaveSimpleName("CalendarPeriods")
            .should()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .dependOnClassesThat()
            .haveFullyQualifiedName("java.time.Instant")
            .orShould()
            .dependOnClassesThat()
            .haveFullyQualifiedName("java.time.Clock");
}
