package io.redtier.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Redtier;
import io.redtier.sidecar.config.SidecarConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A path that is open only to a private network stays closed behind a proxy in that network. */
@Timeout(120)
class ForwardedClientsIT {
    private static ServiceWorld world;
    private static TestApp app;
    private static Sidecar sidecar;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        world = new ServiceWorld(directory, documents -> documents
                .route("/", "admin")
                .settings("admin", "{'targetsWorkloads':true,'trustedProxies':['172.16.0.0/12']}")
                .limit("admin", "office", """
                        {'rate':{'limit':0,'window':'1m'},'response':{'status':403},
                         'when':{'notClientCidrs':['127.0.0.0/8']}}"""));
        app = new TestApp();
        sidecar = new Sidecar(
                SidecarConfig.from(Map.of(
                        "REDTIER_APP_PORT", String.valueOf(app.port()),
                        "REDTIER_LISTEN_PORT", "0",
                        "REDTIER_MANAGEMENT_PORT", "0",
                        "REDTIER_DRAIN", "1s")),
                Redtier.builder().document(world.documents.ofWorkload("admin")));
        sidecar.start();
    }

    @AfterAll
    static void stop() {
        sidecar.close();
        app.close();
        world.close();
    }

    @ParameterizedTest
    @CsvSource({
        "X-Forwarded-For, 127.0.3.4, 200",
        "X-Forwarded-For, 203.0.113.7, 403",
        "X-Real-IP, 203.0.113.7, 403",
        "Forwarded, for=203.0.113.7, 403"
    })
    void sidecar(String header, String value, int status) {
        assertThat(world.get(sidecar.port(), "/admin", header, value).statusCode())
                .isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            127.0.3.4, 127.0.0.1               | 200
            127.0.3.4, 172.16.0.1              | 200
            203.0.113.7, 127.0.0.1             | 403
            203.0.113.7, 127.0.0.1, 172.16.0.1 | 403
            """)
    void rateLimitService(String hops, int status) {
        assertThat(world.check(hops, "/admin").statusCode()).isEqualTo(status);
    }
}
