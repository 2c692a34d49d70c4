package io.redtier.runtime.queue;

import com.fasterxml.jackson.databind.JavaType;
import io.redtier.runtime.Job;
import io.redtier.runtime.NewJob;
import io.redtier.runtime.RawJson;
import io.redtier.runtime.json.PayloadFormat;
import io.redtier.runtime.json.PayloadJson;
import io.redtier.runtime.mask.Masks;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Encodes payloads and results of one queue as JSON. Thread-safe. */
final class JobCodec<T> {
    private static final Logger LOG = LoggerFactory.getLogger(JobCodec.class);
    private static final int LARGEST_PAYLOAD = 1 << 20;

    private final String queue;
    private final PayloadFormat format;
    private final UnreadableJobs unreadable;
    private final PayloadJson<T> json;
    private final AtomicBoolean warned = new AtomicBoolean();

    JobCodec(String queue, PayloadFormat format, JavaType type) {
        this.queue = queue;
        this.format = format;
        this.unreadable = new UnreadableJobs(queue);
        this.json = new PayloadJson<>("queue \"" + queue + '"', format, type, this::warnOnce);
    }

    private void warnOnce(String loss) {
        if (warned.compareAndSet(false, true)) {
            LOG.warn("a job of queue \"{}\" loses data as JSON, which allowLossyPayloads permits: {}", queue, loss);
        }
    }

    /** Notes that this process has workers for the queue, until the returned action runs. */
    Runnable noteWorkers() {
        return json.noteWorker();
    }

    QueueStore.Sent encode(NewJob<? extends T> job) {
        byte[] payload = json.write(job.payload());
        if (payload.length > LARGEST_PAYLOAD) {
            throw new IllegalArgumentException(
                    "the payload of job \"" + Masks.jobId(job.id()) + "\" for queue \"" + queue + "\" is "
                            + payload.length + " bytes as JSON, but the maximum is " + LARGEST_PAYLOAD
                            + "; store the data elsewhere and enqueue a reference to it");
        }
        return new QueueStore.Sent(job.id(), payload, job.delay());
    }

    /** @throws IOException if it is no JSON of this type */
    T decode(byte[] payload) throws IOException {
        return json.read(payload);
    }

    /** As {@link #decode}, with an exception that no handler can throw. */
    T decodeForHandler(byte[] payload) throws UnreadablePayload {
        try {
            return decode(payload);
        } catch (IOException e) {
            throw new UnreadablePayload(e);
        }
    }

    /** Returns what takes the jobs that {@link #decode} rejects. */
    UnreadableJobs unreadable() {
        return unreadable;
    }

    /** Returns the JSON of a job's result; null for null. */
    String encodeResult(Object result) {
        if (result == null) {
            return null;
        }
        byte[] written;
        try {
            written = result instanceof RawJson raw ? raw.toBytes() : format.writeResult(result);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "the result of a job of queue \"" + queue + "\" cannot be serialized as JSON: " + e.getMessage(),
                    e);
        }
        if (written.length > Job.MAX_RESULT_BYTES) {
            throw new IllegalArgumentException("the result of a job of queue \"" + queue + "\" is " + written.length
                    + " bytes as JSON, but the maximum is " + Job.MAX_RESULT_BYTES
                    + "; store the data elsewhere and return a reference to it");
        }
        return new String(written, StandardCharsets.UTF_8);
    }
}
