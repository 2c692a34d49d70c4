package io.redtier.spring.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.context.annotation.Import;

/**
 * Replaces the application's library with one that uses an in-memory Redis. The test injects {@link
 * io.redtier.testkit.InMemoryRedtier} to advance the clock or stop Redis. All data is deleted before each test method.
 *
 * <p>In a slice such as {@code @WebMvcTest} or {@code @WebFluxTest}, the annotation also enables the request filter, caches,
 * locks and limits. The context's {@link io.redtier.spring.RedtierBuilderCustomizer} beans apply, but cannot replace the
 * policies or the clock. Slices do not scan for customizers, so {@code @Import} those outside the application class.
 *
 * <pre>{@code
 * @SpringBootTest
 * @AutoConfigureTestRedtier
 * class CatalogTest { ... }
 * }</pre>
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Import(RedtierImportSelector.class)
public @interface AutoConfigureTestRedtier {
    /**
     * The policy document or the Kubernetes manifests on the class path, or manifests outside of it, as in {@code file:k8s}.
     * Manifests need the test dependency {@code redtier-testkit-yaml}. If the default document is missing, {@code
     * redtier/policies.yaml} applies, or else the policies in the properties.
     */
    String policies() default "redtier/policies.json";

    /** The workload whose policies apply, if the manifests target several. */
    String workload() default "";

    /** The namespace of the manifests that name none. */
    String namespace() default "default";
}
