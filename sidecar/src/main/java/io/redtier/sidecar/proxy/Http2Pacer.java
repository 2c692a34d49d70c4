package io.redtier.sidecar.proxy;

import io.netty.channel.EventLoop;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/** Times the rounds of an {@link Http2Overload}, and admits the connections that wait. For one event loop. */
final class Http2Pacer extends Http2ConnectionAdapter {
    private final Http2Overload overload = new Http2Overload();
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private final EventLoop loop;
    private boolean measuring;
    private Object firstOfRound;

    Http2Pacer(EventLoop loop) {
        this.loop = loop;
    }

    boolean isOverloaded() {
        return overload.isOverloaded(measure());
    }

    /** Whether an open connection may be read now. The first of a round always may, so that some requests are served. */
    boolean hasTimeFor(Object connection) {
        long now = measure();
        if (firstOfRound == null) {
            firstOfRound = connection;
        }
        return connection.equals(firstOfRound) || !overload.isRoundFull(now);
    }

    /** Runs {@code admission} when there is time for another connection. The newest goes first. */
    void enqueue(Runnable admission) {
        waiting.add(admission);
    }

    void dequeue(Runnable admission) {
        waiting.remove(admission);
    }

    void requestLost() {
        overload.requestLost();
    }

    @Override
    public void onStreamActive(Http2Stream stream) {
        overload.requestStarted();
    }

    @Override
    public void onStreamClosed(Http2Stream stream) {
        overload.requestEnded();
        if (!stream.isHeadersSent()) {
            requestLost();
        }
    }

    /** Starts the rounds if they have stopped, and returns the time. */
    private long measure() {
        long now = System.nanoTime();
        if (!measuring) {
            measuring = true;
            overload.start(now);
            scheduleRound();
        }
        return now;
    }

    private void scheduleRound() {
        var unused = loop.schedule(this::endRound, Http2Overload.ROUND, TimeUnit.NANOSECONDS);
    }

    private void endRound() {
        int admitted = overload.nextRound(System.nanoTime(), waiting.size());
        measuring = firstOfRound != null || !overload.isSettled();
        firstOfRound = null;
        if (measuring) {
            scheduleRound();
        }
        for (int i = 0; i < admitted && !waiting.isEmpty(); i++) {
            waiting.removeLast().run();
        }
    }
}
