package io.redtier.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.proxy.ProxyRateLimiter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The tickets of requests that a gateway has counted, on the test kit's Redis and clock. */
class InMemoryTicketsTest {
    private static final PolicyDocument WORKLOAD = document("");
    private static final PolicyDocument SERVICE =
            document(", \"gateway\": {\"policies\": {\"shop/edge\": {\"targetsWorkloads\": true}}}");

    private static PolicyDocument document(String more) {
        return PolicyDocuments.read("""
                {"schemaVersion": 1, "generation": 1,
                 "workload": {"namespace": "shop", "kind": "Deployment", "name": "catalog"},
                 "clusters": {"shop/shop": {"mode": "Standalone", "endpoints": ["redis:6379"]}},
                 "limits": {"per-ip": {"cluster": "shop/shop", "policy": "shop/edge", "keyPrefix": "rl:shop:edge:per-ip:",
                                       "algorithm": "FixedWindow", "rate": {"limit": 2, "window": "1h"},
                                       "key": [{"from": "ClientIp"}]}}MORE}
                """.replace("MORE", more).getBytes(StandardCharsets.UTF_8));
    }

    private static RequestAttributes request(String ticket) {
        return RequestAttributes.builder()
                .clientIp("192.0.2.1")
                .header(ProxyRateLimiter.TICKET_HEADER, ticket)
                .build();
    }

    @Test
    void aRefundedTicketReturnsItsCountOnce() {
        try (InMemoryRedtier kit = InMemoryRedtier.start(SERVICE)) {
            ProxyRateLimiter limiter = kit.redtier().internals().limiter();
            List<String> tickets = limiter.issueTickets(limiter.checkAll(List.of(request(""), request(""))));
            kit.apply(WORKLOAD);

            for (int i = 0; i < 2; i++) {
                limiter.refundTicket(request(tickets.get(0)))
                        .toCompletableFuture()
                        .join();
            }

            assertThat(limiter.peek(request("")).limits().get(0).remaining()).isEqualTo(1);
        }
    }

    @Test
    void aTicketIsValidOnceAndForOneMinute() {
        try (InMemoryRedtier kit = InMemoryRedtier.start(SERVICE)) {
            ProxyRateLimiter limiter = kit.redtier().internals().limiter();
            List<String> tickets =
                    limiter.issueTickets(limiter.checkAll(List.of(request(""), request(""), request(""))));
            assertThat(tickets.get(2)).as("of the rejected request").isEmpty();
            kit.apply(WORKLOAD);

            kit.time().advance(Duration.ofSeconds(59));
            assertThat(limiter.check(request(tickets.get(0))).allowed()).isTrue();
            assertThat(limiter.check(request(tickets.get(0))).allowed()).isFalse();
            kit.time().advance(Duration.ofSeconds(2));
            assertThat(limiter.check(request(tickets.get(1))).allowed()).isFalse();
        }
    }
}
