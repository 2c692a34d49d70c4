package io.redtier.spring.test;

import java.util.List;
import java.util.Set;
import org.springframework.boot.autoconfigure.AutoConfigurationImportSelector;
import org.springframework.boot.context.annotation.DeterminableImports;
import org.springframework.core.annotation.AnnotationAttributes;
import org.springframework.core.type.AnnotationMetadata;

/** Imports all auto-configurations of the starter into a test slice, with those of Spring Boot that they build on. */
final class RedtierImportSelector extends AutoConfigurationImportSelector implements DeterminableImports {
    private static final String STARTER_PACKAGE = "io.redtier.spring.";
    private static final Set<String> OF_SPRING_BOOT = Set.of(
            "org.springframework.boot.autoconfigure.aop.AopAutoConfiguration",
            // The application's JSON mapper, in Spring Boot 3 and 4.
            "org.springframework.boot.autoconfigure.jackson.JacksonAutoConfiguration",
            "org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration",
            "org.springframework.boot.jackson2.autoconfigure.Jackson2AutoConfiguration");

    @Override
    protected List<String> getCandidateConfigurations(AnnotationMetadata test, AnnotationAttributes attributes) {
        return super.getCandidateConfigurations(test, attributes).stream()
                .filter(name -> name.startsWith(STARTER_PACKAGE) || OF_SPRING_BOOT.contains(name))
                .toList();
    }

    @Override
    protected AnnotationAttributes getAttributes(AnnotationMetadata test) {
        return new AnnotationAttributes();
    }

    @Override
    protected Set<String> getExclusions(AnnotationMetadata test, AnnotationAttributes attributes) {
        return Set.copyOf(getExcludeAutoConfigurationsProperty());
    }

    /** The application may exclude auto-configurations that this selector does not import. */
    @Override
    protected void handleInvalidExcludes(List<String> excluded) {}

    /** Lets tests with different annotations share a context, because the imports are the same for all tests. */
    @Override
    public Set<Object> determineImports(AnnotationMetadata test) {
        return Set.of(RedtierImportSelector.class.getName());
    }
}
