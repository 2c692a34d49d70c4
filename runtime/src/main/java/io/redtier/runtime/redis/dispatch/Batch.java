package io.redtier.runtime.redis.dispatch;

import io.redtier.runtime.redis.flow.Transfer;
import io.redtier.runtime.redis.script.HashSlots;
import io.redtier.runtime.redis.script.Script;
import io.redtier.runtime.redis.script.ScriptCall;
import io.redtier.runtime.redis.script.ScriptMerge;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisNoScriptException;

/**
 * Pipelines calls of several threads over one connection; calls that can be merged become one command. Not
 * thread-safe.
 */
public final class Batch {
    /** Redis runs a script without interruption, so a larger one would delay other clients. */
    private static final int MAX_MERGED = 64;

    private final List<QueuedCall> calls;
    private final boolean bySlot;
    private boolean failed;

    /** @param bySlot whether only calls of one slot may be merged */
    public Batch(List<QueuedCall> calls, boolean bySlot) {
        this.calls = calls;
        this.bySlot = bySlot;
    }

    /** Calls that may be merged. */
    private record Kind(ScriptMerge merge, int slot) {}

    /** Sees the reply of each call that was not merged. An exception fails the remaining calls, and closes the connection. */
    interface Observer {
        void replied(QueuedCall call, Object reply, boolean last);
    }

