package io.redtier.sidecar.delivery;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.redtier.runtime.DoNotRetryException;
import io.redtier.runtime.Job;
import io.redtier.runtime.JobHandler;
import io.redtier.runtime.JobReturnedException;
import io.redtier.runtime.RawJson;
import io.redtier.runtime.RetryLaterException;
import io.redtier.runtime.queue.JobTrace;
import io.redtier.runtime.queue.RunningJob;
import io.redtier.runtime.queue.WorkerTerminatingException;
import io.redtier.runtime.trace.Tracing;
import io.redtier.sidecar.delivery.AppClient.Reply;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Posts each job of one queue to the app, and translates the response. Thread-safe. */
final class JobDelivery implements JobHandler<RawJson> {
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
    private final Map<String, RunningDelivery> running = new ConcurrentHashMap<>();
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

    Optional<RunningDelivery> running(String id) {
        return Optional.ofNullable(running.get(id));
    }

    @Override
    public void handle(Job<? extends RawJson> job) {
        try {
            deliver(job);
        } catch (InterruptedException e) {
            throw new WorkerTerminatingException("the sidecar stopped");
        }
    }

    private void deliver(Job<? extends RawJson> job) throws InterruptedException {
        if (app.isStopping()) {
            throw returned("the app is stopping");
        }
        RunningDelivery delivery = new RunningDelivery(job, endpoint.timeouts());
        running.put(job.id(), delivery);
        try {
            accept(job, post(job, delivery));
        } catch (TimeoutException e) {
            throw failed(e.getMessage());
        } catch (ConnectException e) {
            app.noteListening(false);
            throw returned("the app does not accept connections");
        } catch (IOException e) {
            app.noteRestart();
            boolean unread = e instanceof AppClient.UnreadException;
            // Checked twice, because a process closes its sockets one after another, and may be restarted quickly.
            boolean exited = unread && hasClosedItsPort();
            Thread.sleep(exited ? 0 : HOOK_DELAY.toMillis());
            if (exited || (unread && hasClosedItsPort())) {
                throw returned("the app exited before it read the job");
            }
            throw failed("the connection to the app broke before its response: " + e.getMessage());
        } finally {
            running.remove(job.id(), delivery);
        }
    }

    /** Sends a job that the app has not read once more, on a new connection. */
    private Reply post(Job<? extends RawJson> job, RunningDelivery delivery)
            throws IOException, InterruptedException, TimeoutException {
        JobTrace trace = trace(((RunningJob) job).trace());
        try {
            return delivery.await(
                    client.post(new AppClient.Request(path, trace, true, delivery::noteSending), envelope(job)));
        } catch (AppClient.UnreadException e) {
            return delivery.await(
                    client.post(new AppClient.Request(path, trace, false, delivery::noteSending), envelope(job)));
        }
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
        if (reply.status() != 503) {
            app.noteStarted();
        }
        if (reply.status() / 100 != 2) {
            throw rejection(reply);
        }
        String type = Objects.requireNonNullElse(reply.headers().get("Content-Type"), "");
        if ((reply.body().length() > 0 || !reply.whole()) && JSON.matcher(type).matches()) {
            setResult(job, reply);
        }
    }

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
