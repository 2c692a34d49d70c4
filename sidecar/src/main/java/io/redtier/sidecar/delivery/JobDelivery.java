package io.redtier.sidecar.delivery;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.redtier.runtime.DoNotRetryException;
import io.redtier.runtime.Job;
import io.redtier.runtime.JobReturnedException;
import io.redtier.runtime.RawJson;
import io.redtier.runtime.RetryLaterException;
import io.redtier.runtime.queue.AsyncJobHandler;
import io.redtier.runtime.queue.JobTrace;
import io.redtier.runtime.queue.RunningJob;
import io.redtier.runtime.queue.WorkerTerminatingException;
import io.redtier.runtime.thread.Sleep;
import io.redtier.runtime.trace.Tracing;
import io.redtier.sidecar.delivery.AppClient.Reply;
import io.vertx.core.buffer.Buffer;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Posts each job of one queue to the app, and translates the response. Thread-safe. */
final class JobDelivery implements AsyncJobHandler<RawJson> {
    private static final Logger LOG = LoggerFactory.getLogger(JobDelivery.class);
    /** The app may get its SIGTERM just before the kubelet's hook tells the sidecar. */
    private static final Duration HOOK_DELAY = Duration.ofMillis(500);

    private static final int EXCERPT_BYTES = 200;
    private static final Pattern JSON = Pattern.compile("(?i)application/([^;]*\\+)?json\\s*(;.*)?");

    private final String queue;
    private final String path;
    private final AppEndpoint endpoint;
    private final AppClient client;
    private final AppState app;
    private final Runnable pause;
    private final Map<String, Job<?>> running = new ConcurrentHashMap<>();
    private final AtomicBoolean warned = new AtomicBoolean();

    /** @param pause stops this pod from taking jobs until the app is available */
    JobDelivery(String queue, String path, AppEndpoint endpoint, Runnable pause) {
        this.queue = queue;
        this.path = path;
        this.endpoint = endpoint;
        this.client = endpoint.client();
        this.app = endpoint.state();
        this.pause = pause;
    }

    Optional<Job<?>> running(String id) {
        return Optional.ofNullable(running.get(id));
    }

    @Override
    public CompletableFuture<Void> start(Job<? extends RawJson> job) {
        if (app.isStopping()) {
            throw returned("the app is stopping");
        }
        Attempt attempt = new Attempt(job);
        running.put(job.id(), job);
        endpoint.waiting().add((RunningJob) job);
        var unused = attempt.outcome.whenComplete((done, failure) -> {
            running.remove(job.id(), job);
            endpoint.waiting().remove((RunningJob) job);
            if (failure != null) {
                client.runOnEventLoop(attempt::abort);
            }
        });
        client.runOnEventLoop(() -> attempt.post(true));
        return attempt.outcome;
    }

    /** One attempt of a job. It stays on the event loop unless it fails. */
    private final class Attempt {
        private final Job<? extends RawJson> job;
        private final JobTrace trace;
        private final CompletableFuture<Void> outcome = new CompletableFuture<>();
        /** Null unless a response is awaited. */
        private AppClient.Exchange exchange;

        Attempt(Job<? extends RawJson> job) {
            this.job = job;
            this.trace = trace(((RunningJob) job).trace());
        }

        void post(boolean first) {
            guarded(() -> {
                exchange =
                        client.prepare(new AppClient.Request(path, trace, first), envelope(job), (reply, failure) -> {
                            exchange = null;
                            guarded(() -> ended(reply, failure, first));
                        });
                exchange.connect();
            });
        }

        /** Closes the connection if the response has not arrived. */
        void abort() {
            if (exchange != null) {
                exchange.abort(new CancellationException());
            }
        }

        private void ended(Reply reply, Exception failure, boolean first) {
            if (reply != null && reply.status() != 503) {
                app.noteStarted();
            }
            if (reply != null && reply.status() / 100 == 2) {
                accept(job, reply);
                outcome.complete(null);
            } else if (first && failure instanceof AppClient.UnreadException) {
                // The app has not read the job, so the job is sent once more, on a new connection.
                post(false);
            } else {
                endpoint.blocking()
                        .execute(() -> guarded(() ->
                                outcome.completeExceptionally(reply == null ? unanswered(failure) : rejection(reply))));
            }
        }

        /** Runs a step unless the attempt has ended. An error, such as a lack of memory, fails the attempt. */
        private void guarded(Runnable step) {
            try {
                if (!outcome.isDone()) {
                    step.run();
                }
            } catch (RuntimeException | Error e) {
                outcome.completeExceptionally(e);
            }
        }
    }

