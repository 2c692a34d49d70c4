package io.redtier.runtime.limit;

import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LimitEntry.KeyPart;
import io.redtier.runtime.redis.Script;
import io.redtier.runtime.redis.ScriptCall;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** One call of {@code tickets.lua}: the tickets of one request on one Redis. Not thread-safe. */
final class TicketCall {
    private static final Script TICKETS = Script.load("tickets");
    /** How long a request may take from the gateway's check to the app, including an upload that the gateway buffers. */
    private static final byte[] ISSUE = bytes("60000");

    private static final byte[] REDEEM = bytes("0");

    private final String id;
    private final String cluster;
    private final List<String> keys = new ArrayList<>();
    private final List<byte[]> subjects = new ArrayList<>();
    private final List<String> limits = new ArrayList<>();

    TicketCall(String id, String cluster) {
        this.id = id;
        this.cluster = cluster;
    }

    String cluster() {
        return cluster;
    }

    void add(String name, LimitEntry limit, String subject) {
        keys.add(limit.keyPrefix() + "{" + id + "}:counted");
        subjects.add(bytes(comparable(limit.key(), subject)));
        limits.add(name);
    }

    ScriptCall issue() {
        return call(ISSUE);
    }

    ScriptCall redeem() {
        return call(REDEEM);
    }

    private ScriptCall call(byte[] mode) {
        List<byte[]> arguments = new ArrayList<>(List.of(mode));
        arguments.addAll(subjects);
        return new ScriptCall(TICKETS, keys, arguments, null);
    }

    /** Returns whether a reply confirms the ticket of a limit. A failure in place of the reply confirms nothing. */
    boolean confirms(Object reply, String limit) {
        int index = limits.indexOf(limit);
        return index >= 0 && reply instanceof byte[] results && results[index] == '1';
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

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
