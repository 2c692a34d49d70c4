package io.redtier.sample.page;

import io.redtier.runtime.Health;
import io.redtier.runtime.Redtier;
import io.redtier.sample.page.OwnFigures.InstanceFigures;
import io.redtier.sample.page.TroubleSettings.Trouble;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Map;

/** What the page at {@code /} shows. */
@Path("/figures")
@Produces(MediaType.APPLICATION_JSON)
public class FiguresResource {
    private final Redtier redtier;
    private final FigureExchange exchange;
    private final PoliciesInForce policies;
    private final TroubleSettings troubles;

    FiguresResource(Redtier redtier, FigureExchange exchange, PoliciesInForce policies, TroubleSettings troubles) {
        this.redtier = redtier;
        this.exchange = exchange;
        this.policies = policies;
        this.troubles = troubles;
    }

    /**
     * The shop at this moment.
     *
     * @param at         ms since 1970 by the clock of the answering instance
     * @param generation of the policy document that the answering instance runs; 0 without one
     * @param revision   its revision; empty without one
     * @param clusters   for each Redis cluster whether it answered lately
     * @param policies   what the document defines
     * @param troubles   which troubles may be caused
     * @param instances  what each has counted
     */
    public record Figures(
            long at,
            long generation,
            String revision,
            Map<String, Boolean> clusters,
            List<PoliciesInForce.Entry> policies,
            List<Trouble> troubles,
            List<InstanceFigures> instances) {}

    /** Waits neither for Redis nor for one of the shop's threads, which may all be waiting for Redis. */
    @GET
    @RunOnVirtualThread
    public Figures get() throws InterruptedException {
        List<InstanceFigures> instances = exchange.all();
        Health health = redtier.health();
        return new Figures(
                System.currentTimeMillis(),
                health.generation(),
                health.revision(),
                health.clusters(),
                policies.entries(),
                troubles.allowed(),
                instances);
    }
}
