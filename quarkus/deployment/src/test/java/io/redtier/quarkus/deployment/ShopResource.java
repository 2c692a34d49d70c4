package io.redtier.quarkus.deployment;

import io.redtier.runtime.Redtier;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The same over HTTP. */
@Path("/")
public class ShopResource {
    @Inject
    Shop shop;

    @Inject
    Redtier redtier;

    @GET
    @Path("shop/blocking")
    public String blocking() {
        return "done";
    }

    @GET
    @Path("shop/reactive")
    public Uni<String> reactive() {
        return Uni.createFrom().item("done");
    }

    @GET
    @Path("export")
    public String export() {
        return shop.export(new Shop.Tenant("http")).toString();
    }

    @GET
    @Path("price")
    public Uni<String> price() {
        return shop.price("http", 1).map(part -> "price " + part.number());
    }

    @GET
    @Path("order")
    public String order() throws Exception {
        return shop.order("7", () -> shop.orderInAnotherThread("7"));
    }

    @GET
    @Path("later")
    public CompletionStage<String> later() {
        CompletableFuture<Void> begun = new CompletableFuture<>();
        CompletableFuture<String> work = new CompletableFuture<>();
        CompletionStage<String> answer = shop.later(() -> {
            begun.complete(null);
            return work;
        });
        // Another who comes before the work is done.
        return begun.thenComposeAsync(ready -> shop.later(() -> CompletableFuture.completedFuture("never")))
                .handle((other, refused) -> work.complete(other + ", " + refused))
                .thenCompose(done -> answer);
    }

    /** Returns how many permits are free while the request runs. */
    @GET
    @Path("chat")
    public Response chat() {
        return Response.ok("free " + redtier.semaphore("running").availablePermits("all"))
                .header("X-Cost", 40)
                .build();
    }

    /** Sends one event, and never ends. */
    @GET
    @Path("chat/stream")
    @Produces(MediaType.SERVER_SENT_EVENTS)
    public Multi<String> stream() {
        return Multi.createFrom().emitter(events -> events.emit("first"));
    }

    @GET
    @Path("login/{status}")
    public Response login(@PathParam("status") int status) {
        return Response.status(status).build();
    }
}
