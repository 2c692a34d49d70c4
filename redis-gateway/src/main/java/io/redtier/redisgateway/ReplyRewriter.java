package io.redtier.redisgateway;

import io.vertx.core.buffer.Buffer;
import java.util.Arrays;

/**
 * Passes on what a server answers, with outside addresses where it says who is where: in redirections, in answers to commands
 * about nodes, and in all that sentinels say. Confined to one connection.
 */
final class ReplyRewriter {
    /** A Redis Cluster of 1000 nodes takes a tenth of it. */
    private static final int LONGEST = 4 << 20;

    private final RespFramer framer = new RespFramer();
    private final Commands commands;
    private final boolean all;
    private final OutsideAddresses addresses;
    /** Whether a command of the client asked for the value that is held. */
    private boolean asked;
    /** The part of a value about nodes that has come. */
    private Buffer held;

    /** @param all whether every value is about nodes */
    ReplyRewriter(Commands commands, boolean all, OutsideAddresses addresses) {
        this.commands = commands;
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
            if (framer.isBetween() && isAboutNodes(chunk.getByte(at))) {
                out = append(out, chunk, passed, at);
                passed = at;
                held = Buffer.buffer();
            }
            int end = framer.end(chunk, at);
            int until = end < 0 ? chunk.length() : end;
            if (held != null) {
                held.appendBuffer(chunk.slice(at, until));
                passed = until;
                if (end >= 0) {
                    out = append(out, translated());
                    held = null;
                } else if (held.length() > LONGEST) {
                    out = append(out, held);
                    if (asked) {
                        commands.answered(false);
                    }
                    held = null;
                }
            }
            at = until;
        }
        return passed == 0 ? chunk : append(out, chunk, passed, chunk.length());
    }

    private boolean isAboutNodes(byte type) {
        asked = type != '>' && commands.isNextAboutNodes();
        return all || asked || type == '-';
    }

    private Buffer translated() {
        byte[] answer = held.getBytes();
        byte[] translated = NodeAnswer.translate(answer, addresses);
        if (asked) {
            commands.answered(!Arrays.equals(answer, translated) || answer[0] == '-');
        }
        return Buffer.buffer(translated);
    }

    private static Buffer append(Buffer out, Buffer chunk, int from, int to) {
        return append(out, chunk.slice(from, to));
    }

    private static Buffer append(Buffer out, Buffer more) {
        return (out == null ? Buffer.buffer() : out).appendBuffer(more);
    }
}
