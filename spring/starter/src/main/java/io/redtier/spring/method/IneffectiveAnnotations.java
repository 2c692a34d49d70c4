package io.redtier.spring.method;

import io.redtier.runtime.CacheTags;
import io.redtier.runtime.CacheTtl;
import io.redtier.runtime.InvalidateTags;
import io.redtier.runtime.Locked;
import io.redtier.runtime.RateLimited;
import io.redtier.runtime.method.DeferredWork;
import io.redtier.spring.deferred.DeferredCalls;
import io.redtier.spring.reflect.DeclaredMethods;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.AbstractAdvisorAutoProxyCreator;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cache.annotation.AnnotationCacheOperationSource;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.core.KotlinDetector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Logs an error for each of Redtier's annotations that cannot work on its method. The start does not fail, because versions
 * before 1.0.0 accepted these methods. Thread-safe.
 */
final class IneffectiveAnnotations implements BeanPostProcessor {
    private static final Logger LOG = LoggerFactory.getLogger(IneffectiveAnnotations.class);
    private static final List<Class<? extends Annotation>> ANNOTATIONS =
            List.of(Locked.class, RateLimited.class, InvalidateTags.class, CacheTags.class, CacheTtl.class);

    private final BeanFactory beans;
    private final Set<Class<?>> checked = ConcurrentHashMap.newKeySet();

    IneffectiveAnnotations(BeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        Class<?> type = ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(bean));
        if (checked.add(type)) {
            for (Class<? extends Annotation> annotation : ANNOTATIONS) {
                check(annotation, type, AopUtils.isJdkDynamicProxy(bean));
            }
        }
        return bean;
    }

    private void check(Class<? extends Annotation> annotation, Class<?> type, boolean proxiesInterfaces) {
        boolean onClass = AnnotatedElementUtils.hasAnnotation(type, annotation);
        ReflectionUtils.MethodFilter annotated = ReflectionUtils.USER_DECLARED_METHODS.and(
                method -> (onClass && isCallable(method)) || AnnotatedElementUtils.hasAnnotation(method, annotation));
        for (Method method : ReflectionUtils.getUniqueDeclaredMethods(type, annotated)) {
            notIntercepted(method, proxiesInterfaces)
                    .or(() -> unsuitable(annotation, DeclaredMethods.of(method, annotation), type))
                    .ifPresent(problem ->
                            LOG.error("@{} does not work on {}: {}", annotation.getSimpleName(), method, problem));
        }
    }

    private static boolean isCallable(Method method) {
        return !Modifier.isPrivate(method.getModifiers()) && !Modifier.isStatic(method.getModifiers());
    }

    private Optional<String> notIntercepted(Method method, boolean proxiesInterfaces) {
        if (!isCallable(method)) {
            return Optional.of("Spring does not intercept private or static methods;"
                    + " make it a public instance method, and call it from another bean");
        }
        if (Modifier.isFinal(method.getModifiers()) && !proxiesInterfaces) {
            return Optional.of(
                    "Spring does not intercept final methods; remove final, or in Kotlin declare the function open");
        }
        boolean createsProxies = !(beans instanceof ListableBeanFactory listed)
                || listed.getBeanNamesForType(AbstractAdvisorAutoProxyCreator.class, true, false).length > 0;
        return createsProxies
                ? Optional.empty()
                : Optional.of("the application creates no proxies; remove spring.aop.auto=false");
    }

    private static Optional<String> unsuitable(Class<? extends Annotation> annotation, Method method, Class<?> type) {
        if (annotation == CacheTags.class || annotation == CacheTtl.class) {
            return storesResult(method, type)
                    ? Optional.empty()
                    : Optional.of("the method caches no result; add @Cacheable or @CachePut");
        }
        if (annotation == RateLimited.class || DeferredCalls.supports(method)) {
            return Optional.empty();
        }
        String remedy = KotlinDetector.isSuspendingFunction(method)
                ? "add the dependency org.jetbrains.kotlinx:kotlinx-coroutines-reactor"
                : "declare the result as a CompletionStage, Mono, Flux or Kotlin Flow";
        return DeferredWork.reason(method).map(reason -> reason + "; " + remedy);
    }

    private static boolean storesResult(Method method, Class<?> type) {
        Collection<CacheOperation> operations =
                new AnnotationCacheOperationSource(false).getCacheOperations(method, type);
        return operations != null && !operations.stream().allMatch(CacheEvictOperation.class::isInstance);
    }
}
