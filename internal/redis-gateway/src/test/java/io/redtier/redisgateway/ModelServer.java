package io.redtier.redisgateway;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The replies of Redis on one connection, as far as their number and order differ. GatewayIT checks the same on a real server. */
final class ModelServer {
    private static final String OK = "+OK\r\n";
    private static final String ERROR = "-ERR\r\n";
    private static final String STORED = "10.0.0.1:6379";

    private final String address;
    private final StringBuilder output = new StringBuilder();
    private final Set<String> channels = new LinkedHashSet<>();
    private List<String> transaction;
    private char pushType = '*';
    private boolean silent;
    private boolean skipsNext;

    ModelServer(String address) {
        this.address = address;
    }

    String output() {
        return output.toString();
    }

    /** Returns false, and does nothing, for a command that the model does not cover in its state. */
    boolean run(List<String> command) {
        String line = String.join(" ", command).toUpperCase(Locale.ROOT);
        boolean subscribed = pushType == '*' && !channels.isEmpty();
        if (line.matches("CLIENT REPLY (ON|OFF|SKIP)")) {
            if (subscribed || transaction != null || skipsNext) {
                return false;
            }
            skipsNext = !silent && line.endsWith("SKIP");
            silent = line.endsWith("OFF") || silent && line.endsWith("SKIP");
            output.append(line.endsWith("ON") ? OK : "");
            return true;
        }
        String name = command.get(0).toUpperCase(Locale.ROOT);
        List<String> arguments = command.subList(1, command.size());
        String data =
                switch (name) {
                    case "" -> ERROR;
                    case "GET" -> string(STORED + arguments);
                    case "LRANGE" -> strings('*', arguments);
                    default -> line.equals("CLUSTER NODES") ? string("a " + address + "@16379 myself\n") : null;
                };
        if (data != null) {
            String reply = subscribed || data.equals(ERROR) ? ERROR : transaction == null ? data : queue(data);
            output.append(silent || skipsNext ? "" : reply);
            skipsNext = false;
            return true;
        }
        String reply = silent || skipsNext ? null : changeState(line, name, arguments, subscribed);
        output.append(reply == null ? "" : reply);
        return reply != null;
    }

    private String changeState(String line, String name, List<String> arguments, boolean subscribed) {
        if (line.equals("RESET")) {
            channels.clear();
            transaction = null;
            pushType = '*';
            return "+RESET\r\n";
        }
        if (line.equals("MULTI") || line.equals("EXEC") || line.equals("DISCARD")) {
            if (subscribed || line.equals("MULTI") != (transaction == null)) {
                return ERROR;
            }
            String reply = line.equals("EXEC") ? "*" + transaction.size() + "\r\n" + String.join("", transaction) : OK;
            transaction = line.equals("MULTI") ? new ArrayList<>() : null;
            return reply;
        }
        if (transaction != null) {
            return null;
        }
        if (line.equals("HELLO 3")) {
            pushType = subscribed ? '*' : '>';
            return subscribed ? ERROR : "%1\r\n+proto\r\n:3\r\n";
        }
        return switch (name) {
            case "PING" -> subscribed ? strings('*', List.of("pong", "")) : "+PONG\r\n";
            // Another client's message, which arrives between two replies.
            case "PUBLISH" ->
                channels.isEmpty() ? null : strings(pushType, List.of("message", "a", STORED)) + publishReply();
            case "SUBSCRIBE" ->
                arguments.isEmpty() || arguments.contains("denied") ? ERROR : confirm("subscribe", arguments);
            case "UNSUBSCRIBE" ->
                confirm(
                        "unsubscribe",
                        !arguments.isEmpty() ? arguments : channels.isEmpty() ? List.of("") : List.copyOf(channels));
            default -> null;
        };
    }

    private String publishReply() {
        return pushType == '*' ? ERROR : ":1\r\n";
    }

    private String queue(String reply) {
        transaction.add(reply);
        return "+QUEUED\r\n";
    }

    private String confirm(String kind, List<String> names) {
        StringBuilder replies = new StringBuilder();
        for (String name : names) {
            if (kind.equals("subscribe")) {
                channels.add(name);
            } else {
                channels.remove(name);
            }
            replies.append(pushType + "3\r\n" + string(kind) + string(name) + ":" + channels.size() + "\r\n");
        }
        return replies.toString();
    }

    static String strings(char type, List<String> texts) {
        StringBuilder all =
                new StringBuilder().append(type).append(texts.size()).append("\r\n");
        texts.forEach(text -> all.append(string(text)));
        return all.toString();
    }

    private static String string(String text) {
        return "$" + text.length() + "\r\n" + text + "\r\n";
    }
}
