package io.redtier.redisgateway;

import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Set;

/** The commands of a client that await their replies. Ordinary commands are only counted. Confined to one connection. */
final class Commands {
    /** Has room for three words. */
    private static final int HEAD = 64;

    private static final Set<String> ABOUT_NODES =
            Set.of("CLUSTER SLOTS", "CLUSTER SHARDS", "CLUSTER NODES", "CLUSTER REPLICAS", "CLUSTER SLAVES");

    private static final Set<String> SUBSCRIPTIONS =
            Set.of("SUBSCRIBE", "PSUBSCRIBE", "SSUBSCRIBE", "UNSUBSCRIBE", "PUNSUBSCRIBE", "SUNSUBSCRIBE");

    /** What a command means for the replies. */
    enum Kind {
        ORDINARY,
        TOPOLOGY,
        SUBSCRIPTION,
        MULTI,
        EXEC,
        /** DISCARD and RESET. */
        DISCARD
    }

    /**
     * A command without its arguments.
     *
     * @param position among the commands of the connection that get a reply, from 1
     * @param channels the number of confirmations of a subscription command
     */
    record Command(long position, Kind kind, String name, long channels) {}

    private static final Command ORDINARY = new Command(0, Kind.ORDINARY, "", 0);

    private final RespFramer framer = new RespFramer();
    private final StringBuilder head = new StringBuilder();
    private final Deque<Command> special = new ArrayDeque<>();
    private long sent;
    private long answered;
    private boolean repliesOff;
    private boolean skipsNextReply;
    private boolean streaming;

    /** To be called before the server gets it. */
    void observe(Buffer chunk) {
        int at = 0;
        while (at < chunk.length() && !streaming) {
            int end = framer.end(chunk, at);
            int until = Math.min(end < 0 ? chunk.length() : end, at + HEAD - head.length());
            if (until > at) {
                head.append(chunk.getString(at, until, StandardCharsets.ISO_8859_1.name()));
            }
            if (end < 0) {
                return;
            }
            note(head.toString());
            head.setLength(0);
            at = end;
        }
    }

    private void note(String command) {
        // *2 $7 CLUSTER $5 SLOTS, or as a person types it.
        boolean typed = !command.startsWith("*");
        String[] words = typed ? command.strip().split("\\s+", -1) : command.split("\r\n", 8);
        if (typed ? words[0].isEmpty() : words.length < 3) {
            return; // Redis ignores an empty command.
        }
        String name = word(words, typed ? 0 : 2);
        String both = name + " " + word(words, typed ? 1 : 4);
        if (!getsReply(name, both.equals("CLIENT REPLY") ? word(words, typed ? 2 : 6) : "")) {
            return;
        }
        sent++;
        Kind kind = kindOf(name, both);
        if (kind != Kind.ORDINARY) {
            special.add(new Command(sent, kind, name, (typed ? words.length : framer.items()) - 1));
        }
        streaming = name.equals("SYNC") || name.equals("PSYNC") || name.equals("MONITOR");
    }

    /** Assumes that the server permits CLIENT REPLY, until {@link #refused} says otherwise. */
    private boolean getsReply(String name, String replyMode) {
        boolean skipped = skipsNextReply && !replyMode.equals("ON");
        skipsNextReply = replyMode.equals("SKIP") && !repliesOff;
        repliesOff = replyMode.equals("OFF") || repliesOff && !replyMode.equals("ON") && !name.equals("RESET");
        return !skipped && !skipsNextReply && !repliesOff;
    }

    private static Kind kindOf(String name, String both) {
        return switch (name) {
            case "ROLE" -> Kind.TOPOLOGY;
            case "CLUSTER" -> ABOUT_NODES.contains(both) ? Kind.TOPOLOGY : Kind.ORDINARY;
            // Confirmations arrive even while replies are off.
            case "CLIENT" -> both.equals("CLIENT REPLY") ? Kind.SUBSCRIPTION : Kind.ORDINARY;
            case "MULTI" -> Kind.MULTI;
            case "EXEC" -> Kind.EXEC;
            case "DISCARD", "RESET" -> Kind.DISCARD;
            default -> SUBSCRIPTIONS.contains(name) ? Kind.SUBSCRIPTION : Kind.ORDINARY;
        };
    }

    private static String word(String[] words, int index) {
        return index < words.length ? words[index].toUpperCase(Locale.ROOT) : "";
    }

    /** Whether what the server sends is no answer to anything any more. */
    boolean isStreaming() {
        return streaming;
    }

    /** {@return the command that the next reply belongs to} */
    Command oldest() {
        Command first = special.peek();
        return first != null && first.position() == answered + 1 ? first : ORDINARY;
    }

    /** To be called for an error. One that no command awaits is the refusal of CLIENT REPLY. */
    void refused() {
        if (answered == sent) {
            repliesOff = false;
            skipsNextReply = false;
        }
    }

    /** Forgets the oldest command, whose reply is complete. */
    void answered() {
        if (oldest().kind() != Kind.ORDINARY) {
            special.remove();
        }
        answered = Math.min(answered + 1, sent);
    }
}
