package io.redtier.spring.method;

import io.redtier.runtime.CacheTags;
import io.redtier.runtime.CacheTtl;
import io.redtier.runtime.InvalidateTags;
import io.redtier.runtime.Locked;
import io.redtier.runtime.RateLimited;
import io.redtier.runtime.method.DeferredWork;
import io.redtier.runtime.method.FinalTypeException;
import io.redtier.runtime.method.TagTemplates;
import io.redtier.runtime.method.TtlExpression;
import io.redtier.spring.deferred.DeferredCalls;
import io.redtier.spring.reflect.DeclaredMethods;
import java.lang.annotation.Annotation;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.cache.annotation.AnnotationCacheOperationSource;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.core.KotlinDetector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Finds the annotations of Redtier that do not work on a bean's methods, or may not work. Pure. */
final class AnnotationProblems {
    private static final List<Class<? extends Annotation>> ANNOTATIONS =
            List.of(Locked.class, RateLimited.class, InvalidateTags.class, CacheTags.class, CacheTtl.class);

    /**
     * What decides how a bean's annotations work. A bean in a dependency cycle appears to have no proxy.
     *
     * @param generated the class of the proxy's target if it has no source code, as for a repository; else null
     */
    record BeanType(Class<?> target, boolean hasJdkProxy, boolean hasCglibProxy, Class<?> generated) {
        static BeanType of(Object bean) {
            Object inner = AopProxyUtils.getSingletonTarget(bean);
            boolean isGenerated = inner != null
                    && (Proxy.isProxyClass(inner.getClass()) || ClassUtils.isLambdaClass(inner.getClass()));
            return new BeanType(
                    ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(bean)),
                    AopUtils.isJdkDynamicProxy(bean),
                    AopUtils.isCglibProxy(bean),
                    isGenerated ? inner.getClass() : null);
        }
    }

    /** @param certain false if the annotation can still do what the application needs */
    record Problem(Class<? extends Annotation> annotation, Method method, String reason, boolean certain) {
        String message() {
            return "@" + annotation.getSimpleName() + (certain ? " does not" : " may not") + " work on " + method + ": "
                    + reason;
        }
    }

    private AnnotationProblems() {}

    static List<Problem> of(BeanType bean, BooleanSupplier createsProxies) {
        List<Problem> problems = new ArrayList<>();
        for (Class<? extends Annotation> annotation : ANNOTATIONS) {
            for (Method method : annotated(bean.target(), annotation)) {
                notIntercepted(annotation, method, bean, createsProxies)
                        .or(() -> unsuitable(annotation, DeclaredMethods.of(method, annotation), bean.target()))
                        .ifPresent(problems::add);
            }
            if (bean.generated() != null) {
                for (Method method : annotated(bean.generated(), annotation)) {
                    invalidExpression(annotation, method).ifPresent(problems::add);
                }
            }
        }
        return problems;
    }

    /** Omits synthetic methods, to which compilers copy annotations: bridges, and Kotlin's {@code $suspendImpl}. */
    private static Method[] annotated(Class<?> type, Class<? extends Annotation> annotation) {
        boolean onClass = AnnotatedElementUtils.hasAnnotation(type, annotation);
        return ReflectionUtils.getUniqueDeclaredMethods(
                type,
                ReflectionUtils.USER_DECLARED_METHODS.and(method ->
                        (onClass && isCallable(method)) || AnnotatedElementUtils.hasAnnotation(method, annotation)));
    }

    private static boolean isCallable(Method method) {
        return !Modifier.isPrivate(method.getModifiers()) && !Modifier.isStatic(method.getModifiers());
    }

    private static Optional<Problem> notIntercepted(
            Class<? extends Annotation> annotation, Method method, BeanType bean, BooleanSupplier createsProxies) {
        if (!isCallable(method)) {
            return Optional.of(new Problem(
                    annotation,
                    method,
                    "Spring does not intercept private or static methods;"
                            + " make it a public instance method, and call it from another bean",
                    !isWoven(method.getDeclaringClass())));
        }
        if (Modifier.isFinal(method.getModifiers()) && !bean.hasJdkProxy()) {
            // The annotation of a class still works on its other methods.
            boolean certain = bean.hasCglibProxy()
                    && AnnotatedElementUtils.hasAnnotation(method, annotation)
                    && !hasOpenVariant(annotation, method, bean.target())
                    && !isWoven(method.getDeclaringClass());
            return Optional.of(new Problem(
                    annotation,
                    method,
                    "Spring does not intercept final methods; remove final, or in Kotlin declare the function open",
                    certain));
        }
        return createsProxies.getAsBoolean()
                ? Optional.empty()
                : Optional.of(new Problem(
                        annotation, method, "the application creates no proxies; remove spring.aop.auto=false", true));
    }

    /**
     * Returns whether calls of a final method can pass through a method that is intercepted. Callers of a generic interface
     * use a bridge method, and the final overloads of Kotlin's {@code @JvmOverloads} call the open function.
     */
    private static boolean hasOpenVariant(Class<? extends Annotation> annotation, Method method, Class<?> type) {
        return Stream.of(ReflectionUtils.getAllDeclaredMethods(type))
                .filter(other -> other.getName().equals(method.getName()))
                .filter(other -> isCallable(other) && !Modifier.isFinal(other.getModifiers()))
                .anyMatch(other -> other.isBridge()
                        || (other.getParameterCount() > method.getParameterCount()
                                && AnnotatedElementUtils.hasAnnotation(other, annotation)));
    }

    /** An aspect that AspectJ has woven into a class can act on any of its methods. */
    private static boolean isWoven(Class<?> type) {
        return Stream.of(type.getDeclaredMethods())
                .map(Member::getName)
                .anyMatch(name -> name.startsWith("ajc$") || name.contains("_aroundBody"));
    }

    /**
     * No result is certain. A subclass or an interceptor may cache the method, and a method may do its work before it
     * returns a deferred result.
     */
    private static Optional<Problem> unsuitable(Class<? extends Annotation> annotation, Method method, Class<?> type) {
        if (annotation == CacheTags.class || annotation == CacheTtl.class) {
            return storesResult(method, type)
                    ? Optional.empty()
                    : Optional.of(new Problem(
                            annotation, method, "the method caches no result; add @Cacheable or @CachePut", false));
        }
        if (annotation == RateLimited.class || DeferredCalls.supports(method)) {
            return Optional.empty();
        }
        String remedy = KotlinDetector.isSuspendingFunction(method)
                ? "add the dependency org.jetbrains.kotlinx:kotlinx-coroutines-reactor"
                : "declare the result as a CompletionStage, Mono, Flux or Kotlin Flow";
        return DeferredWork.reason(method)
                .map(reason -> new Problem(annotation, method, reason + "; " + remedy, false));
    }

    private static boolean storesResult(Method method, Class<?> type) {
        Collection<CacheOperation> operations =
                new AnnotationCacheOperationSource(false).getCacheOperations(method, type);
        return operations != null && !operations.stream().allMatch(CacheEvictOperation.class::isInstance);
    }

    /** The advice accepts the tags and the TTL of a generated method if they suit its erased types. */
    private static Optional<Problem> invalidExpression(Class<? extends Annotation> annotation, Method generated) {
        Annotation found = AnnotatedElementUtils.findMergedAnnotation(generated, annotation);
        Method declared = DeclaredMethods.of(generated, annotation);
        try {
            if (found instanceof CacheTags stored) {
                TagTemplates.parse(stored.value(), declared);
            } else if (found instanceof InvalidateTags invalidated) {
                TagTemplates.parse(invalidated.value(), declared);
            } else if (found instanceof CacheTtl ttl) {
                TtlExpression.parse(ttl.value(), declared);
            }
            return Optional.empty();
        } catch (IllegalArgumentException invalid) {
            return Optional.of(new Problem(
                    annotation, declared, invalid.getMessage(), invalid.getCause() instanceof FinalTypeException));
        }
    }
}
