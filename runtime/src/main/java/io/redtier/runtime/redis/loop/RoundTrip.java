package io.redtier.runtime.redis.loop;

import io.redtier.runtime.protocol.CommandEncoder;
import io.redtier.runtime.protocol.ErrorReplyException;
import io.redtier.runtime.redis.dispatch.Batch;
import io.redtier.runtime.redis.dispatch.QueuedCall;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.args.Rawable;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/** The calls that a {@link LoopConnection} sends together, merged as in a {@link Batch}, and their replies. Not thread-safe. */
final class RoundTrip {
    private static final Logger LOG = LoggerFactory.getLogger(RoundTrip.class);

    /** These limits bound the memory of the replies that are held until their round trip is complete. */
    private static final int MAX_CALLS = 64;

    private static final int MAX_BYTES = 2 << 20;

    private final List<Call> calls;
    private final List<Batch.Part> parts;
    private final long started = System.nanoTime();
    private long bytes;
    private int replies;

    /** A call, and the receiver of its outcome. */
    record Call(QueuedCall queued, Consumer<@Nullable Object> then) {
        /** A failure of one receiver must not keep the others from their outcomes. */
        void complete(@Nullable Object outcome) {
            try {
                then.accept(outcome);
            } catch (RuntimeException | Error e) {
                LOG.error("could not process a reply from Redis", e);
            }
        }
    }

    /** @param bySlot whether only calls of one slot may be merged */
    RoundTrip(List<Call> calls, boolean bySlot) {
        List<QueuedCall> queued = new ArrayList<>(calls.size());
        for (Call call : calls) {
            queued.add(call.queued);
            bytes += call.queued.bytes();
        }
        this.calls = calls;
        this.parts = new Batch(queued, bySlot).parts();
    }

    /** Returns a view of the first calls that fill a round trip. */
    static List<Call> first(List<Call> calls) {
        int count = 0;
        long bytes = 0;
        while (count < Math.min(calls.size(), MAX_CALLS) && bytes < MAX_BYTES) {
            bytes += calls.get(count++).queued.bytes();
        }
        return calls.subList(0, count);
    }

    /** Returns the maximum size of the replies. */
    long bytes() {
        return bytes;
    }

    /** Returns {@link System#nanoTime} before it was sent. */
    long started() {
        return started;
    }

    ByteBuffer encode() {
        CommandEncoder encoder = new CommandEncoder();
        for (Batch.Part part : parts) {
            CommandArguments arguments = part.command().getArguments();
            encoder.command(arguments.size());
            for (Rawable argument : arguments) {
                encoder.argument(argument.getRaw());
            }
        }
        return encoder.encoded();
    }

    /** Takes the next reply, and returns whether it was the last one. */
    boolean add(Object reply) {
        parts.get(replies)
                .answer(
                        reply instanceof ErrorReplyException error
                                ? new JedisDataException(error.getMessage())
                                : reply);
        return ++replies == parts.size();
    }

    /** Fails the calls whose reply is missing. Redis may have executed them. */
    void fail(JedisException cause) {
        parts.subList(replies, parts.size()).forEach(part -> part.calls().forEach(call -> call.failed(cause)));
    }

    /** Passes each call its outcome, in the order in which the calls were made. */
    void complete(Function<JedisException, Object> outcomeOfFailure) {
        for (Call call : calls) {
            Object outcome;
            try {
                // A merged script leaves out the calls that must run alone.
                outcome = call.queued.isAnswered() ? call.queued.result() : LoopCalls.NOT_EXECUTED;
            } catch (JedisException e) {
                outcome = outcomeOfFailure.apply(e);
            }
            call.complete(outcome);
        }
    }
}
