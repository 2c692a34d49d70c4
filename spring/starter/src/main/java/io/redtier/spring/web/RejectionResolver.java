package io.redtier.spring.web;

import io.redtier.spring.http.ApplicationHandlers;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.springframework.core.Ordered;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.ModelAndView;

/** Answers 429, 409 and 503 before a catch-all exception handler of the application can answer 500. */
record RejectionResolver(ApplicationHandlers handlers, RefusalResolver answers)
        implements HandlerExceptionResolver, Ordered {
    /** The resolver of {@code @ExceptionHandler} methods has order 0. */
    @Override
    public int getOrder() {
        return -1;
    }

    @Override
    public ModelAndView resolveException(
            HttpServletRequest request, HttpServletResponse response, Object handler, Exception thrown) {
        Class<?> controller = handler instanceof HandlerMethod method ? method.getBeanType() : null;
        return ApplicationHandlers.isRejection(thrown) && !handlers.exist(thrown.getClass(), controller)
                ? answers.resolveException(request, response, handler, thrown)
                : null;
    }
}
