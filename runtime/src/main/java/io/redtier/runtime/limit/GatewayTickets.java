package io.redtier.runtime.limit;

import io.redtier.runtime.Decision;
import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.document.GatewayEntry;
import io.redtier.runtime.policy.ActivePolicy;
import io.redtier.runtime.proxy.ProxyRateLimiter;
import io.redtier.runtime.redis.AsyncCalls;
import io.redtier.runtime.redis.PipelinedCalls;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Keeps a request from being counted both at the gateway and in the app. The rate limit service stores a ticket in Redis
 * for each limit, under a random ID that the request carries. The app deletes the ticket and skips the limit. An ID
 * cannot be guessed and works once. If anything fails, the app counts the request. If the app rejects the request, it
 * refunds what the gateway has counted. Thread-safe.
 */
final class GatewayTickets {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int ID_BYTES = 16;

    private final PreparedLimits prepared;
    private final AsyncCalls redis;

    GatewayTickets(PreparedLimits prepared, AsyncCalls redis) {
        this.prepared = prepared;
        this.redis = redis;
    }

    /** Issues tickets, as {@link ProxyRateLimiter#issueTickets} describes. */
    List<String> issue(ActivePolicy active, List<Decision> decisions) {
        GatewayEntry gateway =
                active.document() == null ? null : active.document().gateway();
        List<String> ids = new ArrayList<>(decisions.size());
        List<TicketCall> all = new ArrayList<>();
        for (Decision decision : decisions) {
            List<Decision.Limit> shared = gateway == null || !decision.allowed() || decision.degraded()
                    ? List.of()
                    : decision.limits().stream()
                            .filter(limit ->
                                    gateway.policy(limit.policy().policy()).targetsWorkloads())
                            // The document may have changed since the decision.
                            .filter(limit -> active.redis(limit.policy().cluster()) != null)
                            .toList();
            String id = shared.isEmpty() ? "" : newId();
            List<TicketCall> calls = new ArrayList<>();
            for (Decision.Limit limit : shared) {
                PreparedLimit counting = limit.counted() ? prepared.counting(active, limit) : null;
                LimitCall refund =
                        counting == null ? null : new LimitCall(counting, limit.subject(), limit.cost(), limit.place());
                TicketCall.onCluster(calls, TicketCall.Action.ISSUE, id, limit.policy())
                        .add(limit.name(), limit.policy(), limit.subject(), refund);
            }
            all.addAll(calls);
            ids.add(id);
        }
        send(active, all);
        return ids;
    }

    /** Returns whether the rate limit service has to issue a ticket if it allows a request with these calls. */
    static boolean isNeeded(ActivePolicy active, List<LimitCall> calls) {
        GatewayEntry gateway = calls.isEmpty() ? null : active.document().gateway();
        return gateway != null
                && calls.stream()
                        .anyMatch(call -> gateway.policy(call.policy().policy()).targetsWorkloads());
    }

    /**
     * Redeems the tickets of several requests in one round trip, and removes the limits that a gateway has counted from
     * the elements of {@code calls}.
     *
     * @return the tickets of each request, or null for a request without any
     */
    RequestTickets[] redeem(ActivePolicy active, List<RequestAttributes> requests, List<List<LimitCall>> calls) {
        RequestTickets[] tickets = new RequestTickets[requests.size()];
        List<TicketCall> all = new ArrayList<>();
        for (int i = 0; i < tickets.length; i++) {
            tickets[i] = calls.get(i).isEmpty() ? null : RequestTickets.of(active, requests.get(i));
            if (tickets[i] != null) {
                all.addAll(tickets[i].redeem(calls.get(i)));
            }
        }
        send(active, all);
        for (int i = 0; i < tickets.length; i++) {
            if (tickets[i] != null) {
                calls.set(i, tickets[i].unconfirmed(calls.get(i)));
            }
        }
        return tickets;
    }

    /** Refunds what a gateway has counted for those requests that the app has rejected. */
    void refundRejected(ActivePolicy active, RequestTickets[] tickets, List<Decision> decisions) {
        List<RequestTickets> rejected = new ArrayList<>();
        for (int i = 0; i < tickets.length; i++) {
            if (tickets[i] != null && !decisions.get(i).allowed()) {
                rejected.add(tickets[i]);
            }
        }
        if (!rejected.isEmpty()) {
            send(
                    active,
                    rejected.stream()
                            .flatMap(one -> revoke(active, one).stream())
                            .toList());
            send(
                    active,
                    rejected.stream().flatMap(one -> one.refunds().stream()).toList());
        }
    }

    /** Redeems the tickets of one request, decides its other limits, and refunds it if they reject it. Does not block. */
    CompletableFuture<Decision> checkAsync(
            ActivePolicy active,
            RequestAttributes request,
            List<LimitCall> calls,
            Function<List<LimitCall>, CompletableFuture<Decision>> decide) {
        RequestTickets tickets = calls.isEmpty() ? null : RequestTickets.of(active, request);
        if (tickets == null) {
            return decide.apply(calls);
        }
        return sendAsync(active, tickets.redeem(calls))
                .thenCompose(redeemed -> decide.apply(tickets.unconfirmed(calls)))
                .thenCompose(decision -> decision.allowed()
                        ? CompletableFuture.completedFuture(decision)
                        : refundAsync(active, tickets).thenApply(refunded -> decision));
    }

    /** Refunds what a gateway has counted for a rejected request, without blocking. Never fails. */
    CompletableFuture<Void> refundAsync(ActivePolicy active, RequestTickets tickets) {
        return sendAsync(active, revoke(active, tickets)).thenCompose(revoked -> sendAsync(active, tickets.refunds()));
    }

    private List<TicketCall> revoke(ActivePolicy active, RequestTickets tickets) {
        return tickets.revoke(prepared.candidates(active, tickets.request(), RequestPath.of(tickets.request())));
    }

    /** Sends calls in one round trip per Redis. */
    private static void send(ActivePolicy active, List<? extends ClusterCall> calls) {
        if (calls.isEmpty()) {
            return;
        }
        calls.stream().collect(Collectors.groupingBy(ClusterCall::cluster)).forEach((cluster, some) -> {
            List<Object> replies = PipelinedCalls.eval(
                    active.redis(cluster),
                    some.stream().map(ClusterCall::script).toList(),
                    () -> {});
            for (int i = 0; i < some.size(); i++) {
                some.get(i).answered(replies.get(i));
            }
        });
    }

    private CompletableFuture<Void> sendAsync(ActivePolicy active, List<? extends ClusterCall> calls) {
        return CompletableFuture.allOf(calls.stream()
                .map(call -> redis.eval(active.redis(call.cluster()), call.script(), Repeat.UNSAFE)
                        .exceptionally(failure -> failure)
                        .thenAccept(call::answered))
                .toArray(CompletableFuture[]::new));
    }

    private static String newId() {
        byte[] bytes = new byte[ID_BYTES];
        RANDOM.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
