package io.redtier.sidecar.delivery;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.redtier.runtime.Job;
import io.redtier.runtime.JobHandler;
import io.redtier.runtime.JobReturnedException;
import io.redtier.runtime.RawJson;
import io.redtier.sidecar.delivery.AppClient.Reply;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Posts each job of one queue to the app, and translates the response. Thread-safe. */
final class JobDelivery implements JobHandler<RawJson> {
    private static final Logger LOG = LoggerFactory.getLogger(JobDelivery.class);
    /** The app may get its SIGTERM just before the kubelet's hook tells the sidecar. */
    private static final Duration HOOK_DELAY = Duration.ofMillis(500);

    /** The kernel resets a connection that was not accepted or has unread data. After a whole request, it closes normally. */
    private static final Pattern UNREAD = Pattern.compile("Connection reset|Broken pipe");

    private static final int EXCERPT_BYTES = 200;
    private static final Pattern JSON = Pattern.compile("(?i)application/([^;]*\\+)?json\\s*(;.*)?");

    private final String queue;
    private final String path;
    private final AppClient client;
    private final AppState app;
    private final Runnable pause;
    private final Map<String, Job<?>> running = new ConcurrentHashMap<>();
    private final AtomicBoolean warned = new AtomicBoolean();

    /** @param pause stops this pod from taking jobs until the app is available */
    JobDelivery(String queue, String path, AppClient client, AppState app, Runnable pause) {
        this.queue = queue;
        this.path = path;
        this.client = client;
        this.app = app;
        this.pause = pause;
    }

    Optional<Job<?>> running(String id) {
        return Optional.ofNullable(running.get(id));
    }

    boolean isIdle() {
        return running.isEmpty();
    }

    @Override
    public void handle(Job<? extends RawJson> job) {
        try {
            deliver(job);
        } catch (InterruptedException e) {
            // The library still fails the attempt if the app was silent for too long.
            throw new JobReturnedException("the sidecar is stopping");
        }
    }

    private void deliver(Job<? extends RawJson> job) throws InterruptedException {
        if (app.isStopping()) {
            throw returned("the app is stopping");
        }
        running.put(job.id(), job);
        try {
            accept(job, client.post(path, envelope(job)));
        } catch (ConnectException e) {
            app.noteListening(false);
            throw returned("the app does not accept connections");
        } catch (IOException e) {
            app.noteRestart();
            Thread.sleep(HOOK_DELAY.toMillis());
            if (UNREAD.matcher(String.valueOf(e.getMessage())).find() && hasClosedItsPort()) {
                throw returned("the app exited before it read the job");
            }
            throw failed("the connection to the app broke before its response: " + e.getMessage());
        } finally {
            running.remove(job.id(), job);
        }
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
        if (reply.status() == 503 && app.isStarting()) {
            throw returned("the app is starting");
        }
        if (reply.status() == 503 && hasClosedItsPort()) {
            throw returned("the app is stopping");
        }
        app.noteStarted();
        if (reply.status() / 100 != 2) {
            String excerpt = reply.body().getString(0, Math.min(reply.body().length(), EXCERPT_BYTES));
            throw failed(("the app answered POST " + path + " with " + reply.status() + " " + excerpt)
                    .replaceAll("\\p{Cntrl}+", " ")
                    .strip());
        }
        if ((reply.body().length() > 0 || !reply.whole())
                && JSON.matcher(reply.contentType()).matches()) {
            setResult(job, reply);
        }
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

    private RuntimeException failed(String reason) {
        return app.isStopping() ? returned("the app is stopping") : new DeliveryException(reason);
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
