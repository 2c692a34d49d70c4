package io.redtier.quarkus.deployment;

import io.redtier.runtime.method.DeferredWork;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import org.jboss.logging.Logger;

/** Logs annotations that cannot work. The build does not fail, because versions before 1.0.0 accepted them. */
final class IneffectiveAnnotations {
    private static final Logger LOG = Logger.getLogger(IneffectiveAnnotations.class);

    private IneffectiveAnnotations() {}

    /** Logs an error if the annotation's interceptor would act before the method's work is done. */
    static void reportIfDeferred(Class<? extends Annotation> annotation, Method method, String remedy) {
        DeferredWork.reason(method)
                .ifPresent(reason -> LOG.errorf(
                        "@%s does not work on %s: %s; %s", annotation.getSimpleName(), method, reason, remedy));
    }
}
