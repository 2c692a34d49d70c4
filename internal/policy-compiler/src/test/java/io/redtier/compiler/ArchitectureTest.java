package io.redtier.compiler;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "io.redtier.compiler", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

    @ArchTest
    static final ArchRule NO_CYCLES_BETWEEN_PACKAGES =
            slices().matching("io.redtier.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule THE_COMPILER_DOES_NO_IO = classes()
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "java..",
                    "io.redtier.compiler..",
                    "io.redtier.runtime.document..",
                    "io.redtier.runtime.contract",
                    "io.redtier.runtime.recording.format",
                    "io.redtier.crds..",
                    "io.fabric8.kubernetes.api.model..",
                    "io.fabric8.kubernetes.client", // CustomResource, the base of our kinds
                    "com.fasterxml.jackson..");
}