    /**
     * Sends all and waits for all replies, as one {@link Transfer}. Afterwards each call has a reply or an error of its own.
     *
     * @param silence the longest wait for the next bytes
     * @param meanwhile is run after each send, while the server works; must throw nothing. Its duration counts as silence
     */
    void exchange(Connection connection, Duration silence, Runnable meanwhile, Observer observer) {
        int timeout = connection.getSoTimeout();
        boolean complete = false;
        Transfer transfer = Transfer.begin(connection, silence);
        try {
            List<Part> parts = parts();
            while (!parts.isEmpty()) {
                long bytes = send(connection, parts, transfer, silence);
                // A large request can still be in the socket's buffer, and shares the bandwidth with other large
                // requests.
                long millis =
                        silence.toMillis() + timeout * Math.min(bytes, CallSizes.LARGE_BATCH) / CallSizes.SMALL_BATCH;
                long sent = System.nanoTime();
                meanwhile.run();
                long first =
                        Math.max(millis / 10 + 1, millis - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sent));
                List<Object> replies = new ArrayList<>(parts.size());
                for (Part part : parts) {
                    Object reply = read(connection, Math.toIntExact(replies.isEmpty() ? first : millis));
                    replies.add(reply);
                    transfer.received(CallSizes.of(reply));
                    if (!(reply instanceof JedisNoScriptException)) {
                        part.answer(reply);
                        if (part.merged == null) {
                            observer.replied(part.calls.get(0), reply, replies.size() == parts.size());
                        }
                    }
                }
                parts = unanswered(parts, replies);
            }
            connection.setSoTimeout(timeout);
            complete = true;
        } catch (RuntimeException e) {
            fail(transfer.explain(e));
        } finally {
            transfer.end();
            if (!complete) {
                // Late replies would be taken for those of the next user.
                connection.setBroken();
            }
        }
    }

    /** Returns the number of bytes that were sent, without keys and merged calls. */
    private static long send(Connection connection, List<Part> parts, Transfer transfer, Duration silence) {
        long total = 0;
        for (Part part : parts) {
            long bytes = part.merged == null ? CallSizes.ofRequest(part.command) : 0;
            total += bytes;
            if (total >= CallSizes.LARGE_CALL) {
                transfer.writeWithin(silence.toNanos() * (2 + bytes / CallSizes.LARGE_BATCH));
            }
            connection.sendCommand(part.command.getArguments());
            transfer.check();
        }
        // Sends what is in the buffer, and reads nothing.
        connection.getMany(0);
        transfer.written();
        return total;
    }

    int size() {
        return calls.size();
    }

    /** Returns whether the exchange has ended before all replies arrived. */
    boolean hasFailed() {
        return failed;
    }

    /** Returns the longest timeout of the calls, and at least {@code least}. */
    Duration timeout(Duration least) {
        Duration longest = least;
        for (QueuedCall call : calls) {
            longest = call.timeout(longest);
        }
        return longest;
    }

    /** Fails all calls without a reply. */
    void fail(RuntimeException cause) {
        failed = true;
        calls.stream().filter(call -> !call.isAnswered()).forEach(call -> call.failed(cause));
    }

    /** Calls that cannot be merged keep their order, and so do those that can. */
    @SuppressWarnings("ReferenceEquality") // Identity is intended.
    public List<Part> parts() {
        List<Part> parts = new ArrayList<>(calls.size());
        Map<Kind, List<QueuedCall>> alike = new LinkedHashMap<>();
        Kind last = null;
        List<QueuedCall> ofLast = null;
        for (QueuedCall call : calls) {
            if (call.command() instanceof ScriptCall script && script.merge() != null) {
                int slot = bySlot ? HashSlots.of(script.keys().get(0)) : 0;
                // Mostly all calls are of one kind, which saves the lookup.
                if (last == null || ofLast == null || last.merge != script.merge() || last.slot != slot) {
                    last = new Kind(script.merge(), slot);
                    ofLast = alike.computeIfAbsent(last, kind -> new ArrayList<>(calls.size()));
                }
                ofLast.add(call);
            } else {
                parts.add(Part.of(call));
            }
        }
        alike.forEach((kind, all) -> {
            for (int from = 0; from < all.size(); from += MAX_MERGED) {
                List<QueuedCall> some = all.subList(from, Math.min(all.size(), from + MAX_MERGED));
                parts.add(some.size() == 1 ? Part.of(some.get(0)) : Part.of(kind.merge(), some));
            }
        });
        return parts;
    }

    private static Object read(Connection connection, int millis) {
        if (connection.getSoTimeout() != millis) {
            connection.setSoTimeout(millis);
        }
        try {
            return connection.getOne();
        } catch (JedisDataException e) {
            return e;
        }
    }

    /** The commands to send again; none of them has been executed. */
    private static List<Part> unanswered(List<Part> parts, List<Object> replies) {
        List<Part> again = new ArrayList<>(0);
        Set<Script> told = null;
        for (int i = 0; i < parts.size(); i++) {
            Part part = parts.get(i);
            if (replies.get(i) instanceof JedisNoScriptException) {
                told = told == null ? new HashSet<>() : told;
                // The first one sends the source, so that the others can use the hash.
                again.add(told.add(part.script()) ? part.bySource() : part);
            } else {
                for (QueuedCall call : part.calls) {
                    if (!call.isAnswered()) {
                        again.add(Part.of(call));
                    }
                }
            }
        }
        return again;
    }

    /**
     * One command, and for whom it is sent.
     *
     * @param merged how the calls became one; null if there is only one
     */
    public record Part(CommandObject<?> command, ScriptMerge.@Nullable Merged merged, List<QueuedCall> calls) {
        static Part of(QueuedCall call) {
            return new Part(call.command(), null, List.of(call));
        }

        static Part of(ScriptMerge merge, List<QueuedCall> calls) {
            List<ScriptCall> scripts = new ArrayList<>(calls.size());
            calls.forEach(call -> scripts.add((ScriptCall) call.command()));
            ScriptMerge.Merged merged = merge.merge(scripts);
            return new Part(merged.call(), merged, calls);
        }

        Script script() {
            return ((ScriptCall) command).script();
        }

        Part bySource() {
            return new Part(((ScriptCall) command).bySource(), merged, calls);
        }

        public void answer(Object reply) {
            if (reply instanceof JedisDataException error) {
                calls.forEach(call -> call.failed(error));
            } else if (merged == null) {
                calls.get(0).replied(reply);
            } else {
                List<Object> replies = merged.deal(reply);
                for (int i = 0; i < replies.size(); i++) {
                    if (replies.get(i) != null) {
                        calls.get(i).replied(replies.get(i));
                    }
                }
            }
        }
    }
}
