package io.redtier.spring.reflect;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Objects;
import org.springframework.core.BridgeMethodResolver;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ClassUtils;

/**
 * Finds the source declaration of a bean's method. Spring Data repositories and HTTP interface clients are JDK proxies, whose
 * methods have neither parameter names nor generic types. The same applies to lambdas. Pure.
 */
public final class DeclaredMethods {
    private DeclaredMethods() {}

    /** Returns the method whose parameters an annotation names: the interface's if the class is generated, or else the given one. */
    public static Method of(Method method, Class<? extends Annotation> annotation) {
        Class<?> type = method.getDeclaringClass();
        if (!Proxy.isProxyClass(type) && !ClassUtils.isLambdaClass(type)) {
            return method;
        }
        Object source = MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY)
                .get(annotation)
                .getSource();
        return BridgeMethodResolver.findBridgedMethod(
                source instanceof Method annotated ? annotated : inInterface(method));
    }

    /** Returns whether a method is the {@code equals}, {@code hashCode} or {@code toString} that every JDK proxy declares. */
    public static boolean isObjectMethodOfProxy(Method method) {
        return Proxy.isProxyClass(method.getDeclaringClass()) && ClassUtils.hasMethod(Object.class, method);
    }

    private static Method inInterface(Method method) {
        return Arrays.stream(method.getDeclaringClass().getInterfaces())
                .map(type -> ClassUtils.getMethodIfAvailable(type, method.getName(), method.getParameterTypes()))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(method);
    }
}
