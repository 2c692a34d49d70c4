package io.redtier.spring.webflux;

import io.redtier.runtime.LoadRejectedException;
import io.redtier.runtime.LockNotAcquiredException;
import io.redtier.runtime.RateLimitedException;
import io.redtier.spring.http.ApplicationHandlers;
import io.redtier.spring.http.Refusal;
import org.springframework.core.Ordered;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;

/**
 * Answers 429, 409 and 503 before a catch-all advice of the application can answer 500. It comes last instead if an advice
 * handles that exception on purpose.
 */
abstract class RejectionAdvice implements Ordered {
    private final ApplicationHandlers handlers;
    private final Class<? extends Throwable> rejection;

    private RejectionAdvice(ApplicationHandlers handlers, Class<? extends Throwable> rejection) {
        this.handlers = handlers;
        this.rejection = rejection;
    }

    @Override
    public int getOrder() {
        return handlers.exist(rejection, null) ? LOWEST_PRECEDENCE : HIGHEST_PRECEDENCE;
    }

    static ResponseEntity<byte[]> answer(Throwable failure) {
        Refusal refusal = Refusal.of(failure).orElseThrow();
        ResponseEntity.BodyBuilder response = ResponseEntity.status(refusal.status());
        refusal.headers().forEach(response::header);
        return response.body(refusal.body());
    }

    @ControllerAdvice
    static final class OfLimits extends RejectionAdvice {
        OfLimits(ApplicationHandlers handlers) {
            super(handlers, RateLimitedException.class);
        }

        @ExceptionHandler
        ResponseEntity<byte[]> overLimit(RateLimitedException failure) {
            return answer(failure);
        }
    }

    @ControllerAdvice
    static final class OfLocks extends RejectionAdvice {
        OfLocks(ApplicationHandlers handlers) {
            super(handlers, LockNotAcquiredException.class);
        }

        @ExceptionHandler
        ResponseEntity<byte[]> locked(LockNotAcquiredException failure) {
            return answer(failure);
        }
    }

    @ControllerAdvice
    static final class OfLoads extends RejectionAdvice {
        OfLoads(ApplicationHandlers handlers) {
            super(handlers, LoadRejectedException.class);
        }

        @ExceptionHandler
        ResponseEntity<byte[]> busy(LoadRejectedException failure) {
            return answer(failure);
        }
    }
}
