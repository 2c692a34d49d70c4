package io.redtier.runtime.queue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.runtime.JobEvent;
import io.redtier.runtime.NewJob;
import io.redtier.runtime.json.PayloadFormat;
import io.redtier.runtime.json.PayloadJson;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Encodes payloads and events of one queue as JSON. Thread-safe. */
final class JobCodec<T> {
    private static final Logger LOG = LoggerFactory.getLogger(JobCodec.class);
    private static final int LARGEST_PAYLOAD = 1 << 20;
    private static final ObjectMapper EVENTS = new ObjectMapper();

    private final String queue;
    private final UnreadableJobs unreadable;
    private final PayloadJson<T> json;
    private final AtomicBoolean warned = new AtomicBoolean();

    JobCodec(String queue, PayloadFormat format, JavaType type) {
        this.queue = queue;
        this.unreadable = new UnreadableJobs(queue);
        this.json = new PayloadJson<>("queue \"" + queue + '"', format, type, this::warnOnce);
    }

    private void warnOnce(String loss) {
        if (warned.compareAndSet(false, true)) {
            LOG.warn("a job of queue \"{}\" loses data as JSON, which allowLossyPayloads permits: {}", queue, loss);
        }
    }

    /** Notes that this process has workers for the payloads that it encodes. */
    void noteWorkers() {
        json.noteConsumer();
    }

    QueueStore.Sent encode(NewJob<? extends T> job) {
        byte[] payload = json.write(job.payload());
        if (payload.length > LARGEST_PAYLOAD) {
            throw new IllegalArgumentException("the payload of job \"" + job.id() + "\" for queue \"" + queue + "\" is "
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

    static byte[] encode(JobEvent event) {
        try {
            return EVENTS.writeValueAsBytes(event);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot serialize the job event", e);
        }
    }

    /** @throws IllegalArgumentException if it is none */
    static JobEvent event(String text) {
        try {
            return EVENTS.readValue(text, JobEvent.class);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("not a valid queue event: " + e.getOriginalMessage(), e);
        }
    }
}