    /** Returns what a delivery without a response means for its job. Blocks. */
    private RuntimeException unanswered(Exception failure) {
        if (failure instanceof ConnectException) {
            app.noteListening(false);
            return returned("the app does not accept connections");
        }
        app.noteRestart();
        boolean unread = failure instanceof AppClient.UnreadException;
        // Checked twice, because a process closes its sockets one after another, and may be restarted quickly.
        boolean exited = unread && hasClosedItsPort();
        Sleep.forMillis(exited ? 0 : HOOK_DELAY.toMillis());
        return exited || (unread && hasClosedItsPort())
                ? returned("the app exited before it read the job")
                : failed("the connection to the app broke before its response: " + failure.getMessage());
    }

    /** With tracing, the parent is the span of the job's attempt, which is current on this thread. */
    private JobTrace trace(JobTrace stored) {
        return endpoint.tracing().equals(Tracing.NONE)
                ? stored
                : new JobTrace(endpoint.tracing().current().traceParent(), stored.state());
    }

    private boolean hasClosedItsPort() {
        boolean closed = !client.isListening();
        if (closed) {
            app.noteListening(false);
        }
        return closed;
    }

    private Buffer envelope(Job<? extends RawJson> job) {
        byte[] payload = job.payload() == null
                ? "null".getBytes(StandardCharsets.UTF_8)
                : job.payload().toBytes();
        return Buffer.buffer(payload.length + 128)
                .appendString("{\"queue\":\"" + queue + "\",\"id\":\"")
                .appendBytes(JsonStringEncoder.getInstance().quoteAsUTF8(job.id()))
                .appendString("\",\"attempt\":" + job.attempt() + ",\"payload\":")
                .appendBytes(payload)
                .appendByte((byte) '}');
    }

    private void accept(Job<?> job, Reply reply) {
        String type = Objects.requireNonNullElse(reply.headers().get("Content-Type"), "");
        if ((reply.body().length() > 0 || !reply.whole()) && JSON.matcher(type).matches()) {
            setResult(job, reply);
        }
    }

    /** Returns what an error status means for its job. Blocks. */
    private RuntimeException rejection(Reply reply) {
        String excerpt = reply.body().getString(0, Math.min(reply.body().length(), EXCERPT_BYTES));
        String reason = ("the app answered POST " + path + " with " + reply.status() + " " + excerpt)
                .replaceAll("\\p{Cntrl}+", " ")
                .strip();
        if (RetryHeaders.forbidRetry(reply.headers())) {
            return new DoNotRetryException(reason);
        }
        Optional<Duration> delay = RetryHeaders.delay(reply.status(), reply.headers(), Instant.now());
        if (delay.isPresent()) {
            return new RetryLaterException(reason, delay.get());
        }
        if (reply.status() == 503 && app.isStarting()) {
            return returned("the app is starting");
        }
        return reply.status() == 503 && hasClosedItsPort() ? returned("the app is stopping") : failed(reason);
    }

    /** The work is done, so an unusable result must not fail the job. */
    private void setResult(Job<?> job, Reply reply) {
        String problem = "it is incomplete, or exceeds " + Job.MAX_RESULT_BYTES + " bytes";
        try {
            if (reply.whole()) {
                job.result(RawJson.parse(reply.body().getBytes()));
                return;
            }
        } catch (IllegalArgumentException e) {
            problem = e.getMessage();
        }
        if (warned.compareAndSet(false, true)) {
            LOG.warn(
                    "a job of queue \"{}\" completes without a result, because the app's JSON is unusable: {}",
                    queue,
                    problem);
        }
    }

    /** A restart of the app's container also runs its preStop hook, but uses the attempt: the job may be the cause. */
    private RuntimeException failed(String reason) {
        return app.isExiting()
                ? new WorkerTerminatingException("its pod was terminating: " + reason)
                : new DeliveryException(reason);
    }

    private JobReturnedException returned(String reason) {
        pause.run();
        return new JobReturnedException(reason);
    }

    /** A failed attempt. The library stores its text as the job's error. */
    private static final class DeliveryException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        DeliveryException(String reason) {
            super(reason, null, false, false);
        }

        @Override
        @SuppressWarnings("OverrideThrowableToString") // A Java class name means nothing to the app's authors.
        public String toString() {
            return getMessage();
        }
    }
}
