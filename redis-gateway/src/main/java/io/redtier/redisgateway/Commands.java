package io.redtier.redisgateway;

import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Set;

/** Notes which of a client's commands ask who is where, so that their answers are known. Confined to one connection. */
final class Commands {
    /** Has room for two words. */
    private static final int HEAD = 64;

    private static final Set<String> ABOUT_NODES =
            Set.of("CLUSTER SLOTS", "CLUSTER SHARDS", "CLUSTER NODES", "CLUSTER REPLICAS", "CLUSTER SLAVES");

    /** Where answers can't be counted. */
    private static final long ANY = -1;

    private final RespFramer framer = new RespFramer();
    private final StringBuilder head = new StringBuilder();
    private final Deque<Long> aboutNodes = new ArrayDeque<>();
    private long sent;
    private long answered;
    private boolean countable = true;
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
        String[] words = command.strip().split("\\s+", 7);
        boolean typed = !words[0].startsWith("*");
        String name = word(words, typed ? 0 : 2);
        if (name.isEmpty()) {
            return; // not answered
        }
        sent++;
        String both = name + " " + word(words, typed ? 1 : 4);
        if (ABOUT_NODES.contains(both) || name.equals("ROLE")) {
            aboutNodes.add(countable ? sent : ANY);
        } else if (name.endsWith("SUBSCRIBE") || both.equals("CLIENT REPLY")) {
            countable = false; // more or fewer answers than commands from now on
        } else if (name.endsWith("SYNC") || name.equals("MONITOR")) {
            streaming = true;
        }
    }

    private static String word(String[] words, int index) {
        return index < words.length ? words[index].toUpperCase(Locale.ROOT) : "";
    }

    /** Whether what the server sends is no answer to anything any more. */
    boolean isStreaming() {
        return streaming;
    }

    /** To be called for each answer. {@return whether it says who is where, or may do so} */
    boolean isNextAboutNodes() {
        answered++;
        return !aboutNodes.isEmpty() && (!countable || aboutNodes.peek() == answered);
    }

    /** To be called when one of those has come. */
    void answered(boolean aboutNodes) {
        if (countable || aboutNodes) {
            this.aboutNodes.poll();
        }
    }
}
