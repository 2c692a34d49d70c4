package io.redtier.quarkus.deployment;

import io.quarkus.arc.deployment.AdditionalBeanBuildItem;
import io.quarkus.arc.deployment.AnnotationsTransformerBuildItem;
import io.quarkus.arc.deployment.ValidationPhaseBuildItem;
import io.quarkus.arc.deployment.ValidationPhaseBuildItem.ValidationErrorBuildItem;
import io.quarkus.cache.CacheResult;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.builditem.CombinedIndexBuildItem;
import io.redtier.quarkus.cache.InvalidateTagsInterceptor;
import io.redtier.quarkus.cache.InvalidatingMethod;
import io.redtier.runtime.CacheTags;
import io.redtier.runtime.InvalidateTags;
import io.redtier.runtime.method.TagTemplates;
import io.smallrye.mutiny.Multi;
import java.lang.reflect.Method;
import java.util.stream.Stream;
import org.jboss.jandex.AnnotationTransformation;

/** Has {@link InvalidateTags} intercepted, and fails the build for mistakes in it or in {@link CacheTags}. */
class TagsProcessor {
    @BuildStep
    AnnotationsTransformerBuildItem binding() {
        return new AnnotationsTransformerBuildItem(AnnotationTransformation.forMethods()
                .whenAnyMatch(InvalidateTags.class)
                .transform(method -> method.add(InvalidatingMethod.class)));
    }

    @BuildStep
    AdditionalBeanBuildItem interceptor() {
        return new AdditionalBeanBuildItem(InvalidatingMethod.class, InvalidateTagsInterceptor.class);
    }

    @BuildStep
    void validate(
            CombinedIndexBuildItem application,
            ValidationPhaseBuildItem phase,
            BuildProducer<ValidationErrorBuildItem> errors) {
        Stream.concat(
                        ApplicationMethods.ofClassesWith(CacheTags.class, application.getIndex()),
                        ApplicationMethods.ofClassesWith(InvalidateTags.class, application.getIndex()))
                .distinct()
                .forEach(method -> {
                    try {
                        check(method);
                    } catch (IllegalArgumentException e) {
                        errors.produce(new ValidationErrorBuildItem(e));
                    }
                });
    }

    private static void check(Method method) {
        CacheTags stored = method.getAnnotation(CacheTags.class);
        if (stored != null) {
            TagTemplates.parse(stored.value(), method);
            if (!method.isAnnotationPresent(CacheResult.class)) {
                throw new IllegalArgumentException(
                        "@CacheTags on " + method + " has no effect; add @CacheResult, or remove @CacheTags");
            }
        }
        InvalidateTags invalidated = method.getAnnotation(InvalidateTags.class);
        if (invalidated != null) {
            TagTemplates.parse(invalidated.value(), method);
            if (Multi.class.isAssignableFrom(method.getReturnType())) {
                throw new IllegalArgumentException("@InvalidateTags on " + method
                        + " does not support Multi; return a Uni, or call Redtier.invalidateTagsAsync");
            }
        }
    }
}
