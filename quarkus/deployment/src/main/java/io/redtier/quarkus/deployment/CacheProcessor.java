package io.redtier.quarkus.deployment;

import io.quarkus.arc.deployment.AdditionalBeanBuildItem;
import io.quarkus.arc.deployment.AnnotationsTransformerBuildItem;
import io.quarkus.arc.deployment.ValidationPhaseBuildItem;
import io.quarkus.arc.deployment.ValidationPhaseBuildItem.ValidationErrorBuildItem;
import io.quarkus.cache.CacheInvalidate;
import io.quarkus.cache.CacheInvalidateAll;
import io.quarkus.cache.CacheResult;
import io.quarkus.cache.deployment.CacheManagerInfoBuildItem;
import io.quarkus.cache.runtime.CacheBuildConfig;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.ExecutionTime;
import io.quarkus.deployment.annotations.Record;
import io.quarkus.deployment.builditem.ApplicationIndexBuildItem;
import io.quarkus.deployment.builditem.CombinedIndexBuildItem;
import io.redtier.quarkus.cache.CacheBackends;
import io.redtier.quarkus.cache.CacheRecorder;
import io.redtier.quarkus.cache.CachedMethod;
import io.redtier.quarkus.cache.CachedMethodInterceptor;
import io.redtier.quarkus.cache.EvictingMethod;
import io.redtier.quarkus.cache.EvictingMethodInterceptor;
import io.redtier.quarkus.cache.IgnoredPolicies;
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
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTransformation;
import org.jboss.jandex.AnnotationValue;
import org.jboss.jandex.DotName;

/** Offers quarkus-cache the caches of the policy document, with values of the types that its methods return, and with tags. */
class CacheProcessor {
    private static final DotName CACHE_RESULT = DotName.createSimple(CacheResult.class);
    private static final List<DotName> INVALIDATIONS = List.of(
            DotName.createSimple(CacheInvalidate.class),
            DotName.createSimple(CacheInvalidate.List.class),
            DotName.createSimple(CacheInvalidateAll.class),
            DotName.createSimple(CacheInvalidateAll.List.class));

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
            CacheBuildConfig config,
            BuildProducer<AdditionalBeanBuildItem> beans,
            BuildProducer<AnnotationsTransformerBuildItem> transformers) {
        beans.produce(new AdditionalBeanBuildItem(CachedMethod.class, CachedMethodInterceptor.class));
        transformers.produce(new AnnotationsTransformerBuildItem(AnnotationTransformation.forMethods()
                .whenAnyMatch(annotation -> annotation.name().equals(CACHE_RESULT) && usesRedtier(annotation, config))
                .transform(method -> method.add(CachedMethod.class))));
        // An application whose default type is redtier has the second invalidation for all its caches.
        boolean isDefault = CacheRecorder.TYPE.equals(config.type());
        beans.produce(new AdditionalBeanBuildItem(EvictingMethod.class, EvictingMethodInterceptor.class));
        transformers.produce(new AnnotationsTransformerBuildItem(AnnotationTransformation.forMethods()
                .whenAnyMatch(annotation ->
                        INVALIDATIONS.contains(annotation.name()) && (isDefault || usesRedtier(annotation, config)))
                .transform(method -> method.add(EvictingMethod.class))));
    }

    /** Returns whether a cache annotation, or any in a container of repeated annotations, names a cache of Redtier. */
    private static boolean usesRedtier(AnnotationInstance annotation, CacheBuildConfig config) {
        AnnotationValue cache = annotation.value("cacheName");
        return cache == null
                ? Stream.of(annotation.value().asNestedArray()).anyMatch(nested -> usesRedtier(nested, config))
                : CacheBackends.isRedtier(cache.asString(), config);
    }

    @BuildStep
    AdditionalBeanBuildItem warnOfIgnoredPolicies() {
        return new AdditionalBeanBuildItem(IgnoredPolicies.class);
    }

    @BuildStep
    AnnotationsTransformerBuildItem markInvalidatingMethods(ApplicationIndexBuildItem own) {
        return new AnnotationsTransformerBuildItem(AnnotationTransformation.forMethods()
                .whenMethod(method -> !PrivateMethodsProcessor.reports(method, own.getIndex()))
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
            CacheBuildConfig config,
            ValidationPhaseBuildItem phase,
            BuildProducer<ValidationErrorBuildItem> errors) {
        Stream.of(CacheTags.class, InvalidateTags.class, CacheTtl.class)
                .flatMap(annotation -> ApplicationMethods.ofClassesWith(annotation, application.getIndex()))
                .distinct()
                .forEach(method -> {
                    try {
                        checkTags(method);
                        checkTtl(method);
                        IneffectiveAnnotations.reportIfOtherBackend(method, config);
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
