package io.redtier.runtime.limit;

import static io.redtier.runtime.redis.script.ScriptValues.bytes;

import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LimitEntry.KeyPart;
import io.redtier.runtime.redis.script.Script;
import io.redtier.runtime.redis.script.ScriptCall;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** One call of {@code tickets.lua}: the tickets of one request on one Redis. Not thread-safe. */
final class TicketCall implements ClusterCall {
    private static final Script TICKETS = Script.load("memory", "tickets");
    private static final byte REDEEMED = '1';
    private static final byte OTHER_SUBJECT = '2';

    enum Action {
        /** For as long as a request may take from the gateway's check to the app, including a buffered upload. */
        ISSUE("60000"),
        REDEEM("0"),
        /** Redeems the tickets whatever their subject. */
        REVOKE("-1");

        private final String argument;

        Action(String argument) {
            this.argument = argument;
        }
    }

    /** Takes back what a gateway has counted. If the call fails, the request stays counted. */
    record Refund(String cluster, ScriptCall script) implements ClusterCall {}

    private static final class Ticket {
        final String keyPrefix;
        final String subject;
        byte[] receipt = Receipt.EMPTY;
        /** Null before the reply, and after a failure. */
        byte[] reply;

        Ticket(String keyPrefix, String subject) {
            this.keyPrefix = keyPrefix;
            this.subject = subject;
        }

        boolean is(byte result) {
            return reply != null && reply[0] == result;
        }
    }

    private final Action action;
    private final String id;
    private final String cluster;
    private final Map<String, Ticket> byLimit = new LinkedHashMap<>();

    private TicketCall(Action action, String id, String cluster) {
        this.action = action;
        this.id = id;
        this.cluster = cluster;
    }

    /** Returns the call for the Redis of a limit, after adding it to {@code calls} if they have none. */
    static TicketCall onCluster(List<TicketCall> calls, Action action, String id, LimitEntry limit) {
        for (TicketCall call : calls) {
            if (call.cluster.equals(limit.cluster())) {
                return call;
            }
        }
        TicketCall call = new TicketCall(action, id, limit.cluster());
        calls.add(call);
        return call;
    }

    @Override
    public String cluster() {
        return cluster;
    }

    /**
     * Adds the ticket of a limit. A limit that counts several subjects has one ticket.
     *
     * @param refund takes the count back; null unless a ticket is issued for a request that the limit has counted
     */
    void add(String name, LimitEntry limit, String subject, LimitCall refund) {
        Ticket ticket = byLimit.computeIfAbsent(
                name, absent -> new Ticket(limit.keyPrefix(), comparable(limit.key(), subject)));
        if (refund != null) {
            ticket.receipt = Receipt.append(ticket.receipt, refund);
        }
    }

    @Override
    public ScriptCall script() {
        List<String> keys = new ArrayList<>();
        List<byte[]> arguments = new ArrayList<>(List.of(bytes(action.argument)));
        for (Ticket ticket : byLimit.values()) {
            keys.add(ticket.keyPrefix + "{" + id + "}:counted");
            keys.add(ticket.keyPrefix + "{" + id + "}:receipt");
            arguments.add(bytes(ticket.subject));
            arguments.add(ticket.receipt);
        }
        return new ScriptCall(TICKETS, keys, arguments, null);
    }

    @Override
    public void answered(Object reply) {
        if (reply instanceof List<?> results) {
            int index = 0;
            for (Ticket ticket : byLimit.values()) {
                ticket.reply = (byte[]) results.get(index++);
            }
        }
    }

    /** Returns whether the reply confirms the ticket of a limit. A failure confirms nothing. */
    boolean confirms(String limit) {
        Ticket ticket = byLimit.get(limit);
        return ticket != null && ticket.is(REDEEMED);
    }

    /** Returns whether asking for the ticket of a limit again is pointless: it is gone, or Redis is unavailable. */
    boolean settles(String limit) {
        Ticket ticket = byLimit.get(limit);
        return ticket != null && !ticket.is(OTHER_SUBJECT);
    }

    /** Returns the refunds in the receipts of the reply. The tickets of version 0.3.0 have no receipts. */
    List<Refund> refunds() {
        List<Refund> refunds = new ArrayList<>();
        for (Ticket ticket : byLimit.values()) {
            if (ticket.is(REDEEMED)) {
                Receipt.refunds(ticket.keyPrefix, ByteBuffer.wrap(ticket.reply).position(1))
                        .forEach(script -> refunds.add(new Refund(cluster, script)));
            }
        }
        return refunds;
    }

    /**
     * Returns the parts of a subject on which the gateway and the app must agree. A header that is overwritten after the
     * check, for example by authentication, must still be counted by the app. The client address and the path are left
     * out, because the gateway knows them better than the app does.
     */
    static String comparable(List<KeyPart> key, String subject) {
        String[] parts = subject.split("\\|", -1);
        if (parts.length != key.size()) {
            // The hash of a long subject.
            return subject;
        }
        for (int i = 0; i < parts.length; i++) {
            KeyPart.Source from = key.get(i).from();
            if (from == KeyPart.Source.ClientIp
                    || from == KeyPart.Source.PathTemplate
                    || parts[i].startsWith(LimitKey.ANONYMOUS)) {
                parts[i] = "*";
            }
        }
        return String.join("|", parts);
    }
}
