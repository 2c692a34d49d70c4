package io.redtier.spring.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.autoconfigure.OverrideAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTestContextBootstrapper;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.core.annotation.AliasFor;
import org.springframework.test.context.BootstrapWith;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/**
 * A test slice for the caches, locks and limits of some beans. It starts only the beans that the test imports, and the
 * library as {@link AutoConfigureTestRedtier} configures it.
 *
 * <pre>{@code
 * @RedtierTest
 * @Import(Catalog.class)
 * class CatalogTest { ... }
 * }</pre>
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ExtendWith(SpringExtension.class)
@BootstrapWith(SpringBootTestContextBootstrapper.class)
@OverrideAutoConfiguration(enabled = false)
@ImportAutoConfiguration
@EnableCaching
@AutoConfigureTestRedtier
public @interface RedtierTest {
    /**
     * The policy document or the Kubernetes manifests on the class path, or manifests outside of it, as in {@code file:k8s}.
     * Manifests need the test dependency {@code redtier-testkit-yaml}. If the default document is missing, {@code
     * redtier/policies.yaml} applies, or else the policies in the properties.
     */
    @AliasFor(annotation = AutoConfigureTestRedtier.class)
    String policies() default "redtier/policies.json";

    /** The workload whose policies apply, if the manifests target several. */
    @AliasFor(annotation = AutoConfigureTestRedtier.class)
    String workload() default "";

    /** The namespace of the manifests that name none. */
    @AliasFor(annotation = AutoConfigureTestRedtier.class)
    String namespace() default "default";
}
