package io.redtier.spring.test;

import java.util.List;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.TestContextAnnotationUtils;

/** Finds {@link AutoConfigureTestRedtier} on test classes. */
final class TestRedtierContextCustomizerFactory implements ContextCustomizerFactory {

    @Override
    public ContextCustomizer createContextCustomizer(Class<?> test, List<ContextConfigurationAttributes> attributes) {
        AutoConfigureTestRedtier found =
                TestContextAnnotationUtils.findMergedAnnotation(test, AutoConfigureTestRedtier.class);
        return found == null
                ? null
                : new TestRedtierContextCustomizer(
                        found.policies(),
                        found.namespace(),
                        found.workload(),
                        TestContextAnnotationUtils.hasAnnotation(test, RedtierTest.class));
    }
}
