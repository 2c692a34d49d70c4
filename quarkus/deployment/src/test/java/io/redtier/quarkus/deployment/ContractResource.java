package io.redtier.quarkus.deployment;

import io.quarkus.cache.CacheResult;
import io.redtier.runtime.Locked;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

/** The routes of {@link io.redtier.runtime.testing.HttpContract}. */
@Path("/contract")
public class ContractResource {
    @GET
    @Path("{route: private|limited}")
    public String plain() {
        return "ok";
    }

    @GET
    @Path("locked")
    @Locked("contract")
    public String locked() {
        return "ok";
    }

    @GET
    @Path("cached")
    @CacheResult(cacheName = "contract")
    public String cached() {
        return "ok";
    }
}
