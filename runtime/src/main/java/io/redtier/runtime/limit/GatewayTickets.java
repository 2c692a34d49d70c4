package io.redtier.runtime.limit;

import io.redtier.runtime.Decision;
import io.redtier.runtime.RateLimiter;
import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.document.GatewayEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.policy.ActivePolicy;
import io.redtier.runtime.redis.AsyncCalls;
import io.redtier.runtime.redis.PipelinedCalls;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.ScriptCall;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Keeps a request from being counted both at the gateway and in the app. The rate limit service stores a ticket in Redis
 * for each limit, under a random ID that the request carries. The app deletes the ticket and skips the limit. An ID
 * cannot be guessed and works once. If anything fails, the app counts the request. Stateless.
 */
final class GatewayTickets {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int ID_BYTES = 16;
    private static final Pattern ID = Pattern.compile("[0-9a-f]{32}");

    private GatewayTickets() {}

    /** Issues tickets, as {@link RateLimiter#issueTickets} describes. */
    static List<String> issue(ActivePolicy active, List<Decision> decisions) {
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
            Map<String, TicketCall> byCluster = new HashMap<>();
            for (Decision.Limit limit : shared) {
                add(byCluster, id, limit.name(), limit.policy(), limit.subject());
            }
            all.addAll(byCluster.values());
            ids.add(id);
        }
        send(active, all, TicketCall::issue);
        return ids;
    }

    /** Returns whether the rate limit service has to issue a ticket if it allows a request with these calls. */
    static boolean isNeeded(ActivePolicy active, List<LimitCall> calls) {
        GatewayEntry gateway = calls.isEmpty() ? null : active.document().gateway();
        return gateway != null
                && calls.stream()
                        .anyMatch(call -> gateway.policy(call.policy().policy()).targetsWorkloads());
    }

    /** Returns whether a request has a ticket that only Redis can confirm. */
    static boolean isClaimed(ActivePolicy active, RequestAttributes request, List<LimitCall> calls) {
        return !claimed(active, request, calls).isEmpty();
    }

    /** Returns the calls of a request without those that a gateway has counted. */
    static List<LimitCall> redeem(ActivePolicy active, RequestAttributes request, List<LimitCall> calls) {
        List<TicketCall> tickets = claimed(active, request, calls);
        return tickets.isEmpty() ? calls : unconfirmed(calls, tickets, send(active, tickets, TicketCall::redeem));
    }

    /** Does the same for several requests in one round trip, and replaces the elements of {@code calls}. */
    static void redeemAll(ActivePolicy active, List<RequestAttributes> requests, List<List<LimitCall>> calls) {
        List<List<TicketCall>> tickets = new ArrayList<>(requests.size());
        List<TicketCall> all = new ArrayList<>();
        for (int i = 0; i < requests.size(); i++) {
            tickets.add(claimed(active, requests.get(i), calls.get(i)));
            all.addAll(tickets.get(i));
        }
        if (all.isEmpty()) {
            return;
        }
        Map<TicketCall, Object> replies = send(active, all, TicketCall::redeem);
        for (int i = 0; i < requests.size(); i++) {
            calls.set(i, unconfirmed(calls.get(i), tickets.get(i), replies));
        }
    }

    /** Does the same as {@link #redeem} without blocking. Never fails. */
    static CompletableFuture<List<LimitCall>> redeemAsync(
            AsyncCalls redis, ActivePolicy active, RequestAttributes request, List<LimitCall> calls) {
        CompletableFuture<List<LimitCall>> remaining = CompletableFuture.completedFuture(calls);
        for (TicketCall ticket : claimed(active, request, calls)) {
            remaining = remaining.thenCompose(open -> redis.eval(
                            active.redis(ticket.cluster()), ticket.redeem(), Repeat.UNSAFE)
                    .handle((reply, failure) ->
                            failure == null ? unconfirmed(open, List.of(ticket), Map.of(ticket, reply)) : open));
        }
        return remaining;
    }

    /** Returns the tickets that a request claims to have. The rate limit service accepts none, because it issues new ones. */
    private static List<TicketCall> claimed(ActivePolicy active, RequestAttributes request, List<LimitCall> calls) {
        if (calls.isEmpty() || active.document().gateway() != null) {
            return List.of();
        }
        String id = request.header(RateLimiter.TICKET_HEADER);
        if (id.length() != 2 * ID_BYTES || !ID.matcher(id).matches()) {
            return List.of();
        }
        Map<String, TicketCall> byCluster = new HashMap<>();
        for (LimitCall call : calls) {
            if (!call.policy().needsResponse() && !call.policy().rate().allowsNothing()) {
                add(byCluster, id, call.limit().name(), call.policy(), call.subject());
            }
        }
        return List.copyOf(byCluster.values());
    }

    private static void add(
            Map<String, TicketCall> byCluster, String id, String name, LimitEntry limit, String subject) {
        byCluster
                .computeIfAbsent(limit.cluster(), cluster -> new TicketCall(id, cluster))
                .add(name, limit, subject);
    }

    private static List<LimitCall> unconfirmed(
            List<LimitCall> calls, List<TicketCall> tickets, Map<TicketCall, Object> replies) {
        return calls.stream()
                .filter(call -> call.policy().rate().allowsNothing()
                        || tickets.stream()
                                .noneMatch(ticket -> ticket.confirms(
                                        replies.get(ticket), call.limit().name())))
                .toList();
    }

    /** Sends calls in one round trip per Redis, and returns their replies or failures. */
    private static Map<TicketCall, Object> send(
            ActivePolicy active, List<TicketCall> tickets, Function<TicketCall, ScriptCall> script) {
        Map<TicketCall, Object> replies = new HashMap<>();
        tickets.stream().collect(Collectors.groupingBy(TicketCall::cluster)).forEach((cluster, some) -> {
            List<Object> results = PipelinedCalls.eval(
                    active.redis(cluster), some.stream().map(script).toList(), () -> {});
            for (int i = 0; i < some.size(); i++) {
                replies.put(some.get(i), results.get(i));
            }
        });
        return replies;
    }

    private static String newId() {
        byte[] bytes = new byte[ID_BYTES];
        RANDOM.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
