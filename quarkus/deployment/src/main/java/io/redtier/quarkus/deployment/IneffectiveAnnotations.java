package io.redtier.quarkus.deployment;

import io.quarkus.cache.CacheResult;
import io.quarkus.cache.runtime.CacheBuildConfig;
import io.redtier.quarkus.cache.CacheBackends;
import io.redtier.runtime.CacheTags;
import io.redtier.runtime.CacheTtl;
import io.redtier.runtime.method.DeferredWork;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Logs annotations that may not work. The build continues, because another profile may select Redtier's backend, and a
 * method may do its work before it returns a deferred result.
 */
final class IneffectiveAnnotations {
    private static final Logger LOG = Logger.getLogger(IneffectiveAnnotations.class);

    private IneffectiveAnnotations() {}

    /** Warns of the annotations that the backend of the method's cache ignores. */
    static void reportIfOtherBackend(Method method, CacheBuildConfig config) {
        CacheResult cached = method.getAnnotation(CacheResult.class);
        if (cached != null && !CacheBackends.isRedtier(cached.cacheName(), config)) {
            Stream.of(CacheTags.class, CacheTtl.class)
                    .filter(method::isAnnotationPresent)
                    .forEach(annotation -> LOG.warn(CacheBackends.noEffect(
                            "@" + annotation.getSimpleName() + " on " + method, cached.cacheName(), config)));
        }
    }

    /** Warns if the annotation's interceptor may act before the method's work is done. */
    static void reportIfDeferred(Class<? extends Annotation> annotation, Method method, String remedy) {
        DeferredWork.reason(method)
                .ifPresent(reason -> LOG.warnf(
                        "@%s may not work on %s: %s; %s", annotation.getSimpleName(), method, reason, remedy));
    }
}
