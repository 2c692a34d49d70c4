package io.redtier.spring.http;

import io.redtier.runtime.LoadRejectedException;
import io.redtier.runtime.LockNotAcquiredException;
import io.redtier.runtime.RateLimitedException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.context.ApplicationContext;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;

/**
 * Finds out whether the application handles Redtier's rejections on purpose. A handler for {@code RuntimeException} or a
 * superclass does not: it would turn 429 and 409 into 500. Thread-safe.
 */
public final class ApplicationHandlers {
    private final SingletonSupplier<List<Class<?>>> advice;
    private final Map<Class<?>, List<Class<?>>> handled = new ConcurrentHashMap<>();

    public ApplicationHandlers(ApplicationContext context) {
        this.advice = SingletonSupplier.of(() -> Arrays.stream(
                        BeanFactoryUtils.beanNamesForAnnotationIncludingAncestors(context, ControllerAdvice.class))
                .<Class<?>>map(context::getType)
                .filter(type -> !type.getName().startsWith("io.redtier.spring.webflux."))
                .toList());
    }

    /** Returns whether a failure is a rejection by a limit, a lock or a cache's load limit. */
    public static boolean isRejection(Throwable failure) {
        return failure instanceof RateLimitedException
                || failure instanceof LockNotAcquiredException
                || failure instanceof LoadRejectedException;
    }

    /**
     * Returns whether a handler names the exception, or a superclass that is Redtier's.
     *
     * @param controller whose request has failed; null if it is not known
     */
    public boolean exist(Class<? extends Throwable> failure, Class<?> controller) {
        return controller != null && handles(controller, failure)
                || advice.obtain().stream().anyMatch(type -> handles(type, failure));
    }

    private boolean handles(Class<?> type, Class<?> failure) {
        return handled.computeIfAbsent(type, ApplicationHandlers::exceptionsOf).stream()
                .anyMatch(named -> named.isAssignableFrom(failure) && !named.isAssignableFrom(RuntimeException.class));
    }

    private static List<Class<?>> exceptionsOf(Class<?> type) {
        return Arrays.stream(ReflectionUtils.getUniqueDeclaredMethods(type))
                .flatMap(method -> exceptionsOf(method).stream())
                .toList();
    }

    private static List<Class<?>> exceptionsOf(Method method) {
        ExceptionHandler handler = AnnotatedElementUtils.findMergedAnnotation(method, ExceptionHandler.class);
        if (handler == null) {
            return List.of();
        }
        Class<?>[] named = handler.value().length > 0 ? handler.value() : method.getParameterTypes();
        return List.of(named);
    }
}
