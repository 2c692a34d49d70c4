package io.redtier.quarkus.deployment;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTarget;
import org.jboss.jandex.IndexView;

/** Methods of the application that is being built. Pure functions. */
final class ApplicationMethods {
    private ApplicationMethods() {}

    /** Those of all classes that use an annotation, in the order of their names. */
    static Stream<Method> ofClassesWith(Class<? extends Annotation> annotation, IndexView index) {
        Set<String> classes = new TreeSet<>();
        for (AnnotationInstance use : index.getAnnotations(annotation)) {
            if (use.target().kind() == AnnotationTarget.Kind.METHOD) {
                classes.add(use.target().asMethod().declaringClass().name().toString());
            } else if (use.target().kind() == AnnotationTarget.Kind.CLASS) {
                classes.add(use.target().asClass().name().toString());
            }
        }
        return classes.stream().flatMap(name -> methodsOf(name).stream());
    }

    private static List<Method> methodsOf(String name) {
        try {
            Class<?> type = Class.forName(name, false, Thread.currentThread().getContextClassLoader());
            return Arrays.stream(type.getDeclaredMethods())
                    .filter(method -> !method.isSynthetic())
                    .sorted(Comparator.comparing(Method::toString))
                    .toList();
        } catch (ClassNotFoundException | LinkageError e) {
            throw new IllegalStateException("cannot load the application class " + name, e);
        }
    }

    /** The annotation of a method, or else of its class; null without one. */
    static <A extends Annotation> A annotation(Class<A> type, Method method) {
        A own = method.getAnnotation(type);
        return own == null ? method.getDeclaringClass().getAnnotation(type) : own;
    }
}
