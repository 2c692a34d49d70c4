package io.redtier.sidecar.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.CombinedChannelDuplexHandler;
import io.netty.channel.unix.UnixChannel;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestEncoder;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http2.Http2Error;
import io.redtier.sidecar.http.UnreadableResponseException;
import io.redtier.sidecar.internals.Channels;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpConnection;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;

/**
 * Encodes requests to the app and decodes its responses on one HTTP/1.1 connection, which is closed when bytes come that belong to
 * no response (RFC 9112, section 6.3): Vert.x's own codec would read them as the beginning of the next one, whoever that is for.
 * For one event loop.
 */
final class AppCodec extends CombinedChannelDuplexHandler<HttpResponseDecoder, HttpRequestEncoder> {
    /** Under which Vert.x looks for it when the protocol changes. */
    private static final String NAME = "codec";

    private static final int SWITCHING_PROTOCOLS = 101;
    private static final int FIRST_FINAL = 200;

    /** A decoder keeps a buffer as large as the longest line it has read, so its connection is closed after a larger head. */
    private static final int MAX_REUSED_HEAD = LargeHeadBudget.FREE_BYTES;

    /** What is read there is not wanted. */
    private static final ByteBuffer ANYTHING = ByteBuffer.allocateDirect(1);

    private final Channel channel;
    private final LargeHeadGate gate;
    private final Consumer<String> onExcess;
    /** Whether a request has been sent whose answer has not ended. */
    private boolean awaitsResponse;

    /** Whether a request has begun whose last byte has not been written. */
    private boolean sendsRequest;

    /** The request that the pool has last given this connection to. */
    private HttpClientRequest user;

    /** Whether the head of that request has been handed to the open connection. */
    private boolean hasSentHead;

    private boolean askedForHead;
    private boolean askedForUpgrade;
    private String target;
    private HttpResponse response;
    /** Whether the head of the answer came with the beginning of its body, if it has one. */
    private boolean followed;

    private Consumer<HttpResponse> onInterim;

    private AppCodec(Channel channel, int maxHead, LargeHeadGate gate, Consumer<String> onExcess) {
        this.gate = gate;
        this.channel = channel;
        this.onExcess = onExcess;
        init(
                new ResponseDecoder(
                        new HttpDecoderConfig().setMaxInitialLineLength(maxHead).setMaxHeaderSize(maxHead)),
                new RequestEncoder());
    }

    /**
     * To be called for each connection before it is used; does nothing to those of HTTP/2.
     *
     * @param maxHead  most bytes of an answer's head
     * @param onExcess gets the target of a request whose answer was followed by more
     */
    static void install(HttpConnection connection, int maxHead, LargeHeadBudget budget, Consumer<String> onExcess) {
        Channel channel = Channels.of(connection);
        if (channel.pipeline().get(NAME) != null) {
            LargeHeadGate gate = new LargeHeadGate(channel, budget);
            channel.pipeline().addFirst(gate).replace(NAME, NAME, new AppCodec(channel, maxHead, gate, onExcess));
            // An app may answer and close before it has read everything: its answer is still to be read then.
            channel.config().setAutoClose(false);
        }
    }

    /** The one of a connection, or null if that is one of HTTP/2. */
    static AppCodec of(HttpConnection connection) {
        return Channels.of(connection).pipeline().get(NAME) instanceof AppCodec codec ? codec : null;
    }

    /** Records that the pool has given this connection to a request. */
    void use(HttpClientRequest request) {
        user = request;
        hasSentHead = false;
    }

    /** Returns whether the app cannot have received any byte of a request. */
    boolean hasNotSent(HttpClientRequest request) {
        return request.equals(user) && !hasSentHead;
    }

    /**
     * Aborts an exchange with the app, unless it is complete. A reset would change the connection even then, although the
     * pool may have given it to another request. The default code, NO_ERROR, could pass for the end of the body.
     */
    static void abort(HttpClientRequest request) {
        AppCodec codec = of(request.connection());
        if (codec == null || (request.equals(codec.user) && (codec.sendsRequest || codec.awaitsResponse))) {
            request.reset(Http2Error.CANCEL.code());
        }
    }

    /** Has the next request's interim answers (1xx) told to somebody; of others none are passed on. */
    void tellInterim(Consumer<HttpResponse> to) {
        onInterim = to;
    }

    /** Whether the head that has just come is followed at once by the beginning of its body, or the end. */
    boolean isFollowed() {
        return followed;
    }

    boolean isOpen() {
        return channel.isOpen();
    }

