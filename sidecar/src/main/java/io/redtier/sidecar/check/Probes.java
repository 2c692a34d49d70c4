package io.redtier.sidecar.check;

import io.redtier.httprules.routes.ProbeReport;
import io.redtier.runtime.Decision;
import io.redtier.runtime.RateLimiter;
import io.redtier.runtime.document.Network;
import io.redtier.runtime.policy.ProbeTokens;
import io.redtier.sidecar.http.Problem;
import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Answers the probes of {@code kubectl redtier gateway --verify}. A probe is rejected with a report, because every gateway
 * passes a rejection's body to the client and keeps the request from the app. A probe counts for no limit. For one event loop.
 */
public final class Probes {
    /** Forged tokens must not occupy the worker threads. */
    private static final int MAX_PENDING = 4;

    private static final int LIST_LENGTH = 700;
    private static final int HOPS = 4;

    private final WorkerExecutor workers;
    private final RateLimiter limiter;
    private final Predicate<String> redeem;
    private final CallStatistics statistics;
    private int pending;

    /** @param redeem returns whether a token is valid and uses it up; may block */
    public Probes(WorkerExecutor workers, RateLimiter limiter, Predicate<String> redeem, CallStatistics statistics) {
        this.workers = workers;
        this.limiter = limiter;
        this.redeem = redeem;
        this.statistics = statistics;
    }

    /** Returns the report for a request with a valid token, and the result of {@code ordinary} for any other request. */
    Future<Verdict> answerOr(CheckedRequest request, ActiveRoutes routes, Supplier<Future<Verdict>> ordinary) {
        String token = ProbeTokens.find(request.target());
        if (token == null || pending >= MAX_PENDING) {
            return ordinary.get();
        }
        pending++;
        return workers.executeBlocking(() -> redeem.test(token) ? report(request, routes) : null, false)
                .transform(result -> {
                    pending--;
                    return result.result() == null ? ordinary.get() : Future.succeededFuture(verdict(result.result()));
                });
    }

    private static Verdict verdict(ProbeReport report) {
        return Verdict.rejected(new Problem("probe", "Probe", 429, "the rate limit service has received the probe")
                .with(ProbeReport.MEMBER, report));
    }

    private ProbeReport report(CheckedRequest request, ActiveRoutes routes) {
        Set<String> policies =
                routes.table().policies(request.method(), request.host(), request.target(), request.headers());
        statistics.matched(policies);
        List<Network> trusted = routes.trustedProxies(policies);
        GatewayClient client;
        try {
            client = GatewayClient.of(request.hops(), trusted);
        } catch (InvalidCallException e) {
            client = null;
        }
        boolean clientIsProxy = client != null
                && Network.address(client.address())
                        .filter(address -> trusted.stream().anyMatch(network -> network.contains(address)))
                        .isPresent();
        List<String> hops = List.of(String.join(",", request.hops()).split(",", -1));
        return new ProbeReport(
                shortened(request.host()),
                shortened(request.target().split("\\?", 2)[0]),
                listed(hops.stream().skip(Math.max(0, hops.size() - HOPS)).map(String::strip)),
                client == null ? null : client.address(),
                clientIsProxy,
                routes.table().knowsHost(request.host()),
                listed(policies.stream().sorted()),
                client == null ? List.of() : listed(limits(request, client, routes, policies)));
    }

    private Stream<String> limits(
            CheckedRequest request, GatewayClient client, ActiveRoutes routes, Set<String> policies) {
        try {
            Decision decision = limiter.peek(Checker.attributes(request, client)
                    .onlyLimits(limit -> policies.contains(limit.policy())
                            && routes.gateway().appliesAtGateway(limit)));
            return decision.limits().stream().map(limit -> limit.name() + (limit.isShadow() ? " (Shadow)" : ""));
        } catch (IllegalArgumentException malformedPath) {
            return Stream.empty();
        }
    }

    private static List<String> listed(Stream<String> values) {
        List<String> listed = new ArrayList<>();
        for (String value : values.map(Probes::shortened).toList()) {
            if (listed.toString().length() + value.length() > LIST_LENGTH) {
                listed.add(ProbeReport.MORE);
                break;
            }
            listed.add(value);
        }
        return listed;
    }

    private static String shortened(String text) {
        return text.substring(0, Math.min(text.length(), ProbeReport.TEXT_LENGTH))
                .replaceAll("[^ -~]|[\"\\\\]", "?");
    }
}
