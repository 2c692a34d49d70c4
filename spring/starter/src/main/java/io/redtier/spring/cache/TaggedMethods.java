package io.redtier.spring.cache;

import io.redtier.runtime.CacheTags;
import io.redtier.runtime.CacheTtl;
import io.redtier.runtime.InvalidateTags;
import io.redtier.runtime.method.TagTemplates;
import io.redtier.runtime.method.TtlExpression;
import io.redtier.runtime.objects.ObjectCache;
import io.redtier.spring.reflect.DeclaredMethods;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.StaticMethodMatcherPointcut;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.core.MethodClassKey;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

/** Reads {@link CacheTags}, {@link CacheTtl} and {@link InvalidateTags}, and matches the methods that invalidate. Thread-safe. */
final class TaggedMethods extends StaticMethodMatcherPointcut {
    /** Each part is null if the method lacks its annotation. */
    private record Tags(TagTemplates stored, TagTemplates invalidated, TtlExpression ttl) {}

    private final Map<MethodClassKey, Tags> methods = new ConcurrentHashMap<>();

    /** Spring calls it when it creates a bean, so that a malformed tag in either annotation fails the start. */
    @Override
    public boolean matches(Method method, Class<?> target) {
        return invalidated(method, target) != null;
    }

    /** Returns the tags that a method invalidates, or null. */
    TagTemplates invalidated(Method method, Class<?> target) {
        return tags(method, target).invalidated();
    }

    /** Returns what gives a cache the tags and the TTL of a call's result; null if the method declares neither. */
    UnaryOperator<ObjectCache> view(CacheOperationInvocationContext<?> call) {
        Tags declared = tags(call.getMethod(), call.getTarget().getClass());
        TtlExpression ttl = declared.ttl();
        if (declared.stored() == null && ttl == null) {
            return null;
        }
        return cache -> {
            ObjectCache tagged = declared.stored() == null ? cache : cache.taggedBy(stored(declared.stored(), call));
            return ttl == null
                    ? tagged
                    : tagged.withTtl(result -> ttl.evaluate(arguments(call), result, Instant.now()));
        };
    }

    private static Function<Object, Collection<String>> stored(
            TagTemplates templates, CacheOperationInvocationContext<?> call) {
        if (call.getOperation() instanceof CacheableOperation
                && Transactions.readsOlderSnapshot(
                        call.getMethod(), call.getTarget().getClass())) {
            // The cache reports the exception as the reason why it does not store the result.
            return result -> {
                throw new IllegalArgumentException(ClassUtils.getQualifiedMethodName(call.getMethod())
                        + " ran in a caller's REPEATABLE READ or SERIALIZABLE transaction, whose snapshot may be older"
                        + " than an invalidation of its tags; call the method outside of that transaction");
            };
        }
        return result -> templates.evaluate(arguments(call), result);
    }

    /** Spring has flattened variable arguments. */
    private static Object[] arguments(CacheOperationInvocationContext<?> call) {
        Object[] flat = call.getArgs();
        if (!call.getMethod().isVarArgs()) {
            return flat;
        }
        int last = call.getMethod().getParameterCount() - 1;
        Object[] arguments = Arrays.copyOf(flat, last + 1);
        arguments[last] = Arrays.copyOfRange(flat, last, flat.length);
        return arguments;
    }

    private Tags tags(Method method, Class<?> target) {
        return methods.computeIfAbsent(new MethodClassKey(method, target), key -> read(method, target));
    }

    private static Tags read(Method called, Class<?> target) {
        Method method = AopUtils.getMostSpecificMethod(called, ClassUtils.getUserClass(target));
        CacheTags stored = AnnotatedElementUtils.findMergedAnnotation(method, CacheTags.class);
        InvalidateTags invalidated = AnnotatedElementUtils.findMergedAnnotation(method, InvalidateTags.class);
        CacheTtl ttl = AnnotatedElementUtils.findMergedAnnotation(method, CacheTtl.class);
        if ((stored != null || ttl != null) && usesJCache(method)) {
            throw new IllegalArgumentException((stored != null ? "@CacheTags" : "@CacheTtl") + " on " + method
                    + " has no effect with JCache annotations; use Spring's @Cacheable or @CachePut");
        }
        return new Tags(
                stored == null ? null : parse(method, stored, named -> TagTemplates.parse(stored.value(), named)),
                invalidated == null
                        ? null
                        : parse(method, invalidated, named -> TagTemplates.parse(invalidated.value(), named)),
                ttl == null ? null : parse(method, ttl, named -> TtlExpression.parse(ttl.value(), named)));
    }

    private static <T> T parse(Method method, Annotation annotation, Function<Method, T> parser) {
        try {
            return parser.apply(DeclaredMethods.of(method, annotation.annotationType()));
        } catch (IllegalArgumentException invalid) {
            try {
                // The values may be of a subclass that has the property, and a proxy's erased types allow for that.
                // IneffectiveAnnotations reports the expression, and stops the start if no subclass can exist.
                return parser.apply(method);
            } catch (IllegalArgumentException alsoInvalid) {
                throw invalid;
            }
        }
    }

    /** Spring's interceptor for these annotations does not tell a cache which method calls it. */
    private static boolean usesJCache(Method method) {
        return AnnotatedElementUtils.isAnnotated(method, "javax.cache.annotation.CacheResult")
                || AnnotatedElementUtils.isAnnotated(method, "javax.cache.annotation.CachePut");
    }
}
