package io.redtier.sample.page;

import io.redtier.sample.page.TroubleSettings.Trouble;
import io.redtier.sample.problem.Problem;
import io.redtier.sample.problem.ProblemException;
import io.redtier.sample.session.AdminOnly;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;

/** Causes trouble where the settings allow it, and tells how the shop got over it. */
@Path("/admin/trouble")
@Produces(MediaType.APPLICATION_JSON)
@AdminOnly
public class TroubleResource {
    private final TroubleSettings settings;
    private final Simulations simulations;
    private final Semaphore turn = new Semaphore(1);

    TroubleResource(TroubleSettings settings, Simulations simulations) {
        this.settings = settings;
        this.simulations = simulations;
    }

    /** Causes it and sends rounds of visitors; answers when the shop has recovered, or has had enough time to. */
    @POST
    @Path("{trouble}")
    public List<Round> cause(@PathParam("trouble") String word, @Context HttpServerRequest connection)
            throws InterruptedException {
        Trouble trouble = Trouble.of(word).filter(settings.allowed()::contains).orElseThrow(() -> unknown(word));
        if (!turn.tryAcquire()) {
            throw ProblemException.temporary(
                    Problem.of("trouble-enough", "Trouble enough", 409, "another one is under way; wait for its end"),
                    Duration.ofSeconds(5));
        }
        try {
            // By default where the request came in, so that visitors go to this very process.
            return simulations.run(trouble, settings.shop().orElseGet(connection::localAddress));
        } finally {
            turn.release();
        }
    }

    private ProblemException unknown(String word) {
        String allowed = settings.allowed().stream().map(Trouble::word).collect(Collectors.joining(", "));
        return new ProblemException(Problem.of(
                "no-such-trouble",
                "No such trouble",
                404,
                allowed.isEmpty()
                        ? "trouble is not allowed here; SHOP_TROUBLE_ENABLED=true allows it, for demos only"
                        : "there is no trouble '" + word + "' here; there are: " + allowed));
    }
}
