package io.redtier.sidecar.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObjectDecoder;
import io.netty.handler.codec.http.LastHttpContent;
import java.util.List;

/** Joins the small chunks of a body that have arrived together, because each part costs a write call. Waits for nothing. */
final class SmallChunks {
    /** The decoder splits other bodies into parts of this size, and the queues of a paused response count parts. */
    private static final int PART_BYTES = HttpObjectDecoder.DEFAULT_MAX_CHUNK_SIZE;

    private SmallChunks() {}

    /** Adds at most the next message of the input to the output. */
    interface Decoder {
        void decodeNext() throws Exception;
    }

    /**
     * If the output is one small part, extends it with the chunks that follow in the input. The end of the body, with its
     * trailers or its failure, remains a separate message.
     */
    static void join(ByteBuf in, List<Object> out, Decoder decoder) throws Exception {
        if (out.size() != 1 || !isInnerPart(out.getFirst())) {
            return;
        }
        int parts = 1;
        int bytes = ((HttpContent) out.getFirst()).content().readableBytes();
        int unread = 0;
        while (bytes < PART_BYTES && in.isReadable() && in.readableBytes() != unread && parts == out.size()) {
            unread = in.readableBytes();
            decoder.decodeNext();
            if (out.size() > parts && isInnerPart(out.get(parts))) {
                bytes += ((HttpContent) out.get(parts++)).content().readableBytes();
            }
        }
        if (parts > 1) {
            ByteBuf joined = Unpooled.buffer(bytes);
            for (Object part : out.subList(0, parts)) {
                joined.writeBytes(((HttpContent) part).content());
                ((HttpContent) part).release();
            }
            List<Object> rest = List.copyOf(out.subList(parts, out.size()));
            out.clear();
            out.add(new DefaultHttpContent(joined));
            out.addAll(rest);
        }
    }

    private static boolean isInnerPart(Object message) {
        return message instanceof HttpContent && !(message instanceof LastHttpContent);
    }
}
