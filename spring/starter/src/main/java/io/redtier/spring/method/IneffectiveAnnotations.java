package io.redtier.spring.method;

import io.redtier.runtime.CacheTags;
import io.redtier.runtime.CacheTtl;
import io.redtier.spring.method.AnnotationProblems.BeanType;
import io.redtier.spring.method.AnnotationProblems.Problem;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.autoproxy.AbstractAdvisorAutoProxyCreator;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheInterceptor;

/**
 * Stops the start of an application whose own classes have annotations of Redtier that cannot work. All other problems are
 * logged, including those of beans that are created after the start, because a request would fail instead. Thread-safe.
 */
final class IneffectiveAnnotations implements BeanPostProcessor, SmartInitializingSingleton {
    private static final Logger LOG = LoggerFactory.getLogger(IneffectiveAnnotations.class);

    private final ListableBeanFactory beans;
    private final Set<BeanType> checked = ConcurrentHashMap.newKeySet();
    private final Set<String> fatal = new TreeSet<>();
    private boolean started;

    IneffectiveAnnotations(ListableBeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        BeanType type = BeanType.of(bean);
        if (checked.add(type)) {
            AnnotationProblems.of(type, this::createsProxies).forEach(this::report);
        }
        return bean;
    }

    @Override
    public synchronized void afterSingletonsInstantiated() {
        started = true;
        if (!fatal.isEmpty()) {
            throw new IllegalStateException(
                    "Correct or remove these annotations of Redtier:\n- " + String.join("\n- ", fatal));
        }
    }

    private void report(Problem problem) {
        if (!problem.certain()) {
            LOG.warn("{}", problem.message());
        } else if (!(isEnabled(problem) && isOwn(problem.method().getDeclaringClass()) && failsStart(problem))) {
            LOG.error("{}", problem.message());
        }
    }

    private synchronized boolean failsStart(Problem problem) {
        if (!started) {
            fatal.add(problem.message());
        }
        return !started;
    }

    /** An application may run with its proxies or its caching turned off, or cache through AspectJ instead of proxies. */
    private boolean isEnabled(Problem problem) {
        if (problem.annotation() != CacheTags.class && problem.annotation() != CacheTtl.class) {
            return createsProxies();
        }
        int interceptors = count(CacheInterceptor.class);
        return createsProxies() && interceptors > 0 && interceptors == count(CacheAspectSupport.class);
    }

    private boolean createsProxies() {
        return count(AbstractAdvisorAutoProxyCreator.class) > 0;
    }

    private int count(Class<?> type) {
        return beans.getBeanNamesForType(type, true, false).length;
    }

    /** The application's developers may be unable to correct a class of a library. */
    private boolean isOwn(Class<?> type) {
        List<String> packages = AutoConfigurationPackages.has(beans) ? AutoConfigurationPackages.get(beans) : List.of();
        return packages.stream().anyMatch(root -> (type.getPackageName() + ".").startsWith(root + "."));
    }
}
