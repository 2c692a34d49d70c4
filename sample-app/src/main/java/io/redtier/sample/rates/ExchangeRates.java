package io.redtier.sample.rates;

import io.redtier.runtime.Cache;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.Redtier;
import io.redtier.sample.problem.Problem;
import io.redtier.sample.problem.ProblemException;
import io.redtier.sample.rates.RateSource.RateUnavailableException;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import org.eclipse.microprofile.faulttolerance.exceptions.CircuitBreakerOpenException;

/**
 * Exchange rates of a service that is slow, limited and sometimes down. However many ask at once, the service is asked once; while
 * it fails, the policy's {@code staleIfError} serves the last rate. Thread-safe; its calls block.
 */
@ApplicationScoped
public class ExchangeRates {
    private final RateSource source;
    private final Cache<Rate> rates;

    ExchangeRates(RateSource source, Redtier redtier) {
        this.source = source;
        this.rates = redtier.cache("rates", Rate.class);
    }

    /**
     * The rate of a currency; a lookup without value if there is no such currency.
     *
     * @throws ProblemException 503 if the service fails, and no earlier answer is known
     */
    public Lookup<Rate> get(String currency) {
        return rates.get(currency, this::load);
    }

    private Rate load(String currency) {
        try {
            return source.get(currency).orElse(null);
        } catch (RateUnavailableException | CircuitBreakerOpenException e) {
            throw unavailable(e);
        }
    }

    private static ProblemException unavailable(RuntimeException reason) {
        Duration retryAfter = reason instanceof RateUnavailableException known ? known.retryAfter() : RateSource.PAUSE;
        String why = reason instanceof RateUnavailableException
                ? reason.getMessage()
                : "the exchange rate service has failed too often and is left alone for now";
        return ProblemException.temporary(
                Problem.of(
                        "rate-unavailable",
                        "Exchange rate unavailable",
                        503,
                        why + ", and no earlier rate is known; try again in " + ProblemException.seconds(retryAfter)
                                + " s"),
                retryAfter);
    }
}
