package io.redtier.sidecar.proxy;

import static io.redtier.sidecar.http.UnreadableResponseException.MAX_HEADER_BYTES;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.redtier.sidecar.http.UnreadableResponseException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Stops reading large response headers from an HTTP/1.1 connection to the app until the {@link LargeHeadBudget} has room. The
 * reservation lasts until the connection closes, which it does after such a response. One per connection.
 */
final class LargeHeadGate extends ChannelOutboundHandlerAdapter {

    private static final long RETRY_MILLIS = 20;
    private static final Duration MAX_WAIT = Duration.ofSeconds(30);

    private final Channel channel;
    private final LargeHeadBudget budget;
    private boolean admitted;
    private boolean waits;
    private int needed = MAX_HEADER_BYTES;
    private int reserved;

    LargeHeadGate(Channel channel, LargeHeadBudget budget) {
        this.channel = channel;
        this.budget = budget;
        channel.closeFuture().addListener(closed -> shrinkTo(0));
    }

    /** Takes note of the size of a head that is not complete yet. */
    void received(int bytes) {
        if (bytes <= LargeHeadBudget.FREE_BYTES || admitted || waits || !channel.isOpen() || tryReserve()) {
            return;
        }
        if (!budget.tryBeginWaiting()) {
            shed();
            return;
        }
        waits = true;
        channel.config().setAutoRead(false);
        retryLater(System.nanoTime() + MAX_WAIT.toNanos());
    }

    /** Returns the part of the reservation that the complete head does not need. */
    void completed(int bytes) {
        needed = waits ? bytes : needed;
        shrinkTo(bytes);
    }

    /** A decoder asks for more input even while automatic reading is off. */
    @Override
    public void read(ChannelHandlerContext context) {
        if (!waits) {
            context.read();
        }
    }

    private void retryLater(long deadline) {
        var unused = channel.eventLoop().schedule(() -> retry(deadline), RETRY_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void retry(long deadline) {
        if (channel.isOpen() && !tryReserve() && System.nanoTime() - deadline < 0) {
            retryLater(deadline);
            return;
        }
        budget.endWaiting();
        waits = false;
        if (admitted) {
            channel.config().setAutoRead(true);
            channel.read();
        } else if (channel.isOpen()) {
            shed();
        }
    }

    private boolean tryReserve() {
        admitted = budget.tryReserve(needed);
        reserved = admitted ? needed : 0;
        return admitted;
    }

    private void shrinkTo(int bytes) {
        if (bytes < reserved) {
            budget.release(reserved - bytes);
            reserved = bytes;
        }
    }

    private void shed() {
        channel.pipeline().fireExceptionCaught(UnreadableResponseException.ofMemory());
        ChannelFuture unused = channel.close();
    }
}
