package io.redtier.spring;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.testing.OneRedis;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** The request filters name an untrusted proxy in the instance's report, from which the operator sets ClientsCountAsOne. */
class UntrustedProxiesIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    @Test
    void springMvc() throws Exception {
        assertReports(Applications.builder(REDIS.server()).web(WebApplicationType.SERVLET));
    }

    @Test
    void webFlux() throws Exception {
        assertReports(Applications.builder(REDIS.server())
                .web(WebApplicationType.REACTIVE)
                // Spring Boot's default on Kubernetes.
                .properties("server.forward-headers-strategy=native")
                .initializers(context -> ((GenericApplicationContext) context).registerBean(SpringWebFluxIT.netty())));
    }

    private static void assertReports(SpringApplicationBuilder builder) throws Exception {
        try (ConfigurableApplicationContext app = Applications.start(builder);
                Jedis redis = new Jedis(HostAndPort.from(REDIS.server().address()))) {
            URI uri = URI.create("http://127.0.0.1:" + app.getEnvironment().getProperty("local.server.port"));
            HttpClient proxy = HttpClient.newHttpClient();
            for (String client : List.of("198.51.100.7", "198.51.100.8")) {
                proxy.send(
                        HttpRequest.newBuilder(uri)
                                .header("X-Forwarded-For", client)
                                .build(),
                        HttpResponse.BodyHandlers.discarding());
            }

            PolicyDocument document = app.getBean(Redtier.class).document().orElseThrow();
            eventually().untilAsserted(() -> {
                // An announcement makes the instance report immediately.
                redis.publish(KeySchema.policyChannel(document.workload()), "2");
                assertThat(redis.hvals(KeySchema.reportsKey(document.workload())).stream()
                                .flatMap(report -> InstanceReport.read(report).stream())
                                .flatMap(report -> report.untrustedProxies().stream()))
                        .containsExactly("127.0.0.1");
            });
        }
    }
}
