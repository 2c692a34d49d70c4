package io.redtier.spring.web;

import jakarta.servlet.Filter;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.web.servlet.AbstractFilterRegistrationBean;
import org.springframework.core.ResolvableType;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.cors.CorsConfigurationSource;
import org.springframework.web.cors.CorsUtils;
import org.springframework.web.filter.CorsFilter;
import org.springframework.web.servlet.HandlerExecutionChain;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.util.ContentCachingResponseWrapper;
import org.springframework.web.util.ServletRequestPathUtils;

/** Applies the app's CORS rules to a request that a filter answers before Spring MVC would apply them. Thread-safe. */
final class AppCors {
    private static final Logger LOG = LoggerFactory.getLogger(AppCors.class);

    private final SingletonSupplier<List<? extends Filter>> filters;
    private final SingletonSupplier<List<HandlerMapping>> mappings;

    /** Looks the beans up at the first rejection, because filters are created before them. */
    AppCors(BeanFactory beans) {
        filters = SingletonSupplier.of(() -> Stream.concat(
                        beans.getBeanProvider(CorsFilter.class).stream(),
                        beans
                                .<AbstractFilterRegistrationBean<?>>getBeanProvider(
                                        ResolvableType.forClass(AbstractFilterRegistrationBean.class))
                                .stream()
                                .<Filter>map(AbstractFilterRegistrationBean::getFilter))
                .filter(CorsFilter.class::isInstance)
                .toList());
        mappings = SingletonSupplier.of(() ->
                beans.getBeanProvider(HandlerMapping.class).orderedStream().toList());
    }

    /** Adds the CORS headers, if the app allows the origin. */
    void apply(HttpServletRequest request, HttpServletResponse response) throws ServletException, IOException {
        if (!CorsUtils.isCorsRequest(request) || CorsUtils.isPreFlightRequest(request)) {
            return;
        }
        // The wrapper keeps the body of Spring's 403 for another origin from the client, who gets the rejection
        // instead.
        HttpServletResponse headersOnly = new ContentCachingResponseWrapper(response);
        for (Filter filter : Stream.concat(filters.obtain().stream(), rulesOfHandler(request))
                .toList()) {
            filter.doFilter(request, headersOnly, (same, unchanged) -> {});
        }
    }

    /** Returns the rules of {@code addCorsMappings} and {@code @CrossOrigin}, which Spring attaches to the handler. */
    private Stream<Filter> rulesOfHandler(HttpServletRequest request) {
        ServletRequestPathUtils.parseAndCache(request);
        try {
            for (HandlerMapping mapping : mappings.obtain()) {
                HandlerExecutionChain handler = mapping.getHandler(request);
                if (handler != null) {
                    return handler.getInterceptorList().stream().flatMap(AppCors::asFilter);
                }
            }
        } catch (Exception e) {
            LOG.debug("no handler accepts the rejected request, so it has no CORS rules", e);
        }
        return Stream.empty();
    }

    private static Stream<Filter> asFilter(HandlerInterceptor interceptor) {
        return interceptor instanceof CorsConfigurationSource rules ? Stream.of(new CorsFilter(rules)) : Stream.empty();
    }
}
