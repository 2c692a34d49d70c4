package io.redtier.spring.cache;

import java.util.Arrays;
import java.util.Collection;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.util.ReflectionUtils;

/** Finds the caches that {@code @Cacheable} methods read from the default cache manager. */
final class AnnotatedCaches {
    private static final Logger LOG = LoggerFactory.getLogger(AnnotatedCaches.class);

    private AnnotatedCaches() {}

    /** Returns the sorted names. Lazy beans are not created, and therefore not inspected. */
    static Set<String> namesIn(ConfigurableListableBeanFactory beans) {
        Set<String> names = new TreeSet<>();
        beans.getBeanProvider(CacheOperationSource.class).ifUnique(source -> {
            for (String name : beans.getSingletonNames()) {
                try {
                    // The product of a factory bean, such as a repository, is not among the singletons.
                    Class<?> type = beans.getType(name, false);
                    if (beans.getSingleton(name) instanceof Advised proxy) {
                        collect(source, AopProxyUtils.ultimateTargetClass(proxy), names);
                    } else if (type != null && type.isInterface()) {
                        collect(source, type, names);
                    }
                } catch (RuntimeException | LinkageError e) {
                    LOG.debug("could not read the cache annotations of the bean {}", name, e);
                }
            }
        });
        return names;
    }

    private static void collect(CacheOperationSource source, Class<?> type, Set<String> names) {
        Arrays.stream(ReflectionUtils.getAllDeclaredMethods(type))
                .map(method -> source.getCacheOperations(method, type))
                .filter(Objects::nonNull)
                .flatMap(Collection::stream)
                .filter(operation -> operation instanceof CacheableOperation
                        && operation.getCacheManager().isEmpty()
                        && operation.getCacheResolver().isEmpty())
                .forEach(operation -> names.addAll(operation.getCacheNames()));
    }
}
