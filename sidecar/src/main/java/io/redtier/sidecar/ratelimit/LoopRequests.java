package io.redtier.sidecar.ratelimit;

import io.redtier.runtime.Decision;
import io.redtier.runtime.limit.LoopDecisions;
import io.redtier.runtime.proxy.StartedCheck;
import io.redtier.runtime.redis.loop.LoopCalls;
import io.redtier.sidecar.http.BatchedHandler;
import io.vertx.core.http.HttpServerRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets the decision and the cached response of a request from Redis without leaving the event loop. Each request waits only
 * for its own calls. A step that the event loop cannot do is left to a worker thread. For one event loop.
 */
final class LoopRequests {
    private static final Logger LOG = LoggerFactory.getLogger(LoopRequests.class);

    /** Bounds the responses that are held in memory while another Redis node decides. Further ones are read again. */
    private static final int MAX_HELD = 32;

    private final LoopCalls redis;
    private final BatchedHandler next;
    private final Exit exit;
    private int held;

    /** Receives each request through exactly one of these methods. */
    interface Exit {
        /**
         * @param decision null after an internal failure
         * @param prepared by the next handler, or null
         */
        void done(HttpServerRequest request, Decision decision, Object prepared);

        /** Takes a request that is not counted yet. */
        void toWorker(HttpServerRequest request, StartedCheck check, Object prepared);

        /** Takes an allowed request that the event loop could not prepare. */
        void toReader(HttpServerRequest request, Decision decision);
    }

    private enum Lookup {
        NOT_STARTED,
        RUNNING,
        ENDED
    }

    LoopRequests(LoopCalls redis, BatchedHandler next, Exit exit) {
        this.redis = redis;
        this.next = next;
        this.exit = exit;
    }

    /**
     * @param prepared what the next handler has prepared without Redis, or null
     * @param early    whether the response may be looked up before the request is allowed
     */
    void start(HttpServerRequest request, StartedCheck check, Object prepared, boolean early) {
        Progress progress = new Progress(request, check, prepared);
        if (check.decision().isPresent()) {
            progress.decided(check.decision().get());
        } else if (!LoopDecisions.finish(redis, check, progress)) {
            exit.toWorker(request, check, prepared);
        } else if (early && prepared == null) {
            progress.lookUp();
        }
    }

    /** Joins the decision and the lookup of one request, which can end in either order. */
    private final class Progress implements LoopDecisions.Listener {
        private final HttpServerRequest request;
        private final StartedCheck check;
        private Object prepared;
        private Decision decision;
        private Lookup lookup = Lookup.NOT_STARTED;

        /** The result of a lookup that has ended before the decision. */
        private Object foundEarly;

        private boolean exited;

        Progress(HttpServerRequest request, StartedCheck check, Object prepared) {
            this.request = request;
            this.check = check;
            this.prepared = prepared;
        }

        @Override
        public void decided(Decision made) {
            decision = made;
            if (foundEarly != null) {
                prepared = foundEarly;
                release();
            }
            proceed();
        }

        @Override
        public void notCounted() {
            exited = true;
            release();
            exit.toWorker(request, check, prepared);
        }

        @Override
        public void failed(Throwable cause) {
            LOG.error("a request bypasses rate limits because of an internal failure", cause);
            exited = true;
            release();
            exit.done(request, null, null);
        }

        private void release() {
            if (foundEarly != null) {
                foundEarly = null;
                held--;
            }
        }

        private void lookUp() {
            lookup = Lookup.RUNNING;
            next.prepareOnLoop(request, this::found);
        }

        private void found(Object result) {
            lookup = Lookup.ENDED;
            if (exited) {
                return;
            }
            if (decision != null) {
                prepared = result;
                proceed();
            } else if (result != null && held < MAX_HELD) {
                foundEarly = result;
                held++;
            } else if (result != null) {
                lookup = Lookup.NOT_STARTED;
            }
        }

        private void proceed() {
            if (prepared != null || !RateLimitHandler.passes(decision)) {
                exited = true;
                exit.done(request, decision, prepared);
            } else if (lookup == Lookup.NOT_STARTED) {
                lookUp();
            } else if (lookup == Lookup.ENDED) {
                exited = true;
                exit.toReader(request, decision);
            }
        }
    }
}
