package io.redtier.devcluster.contract;

import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.redtier.devcluster.realapi.RealApiServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Shows in every report whether the contract was held against a real API server, too. */
class ApiContractRealIT {

    private static ApiServers.Real real;

    @RegisterExtension
    static final BeforeAllCallback LOOK = (ExtensionContext context) -> real = ApiServers.real(context);

    @Test
    void aRealApiServerIsGiven() {
        boolean given = real.server().isPresent();
        if (!given && ApiServers.realOnly()) {
            fail("no real API server is given: " + RealApiServer.howToGive());
        }
        assumeTrue(given, "no real API server is given: " + RealApiServer.howToGive());
        assumeFalse(real.earlier(), ApiServers.TOO_EARLY);
    }
}
