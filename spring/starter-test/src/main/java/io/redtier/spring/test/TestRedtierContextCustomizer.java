package io.redtier.spring.test;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.declared.DeclaredPolicies;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.spring.BuilderSettings;
import io.redtier.spring.declared.PolicyProperties;
import io.redtier.testkit.InMemoryRedtier;
import io.redtier.testkit.PolicyManifests;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.TypeExcludeFilter;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.type.classreading.MetadataReader;
import org.springframework.core.type.classreading.MetadataReaderFactory;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;

/**
 * Adds the library on a Redis in memory to the application of a test. Tests with the same one share an application.
 *
 * @param policies where the policy document or the manifests are
 * @param only whether nothing of the application is started but what the test imports
 */
record TestRedtierContextCustomizer(String policies, String namespace, String workload, boolean only)
        implements ContextCustomizer {
    private static final String DEFAULT_POLICIES = "redtier/policies.json";

    @Override
    public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
        BeanDefinitionRegistry beans = (BeanDefinitionRegistry) context.getBeanFactory();
        RootBeanDefinition kit = new RootBeanDefinition(InMemoryRedtier.class, () -> start(context));
        kit.setDestroyMethodName("close");
        beans.registerBeanDefinition("inMemoryRedtier", kit);
        RootBeanDefinition redtier = new RootBeanDefinition(
                Redtier.class,
                () -> context.getBeanFactory().getBean(InMemoryRedtier.class).redtier());
        // The kit closes it.
        redtier.setDestroyMethodName("");
        redtier.setPrimary(true);
        beans.registerBeanDefinition("redtier", redtier);
        if (only) {
            context.getBeanFactory().registerSingleton("redtierTestFilter", new NothingScanned());
        }
    }

    private InMemoryRedtier start(ConfigurableApplicationContext context) {
        return InMemoryRedtier.start(
                document(context.getEnvironment()),
                builder -> BuilderSettings.apply(builder, context.getBeanFactory()));
    }

    /** As in production, a policy document replaces the policies in the properties. */
    private PolicyDocument document(ConfigurableEnvironment environment) {
        try {
            ClassPathResource file = new ClassPathResource(policies);
            Optional<PolicyManifests> manifests = policies.equals(DEFAULT_POLICIES) && !file.exists()
                    ? TestManifests.byDefault()
                    : TestManifests.at(policies);
            if (manifests.isPresent()) {
                return manifests.get().namespace(namespace).workload(workload).document();
            }
            if (file.exists()) {
                return PolicyDocuments.read(file.getContentAsByteArray());
            }
            String missing = policies + " is not on the class path; put the test's policy document there,"
                    + " for example policies.json from the workload's ConfigMap";
            if (!policies.equals(DEFAULT_POLICIES)) {
                throw new FileNotFoundException(missing);
            }
            return DeclaredPolicies.of(PolicyProperties.withoutConnection(environment))
                    .orElseThrow(() -> new FileNotFoundException(
                            missing + ", or declare policies in properties such as redtier.caches.<name>.ttl;"
                                    + " manifests in redtier/policies.yaml need the dependency redtier-testkit-yaml"))
                    .document();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Keeps component scans from finding anything. */
    private static final class NothingScanned extends TypeExcludeFilter {

        @Override
        public boolean match(MetadataReader type, MetadataReaderFactory types) {
            return true;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof NothingScanned;
        }

        @Override
        public int hashCode() {
            return NothingScanned.class.hashCode();
        }
    }
}
