package io.redtier.spring.test;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.boot.test.autoconfigure.OverrideAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;

/**
 * Keeps Redtier's caches enabled in the slices of Spring Boot 3, whose {@code @AutoConfigureCache} sets {@code
 * spring.cache.type=none}. A test that declares that annotation itself keeps the property. Types are matched by their simple
 * names, because Spring Boot 4 has moved them.
 */
final class SliceCaches implements ContextCustomizerFactory {
    private static final String CACHE_TYPE = "spring.cache.type";

    @Override
    public ContextCustomizer createContextCustomizer(Class<?> test, List<ContextConfigurationAttributes> attributes) {
        return TestContextAnnotationUtils.hasAnnotation(test, AutoConfigureTestRedtier.class) && onlySliceSetsType(test)
                ? new WithoutCacheType()
                : null;
    }

    private static boolean onlySliceSetsType(Class<?> test) {
        List<MergedAnnotation<?>> declarations = MergedAnnotations.search(SearchStrategy.TYPE_HIERARCHY)
                .withEnclosingClasses(TestContextAnnotationUtils::searchEnclosingClass)
                .from(test)
                .stream()
                .filter(annotation -> annotation.getType().getSimpleName().equals("AutoConfigureCache"))
                .<MergedAnnotation<?>>map(MergedAnnotation::getMetaSource)
                .toList();
        return !declarations.isEmpty() && declarations.stream().allMatch(SliceCaches::isSlice);
    }

    private static boolean isSlice(MergedAnnotation<?> annotation) {
        return annotation != null && annotation.getType().isAnnotationPresent(OverrideAutoConfiguration.class);
    }

    private record WithoutCacheType() implements ContextCustomizer {
        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
            // Runs after all context customizers, and before conditions are evaluated.
            BeanDefinitionRegistryPostProcessor removal =
                    registry -> removeFrom(context.getEnvironment().getPropertySources());
            context.addBeanFactoryPostProcessor(removal);
        }

        private static void removeFrom(MutablePropertySources sources) {
            for (PropertySource<?> source : sources) {
                if (source instanceof EnumerablePropertySource<?> mapped
                        && source.getClass().getSimpleName().equals("AnnotationsPropertySource")) {
                    Map<String, Object> properties = new HashMap<>();
                    for (String name : mapped.getPropertyNames()) {
                        properties.put(name, mapped.getProperty(name));
                    }
                    properties.remove(CACHE_TYPE);
                    sources.replace(source.getName(), new MapPropertySource(source.getName(), properties));
                }
            }
        }
    }
}
