package io.redtier.quarkus.health;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.PolicyDocuments;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.eclipse.microprofile.health.HealthCheckResponse.Status;
import org.junit.jupiter.api.Test;

class RedtierHealthCheckTest {
    private static final String WITHOUT_KEYS = """
            {"schemaVersion": 1, "generation": 1, "workload": {"namespace": "a", "kind": "Deployment", "name": "a"},
             "clusters": {"a/a": {"mode": "Standalone", "endpoints": ["127.0.0.1:%s"]}},
             "limits": {"user": {"cluster": "a/a", "keyPrefix": "a:", "algorithm": "FixedWindow", "mode": "%s",
               "rate": {"limit": 2, "window": "1h"}, "key": [{"from": "Claim", "name": "sub"}],
               "jwt": {"onInvalidToken": "%s", "issuers": [{"issuer": "a", "audiences": ["a"], "jwks": "{}"}]}}}}
            """;

    @Test
    void aNewInstanceIsDownOnlyIfItWouldRejectValidTokens() throws IOException {
        assertThat(status("Enforce", "Reject")).isEqualTo(Status.DOWN);
        assertThat(status("Shadow", "Reject")).isEqualTo(Status.UP);
        assertThat(status("Enforce", "Anonymous")).isEqualTo(Status.UP);
    }

    private static Status status(String mode, String onInvalidToken) throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            String document = WITHOUT_KEYS.formatted(silent.getLocalPort(), mode, onInvalidToken);
            try (Redtier redtier = Redtier.builder()
                    .document(PolicyDocuments.read(document.getBytes(UTF_8)))
                    .build()) {
                return new RedtierHealthCheck(redtier)
                        .call()
                        .await()
                        .indefinitely()
                        .getStatus();
            }
        }
    }
}
