package io.redtier.runtime.limit;

import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.policy.ActivePolicy;
import io.redtier.runtime.proxy.ProxyRateLimiter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/** The tickets that one request claims to have, and what Redis has answered about them. Not thread-safe. */
final class RequestTickets {
    private static final int ID_LENGTH = 32;
    private static final Pattern ID = Pattern.compile("[0-9a-f]{32}");

    private final RequestAttributes request;
    private final String id;
    private final List<TicketCall> sent = new ArrayList<>();

    private RequestTickets(RequestAttributes request, String id) {
        this.request = request;
        this.id = id;
    }

    /** Returns null if the request has no ID. The rate limit service accepts none, because it issues new ones. */
    static RequestTickets of(ActivePolicy active, RequestAttributes request) {
        if (active.limits().isEmpty() || active.document().gateway() != null) {
            return null;
        }
        String id = request.header(ProxyRateLimiter.TICKET_HEADER);
        return id.length() == ID_LENGTH && ID.matcher(id).matches() ? new RequestTickets(request, id) : null;
    }

    RequestAttributes request() {
        return request;
    }

    /** Returns the calls that redeem the tickets for the request's limits. The caller must send them. */
    List<TicketCall> redeem(List<LimitCall> limits) {
        List<TicketCall> calls = new ArrayList<>();
        for (LimitCall call : limits) {
            if (isCountable(call)) {
                TicketCall.onCluster(calls, TicketCall.Action.REDEEM, id, call.policy())
                        .add(call.limit().name(), call.policy(), call.subject(), null);
            }
        }
        sent.addAll(calls);
        return calls;
    }

    /** Returns the limits that the gateway has not counted. */
    List<LimitCall> unconfirmed(List<LimitCall> limits) {
        return limits.stream()
                .filter(call -> !isCountable(call)
                        || sent.stream()
                                .noneMatch(
                                        ticket -> ticket.confirms(call.limit().name())))
                .toList();
    }

    private static boolean isCountable(LimitCall call) {
        return !call.policy().needsResponse() && !call.policy().rate().allowsNothing();
    }

    /**
     * Returns the calls that collect the tickets which a rejected request may still have, because the app matched other
     * limits or subjects than the gateway. The caller must send them.
     */
    List<TicketCall> revoke(Collection<PreparedLimit> limits) {
        List<TicketCall> calls = new ArrayList<>();
        for (PreparedLimit limit : limits) {
            if (!limit.policy().needsResponse() && sent.stream().noneMatch(ticket -> ticket.settles(limit.name()))) {
                TicketCall.onCluster(calls, TicketCall.Action.REVOKE, id, limit.policy())
                        .add(limit.name(), limit.policy(), "", null);
            }
        }
        sent.addAll(calls);
        return calls;
    }

    /** Returns the calls that refund what the gateway has counted for the redeemed and revoked tickets. */
    List<TicketCall.Refund> refunds() {
        return sent.stream().flatMap(ticket -> ticket.refunds().stream()).toList();
    }
}
