package io.redtier.quarkus.deployment;

import io.quarkus.arc.deployment.AdditionalBeanBuildItem;
import io.quarkus.arc.deployment.AnnotationsTransformerBuildItem;
import io.quarkus.arc.deployment.ValidationPhaseBuildItem;
import io.quarkus.arc.deployment.ValidationPhaseBuildItem.ValidationErrorBuildItem;
import io.quarkus.cache.CacheInvalidate;
import io.quarkus.cache.CacheInvalidateAll;
import io.quarkus.cache.CacheResult;
import io.quarkus.cache.deployment.CacheManagerInfoBuildItem;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.ExecutionTime;
import io.quarkus.deployment.annotations.Record;
import io.quarkus.deployment.builditem.CombinedIndexBuildItem;
import io.redtier.quarkus.cache.CacheRecorder;
import io.redtier.quarkus.cache.CachedMethod;
import io.redtier.quarkus.cache.CachedMethodInterceptor;
import io.redtier.quarkus.cache.EvictingMethod;
import io.redtier.quarkus.cache.EvictingMethodInterceptor;
import io.redtier.quarkus.cache.InvalidateTagsInterceptor;
import io.redtier.quarkus.cache.InvalidatingMethod;
import io.redtier.runtime.CacheTags;
import io.redtier.runtime.CacheTtl;
import io.redtier.runtime.InvalidateTags;
import io.redtier.runtime.method.TagTemplates;
import io.redtier.runtime.method.TtlExpression;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jboss.jandex.AnnotationTransformation;

/** Offers quarkus-cache the caches of the policy document, with values of the types that its methods return, and with tags. */
class CacheProcessor {

    @BuildStep
    @Record(ExecutionTime.STATIC_INIT)
    CacheManagerInfoBuildItem caches(CombinedIndexBuildItem application, CacheRecorder recorder) {
        Map<String, List<String>> types = new HashMap<>();
        ApplicationMethods.ofClassesWith(CacheResult.class, application.getIndex())
                .filter(method -> method.isAnnotationPresent(CacheResult.class))
                .forEach(method -> {
                    List<String> known = types.computeIfAbsent(
                            method.getAnnotation(CacheResult.class).cacheName(), cache -> new ArrayList<>());
                    String type = CachedMethodInterceptor.valueType(method).toCanonical();
                    if (!known.contains(type)) {
                        known.add(type);
                    }
                });
        return new CacheManagerInfoBuildItem(recorder.caches(types));
    }

    @BuildStep
    void announceMethods(
            BuildProducer<AdditionalBeanBuildItem> beans, BuildProducer<AnnotationsTransformerBuildItem> transformers) {
        if (isInUse()) {
            beans.produce(new AdditionalBeanBuildItem(CachedMethod.class, CachedMethodInterceptor.class));
            transformers.produce(new AnnotationsTransformerBuildItem(AnnotationTransformation.forMethods()
                    .whenAnyMatch(CacheResult.class)
                    .transform(method -> method.add(CachedMethod.class))));
            beans.produce(new AdditionalBeanBuildItem(EvictingMethod.class, EvictingMethodInterceptor.class));
            transformers.produce(new AnnotationsTransformerBuildItem(AnnotationTransformation.forMethods()
                    .whenAnyMatch(
                            CacheInvalidate.class,
                            CacheInvalidate.List.class,
                            CacheInvalidateAll.class,
                            CacheInvalidateAll.List.class)
                    .transform(method -> method.add(EvictingMethod.class))));
        }
    }

    private static boolean isInUse() {
        return ConfigProvider.getConfig()
                .getOptionalValue("quarkus.cache.type", String.class)
                .filter(CacheRecorder.TYPE::equals)
                .isPresent();
    }

    @BuildStep
    AnnotationsTransformerBuildItem markInvalidatingMethods() {
        return new AnnotationsTransformerBuildItem(AnnotationTransformation.forMethods()
                .whenAnyMatch(InvalidateTags.class)
                .transform(method -> method.add(InvalidatingMethod.class)));
    }

    @BuildStep
    AdditionalBeanBuildItem tagInterceptor() {
        return new AdditionalBeanBuildItem(InvalidatingMethod.class, InvalidateTagsInterceptor.class);
    }

    @BuildStep
    void validateAnnotations(
            CombinedIndexBuildItem application,
            ValidationPhaseBuildItem phase,
            BuildProducer<ValidationErrorBuildItem> errors) {
        Stream.of(CacheTags.class, InvalidateTags.class, CacheTtl.class)
                .flatMap(annotation -> ApplicationMethods.ofClassesWith(annotation, application.getIndex()))
                .distinct()
                .forEach(method -> {
                    try {
                        checkTags(method);
                        checkTtl(method);
                    } catch (IllegalArgumentException e) {
                        errors.produce(new ValidationErrorBuildItem(e));
                    }
                });
    }

    private static void checkTtl(Method method) {
        CacheTtl ttl = method.getAnnotation(CacheTtl.class);
        if (ttl != null) {
            TtlExpression.parse(ttl.value(), method);
            if (!method.isAnnotationPresent(CacheResult.class)) {
                throw new IllegalArgumentException(
                        "@CacheTtl on " + method + " has no effect; add @CacheResult, or remove @CacheTtl");
            }
        }
    }

    private static void checkTags(Method method) {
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
            if (!Uni.class.isAssignableFrom(method.getReturnType())) {
                IneffectiveAnnotations.reportIfDeferred(
                        InvalidateTags.class, method, "return a Uni, or call Redtier.invalidateTagsAsync");
            }
        }
    }
}
