package io.redtier.redisgateway;

import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;

/**
 * Passes on a server's replies, with outside addresses in redirections, in the results of topology commands, and in everything
 * that sentinels send. Confined to one connection.
 */
final class ReplyRewriter {
    /** A Redis Cluster of 1000 nodes takes a tenth of it. */
    private static final int LONGEST = 4 << 20;
    /** Has room for the beginning of the longest confirmation, {@code *3 $12 punsubscribe}. */
    private static final int HEAD = 24;

    private final RespFramer framer = new RespFramer();
    private final Commands commands;
    private final ReplyMatcher matcher;
    private final boolean all;
    private final OutsideAddresses addresses;
    /** The first byte of the current value. */
    private byte type;
    /** The beginning of the current value, if the matcher needs it. */
    private Buffer head;
    /** The received part of a value that may need translation. */
    private Buffer held;

    /** @param all whether every value is about nodes */
    ReplyRewriter(Commands commands, boolean all, OutsideAddresses addresses) {
        this.commands = commands;
        this.matcher = new ReplyMatcher(commands);
        this.all = all;
        this.addresses = addresses;
    }

    Buffer passOn(Buffer chunk) {
        if (commands.isStreaming() && held == null) {
            return chunk;
        }
        Buffer out = null;
        int passed = 0;
        int at = 0;
        while (at < chunk.length()) {
            if (framer.isBetween() && begin(chunk.getByte(at))) {
                out = append(out, chunk, passed, at);
                passed = at;
                held = Buffer.buffer();
            }
            int end = framer.end(chunk, at);
            int until = end < 0 ? chunk.length() : end;
            if (head != null) {
                head.appendBuffer(chunk.slice(at, Math.min(until, at + HEAD - head.length())));
            }
            if (held != null) {
                held.appendBuffer(chunk.slice(at, until));
                passed = until;
                if (end >= 0 || held.length() > LONGEST) {
                    out = append(out, end >= 0 ? translated() : held);
                    held = null;
                }
            }
            if (end >= 0) {
                matcher.completed(type, firstWord(), framer.lastNumber());
            }
            at = until;
        }
        return passed == 0 ? chunk : append(out, chunk, passed, chunk.length());
    }

    /** {@return whether the value that begins with this byte may need translation} */
    private boolean begin(byte first) {
        type = first;
        head = matcher.needsFirstWord(type) ? Buffer.buffer(HEAD) : null;
        return all || type == '-' || matcher.isTopology(type) || matcher.containsTopology(type);
    }

    private String firstWord() {
        if (head == null) {
            return "";
        }
        String[] lines = head.toString(StandardCharsets.ISO_8859_1).split("\r\n", -1);
        return lines.length > 2 ? lines[2] : "";
    }

    private Buffer translated() {
        return Buffer.buffer(
                !all && matcher.containsTopology(type)
                        ? NodeAnswer.translateItems(held.getBytes(), matcher::isTopologyItem, addresses)
                        : NodeAnswer.translate(held.getBytes(), addresses));
    }

    private static Buffer append(Buffer out, Buffer chunk, int from, int to) {
        return append(out, chunk.slice(from, to));
    }

    private static Buffer append(Buffer out, Buffer more) {
        return (out == null ? Buffer.buffer() : out).appendBuffer(more);
    }
}