    /**
     * Whether nothing has come after the last answer, not even the end. The event loop looks at all connections in turn and finds
     * out soon; this asks the system at once, which costs as much as to read a request. Only for one that is open: else its number
     * may be another connection's.
     */
    boolean isQuiet() {
        if (target == null
                || !(channel instanceof UnixChannel unix)
                || !channel.eventLoop().inEventLoop()) {
            return true;
        }
        try {
            int read = unix.fd().read(ANYTHING, 0, 1);
            if (read > 0) {
                onExcess.accept(target);
            }
            return read == 0;
        } catch (IOException e) {
            return false;
        }
    }

    private final class RequestEncoder extends RawTargetEncoder {
        @Override
        protected void encode(ChannelHandlerContext context, Object message, List<Object> out) throws Exception {
            if (message instanceof HttpRequest request) {
                awaitsResponse = true;
                hasSentHead = channel.isActive();
                askedForHead = HttpMethod.HEAD.equals(request.method());
                askedForUpgrade = request.headers().contains(HttpHeaderNames.UPGRADE);
                target = request.uri();
            }
            sendsRequest = !(message instanceof LastHttpContent);
            super.encode(context, message, out);
        }
    }

    private final class ResponseDecoder extends HttpResponseDecoder {
        /** Whether what came is no answer, so that nothing more is wanted of it. */
        private boolean refused;

        /** The size of the current response's head so far. */
        private int headBytes;

        ResponseDecoder(HttpDecoderConfig config) {
            super(config);
        }

        @Override
        protected boolean isContentAlwaysEmpty(HttpMessage message) {
            return askedForHead || super.isContentAlwaysEmpty(message);
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws Exception {
            if (!awaitsResponse) {
                drop(in);
                ChannelFuture unused = context.close();
                return;
            }
            if (refused) {
                in.skipBytes(in.readableBytes());
                return;
            }
            int unread = in.readableBytes();
            boolean readsHead = response == null;
            super.decode(context, in, out);
            if (!readsHead) {
                SmallChunks.join(in, out, () -> super.decode(context, in, out));
            } else {
                headBytes += unread - in.readableBytes();
                if (out.isEmpty()) {
                    gate.received(headBytes + in.readableBytes());
                }
            }
            if (out.isEmpty()) {
                return;
            }
            if (out.get(0) instanceof HttpResponse head) {
                if (!begins(context, head)) {
                    out.clear();
                    return;
                }
                gate.completed(headBytes);
                followed = out.size() > 1 || in.isReadable() && head.headers().contains(HttpHeaderNames.CONTENT_LENGTH);
            }
            if (response != null && out.get(out.size() - 1) instanceof LastHttpContent) {
                ended(in);
            }
        }

        @Override
        protected void decodeLast(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws Exception {
            if (refused) {
                return;
            }
            super.decodeLast(context, in, out);
            if (!out.isEmpty()
                    && out.get(0) instanceof HttpResponse head
                    && head.decoderResult().isFailure()) {
                // Half a head is as good as none.
                out.clear();
            }
        }

        /** Whether this is the head of the response. */
        private boolean begins(ChannelHandlerContext context, HttpResponse head) {
            int status = head.status().code();
            if (head.decoderResult().isFailure()
                    || status == SWITCHING_PROTOCOLS && !askedForUpgrade
                    || !ResponseFraming.removeChunked(head.headers())) {
                refused = true;
                context.fireExceptionCaught(UnreadableResponseException.ofDecoder(
                        head.decoderResult().cause()));
                ChannelFuture unused = context.close();
                return false;
            }
            if (status < FIRST_FINAL && status != SWITCHING_PROTOCOLS) {
                if (onInterim != null) {
                    onInterim.accept(head);
                }
                return false;
            }
            response = status == SWITCHING_PROTOCOLS ? null : head;
            return true;
        }

        private void ended(ByteBuf in) {
            if (in.isReadable()) {
                drop(in);
                ResponseFraming.markLast(response.headers());
            } else if (headBytes > MAX_REUSED_HEAD) {
                ResponseFraming.markLast(response.headers());
            } else if (askedForHead) {
                // Many apps answer as to a GET, and write the body by itself: it may come any moment.
                ResponseFraming.markLast(response.headers());
            }
            awaitsResponse = false;
            user = sendsRequest ? user : null;
            headBytes = 0;
            response = null;
            onInterim = null;
        }

        private void drop(ByteBuf in) {
            in.skipBytes(in.readableBytes());
            onExcess.accept(target);
        }
    }
}
