package io.redtier.quarkus.method;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;

/** Quarkus replaces an intercepted static method, and only its renamed original has the parameter names. Pure. */
public final class StaticMethods {
    private static final String ORIGINAL_SUFFIX = "_orig";

    private StaticMethods() {}

    /** Returns the method whose parameters an annotation names: the original of a static method, or else the given one. */
    public static Method withParameterNames(Method intercepted) {
        if (!Modifier.isStatic(intercepted.getModifiers())) {
            return intercepted;
        }
        try {
            return intercepted
                    .getDeclaringClass()
                    .getDeclaredMethod(intercepted.getName() + ORIGINAL_SUFFIX, intercepted.getParameterTypes());
        } catch (NoSuchMethodException notRenamed) {
            return intercepted;
        }
    }
}
