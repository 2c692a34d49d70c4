package io.redtier.spring.method;

import io.redtier.runtime.Locked;
import io.redtier.runtime.RateLimited;
import io.redtier.runtime.method.AnnotatedCalls;
import io.redtier.spring.reflect.DeclaredMethods;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.StaticMethodMatcherPointcut;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.core.MethodClassKey;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.function.SingletonSupplier;

/** Finds the methods that are {@link RateLimited} or {@link Locked}, and reads their keys at the start. Thread-safe. */
final class GuardedMethods extends StaticMethodMatcherPointcut {

    /** @param limitKey null without one; so is each other part */
    record Guard(
            RateLimited limit,
            KeyExpression limitKey,
            Locked lock,
            KeyExpression lockKey,
            Propagation propagation,
            Supplier<MethodSchedule> schedule) {}

    private final BeanFactory beans;
    private final Map<Object, Optional<Guard>> guards = new ConcurrentHashMap<>();

    GuardedMethods(BeanFactory beans) {
        this.beans = beans;
    }

    /** @throws IllegalStateException if an annotation can't do what it says, or its key can't be read */
    @Override
    public boolean matches(Method method, Class<?> target) {
        return guard(method, target).isPresent();
    }

    /** By name: most applications do without Reactor. */
    private static boolean isReactive(Method method) {
        return method.getReturnType().getPackageName().equals("reactor.core.publisher");
    }

    Optional<Guard> guard(Method method, Class<?> target) {
        return guards.computeIfAbsent(new MethodClassKey(method, target), key -> read(method, target));
    }

    private Optional<Guard> read(Method called, Class<?> target) {
        Method method = AopUtils.getMostSpecificMethod(called, target);
        if (method.getDeclaringClass() == Object.class || DeclaredMethods.isObjectMethodOfProxy(method)) {
            return Optional.empty();
        }
        RateLimited limit = find(method, target, RateLimited.class);
        Locked lock = find(method, target, Locked.class);
        if (limit == null && lock == null) {
            return Optional.empty();
        }
        if (lock != null && !isReactive(method)) {
            AnnotatedCalls.check(lock, method);
        }
        return Optional.of(new Guard(
                limit,
                limit == null
                        ? null
                        : KeyExpression.of(limit.key(), DeclaredMethods.of(method, RateLimited.class), beans),
                lock,
                lock == null ? null : KeyExpression.of(lock.key(), DeclaredMethods.of(method, Locked.class), beans),
                lock == null ? null : Propagation.of(method, target),
                lock == null ? () -> null : schedule(method, target)));
    }

    /** Reads the schedule at the first call, so that Spring reports an invalid one. */
    private Supplier<MethodSchedule> schedule(Method method, Class<?> target) {
        UnaryOperator<String> resolver = beans instanceof ConfigurableBeanFactory configurable
                ? new EmbeddedValueResolver(configurable)::resolveStringValue
                : UnaryOperator.identity();
        Supplier<Optional<MethodSchedule>> once =
                SingletonSupplier.of(() -> Optional.ofNullable(MethodSchedule.of(method, target, resolver)));
        return () -> once.get().orElse(null);
    }

    private static <A extends java.lang.annotation.Annotation> A find(Method method, Class<?> target, Class<A> type) {
        A own = AnnotatedElementUtils.findMergedAnnotation(method, type);
        return own != null ? own : AnnotatedElementUtils.findMergedAnnotation(target, type);
    }
}
