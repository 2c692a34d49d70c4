package io.redtier.sidecar.transparency;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersEncoder;
import io.netty.util.AsciiString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Converts between heads and the header blocks of one HTTP/2 connection. Splits and joins cookies as RFC 9113 describes. */
final class Hpack {
    private final Http2HeadersEncoder encoder =
            new DefaultHttp2HeadersEncoder(Http2HeadersEncoder.NEVER_SENSITIVE, true);
    private final DefaultHttp2HeadersDecoder decoder = new DefaultHttp2HeadersDecoder(false, 1L << 20);

    byte[] encode(Head head) throws IOException {
        Http2Headers headers = new DefaultHttp2Headers(false);
        Head sent = head.without(":version", ":reason", "connection", "keep-alive", "transfer-encoding");
        for (Head.Field field : (head.has(":method") ? sent.with(":scheme", "http") : sent).fields()) {
            for (String value : field.is("cookie") ? field.value().split("; ") : new String[] {field.value()}) {
                headers.add(AsciiString.of(field.name()).toLowerCase(), AsciiString.of(value));
            }
        }
        try {
            ByteBuf block = Unpooled.wrappedBuffer(new byte[65_536]).clear();
            encoder.encodeHeaders(1, headers, block);
            return ByteBufUtil.getBytes(block);
        } catch (Http2Exception e) {
            throw new IOException(e);
        }
    }

    Head decode(byte[] block) throws IOException {
        try {
            Http2Headers headers = decoder.decodeHeaders(1, Unpooled.wrappedBuffer(block));
            if (headers.contains("cookie")) {
                headers.set("cookie", String.join("; ", headers.getAll("cookie")));
            }
            List<Head.Field> fields = new ArrayList<>();
            headers.forEach(field -> fields.add(
                    new Head.Field(field.getKey().toString(), field.getValue().toString())));
            return new Head(fields).without(":scheme");
        } catch (Http2Exception e) {
            throw new IOException(e);
        }
    }
}
