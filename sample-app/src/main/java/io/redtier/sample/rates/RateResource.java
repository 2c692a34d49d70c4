package io.redtier.sample.rates;

import io.redtier.runtime.Lookup;
import io.redtier.sample.problem.InputChecks;
import io.redtier.sample.problem.Problem;
import io.redtier.sample.problem.ProblemException;
import io.redtier.sample.session.PublicResponse;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.regex.Pattern;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** What a price is in other currencies, by a service that this shop depends on but does not own. */
@Path("/api/v1/rates")
@Produces(MediaType.APPLICATION_JSON)
public class RateResource {
    private static final Pattern CURRENCY = Pattern.compile("[A-Z]{3}");

    private final ExchangeRates rates;

    RateResource(ExchangeRates rates) {
        this.rates = rates;
    }

    /** How much of a currency one euro buys; {@code stale} where the service can't say anything newer. */
    @GET
    @Path("{currency}")
    @PublicResponse
    public Response get(@Parameter(example = "USD") @PathParam("currency") String currency) {
        new InputChecks()
                .check(
                        CURRENCY.matcher(currency).matches(),
                        "currency",
                        currency,
                        "write three capital letters, such as USD")
                .orThrow();
        Lookup<Rate> found = rates.get(currency);
        Rate rate = found.asOptional()
                .orElseThrow(() -> new ProblemException(Problem.of(
                        "currency-not-found", "Currency not found", 404, "there is no rate for " + currency)));
        boolean stale = rate.stale() || found.source() == Lookup.Source.STALE;
        return Response.ok(stale ? rate.asStale() : rate)
                .header("X-Cache", stale ? "stale" : found.isHit() ? "hit" : "miss")
                .build();
    }
}
