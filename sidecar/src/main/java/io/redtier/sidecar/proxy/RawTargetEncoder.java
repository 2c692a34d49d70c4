package io.redtier.sidecar.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestEncoder;
import java.nio.charset.StandardCharsets;

/** Writes the target of a request with the bytes that the client sent. Netty reads it as Latin-1, but writes it as UTF-8. */
class RawTargetEncoder extends HttpRequestEncoder {
    @Override
    protected void encodeInitialLine(ByteBuf out, HttpRequest request) throws Exception {
        int start = out.writerIndex();
        super.encodeInitialLine(out, request);
        String line = out.toString(start, out.writerIndex() - start, StandardCharsets.UTF_8);
        out.writerIndex(start).writeCharSequence(line, StandardCharsets.ISO_8859_1);
    }
}
