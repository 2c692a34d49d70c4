package io.redtier.runtime.redis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisNoScriptException;

/**
 * Pipelines calls of several threads over one connection; calls that can be merged become one command. Not
 * thread-safe.
 */
final class Batch {
    /** Redis runs a script without interruption, so a larger one would delay other clients. */
    private static final int MAX_MERGED = 64;

    private final List<QueuedCall> calls;
    private final boolean bySlot;

    /** @param bySlot whether only calls of one slot may be merged */
    Batch(List<QueuedCall> calls, boolean bySlot) {
        this.calls = calls;
        this.bySlot = bySlot;
    }

    /** Calls that may be merged. */
    private record Kind(ScriptMerge merge, int slot) {}

    /**
     * Sends all and waits for all replies. Afterwards each call has a reply or an error of its own.
     *
     * @param time      for all of it
     * @param meanwhile is run after each send, while the server works; must throw nothing. If it uses up the time,
     *                  enough is left to read the replies
     */
    void exchange(Connection connection, Duration time, Runnable meanwhile) {
        int timeout = connection.getSoTimeout();
        boolean complete = false;
        try {
            long deadline = System.nanoTime() + time.toNanos();
            List<Part> parts = parts();
            while (!parts.isEmpty()) {
                parts.forEach(part -> connection.sendCommand(part.command.getArguments()));
                // Sends what is in the buffer, and reads nothing.
                connection.getMany(0);
                meanwhile.run();
                deadline = Math.max(deadline, System.nanoTime() + time.toNanos() / 10);
                List<Object> replies = new ArrayList<>(parts.size());
                for (int i = 0; i < parts.size(); i++) {
                    replies.add(read(connection, deadline));
                    if (!(replies.get(i) instanceof JedisNoScriptException)) {
                        parts.get(i).answer(replies.get(i));
                    }
                }
                parts = unanswered(parts, replies);
            }
            connection.setSoTimeout(timeout);
            complete = true;
        } catch (RuntimeException e) {
            fail(e);
        } finally {
            if (!complete) {
                // Late replies would be taken for those of the next user.
                connection.setBroken();
            }
        }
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
        calls.stream().filter(call -> !call.isAnswered()).forEach(call -> call.failed(cause));
    }

    /** Calls that cannot be merged keep their order, and so do those that can. */
    List<Part> parts() {
        List<Part> parts = new ArrayList<>(calls.size());
        Map<Kind, List<QueuedCall>> alike = new LinkedHashMap<>();
        Kind last = null;
        List<QueuedCall> ofLast = null;
        for (QueuedCall call : calls) {
            if (call.command() instanceof ScriptCall script && script.merge() != null) {
                int slot = bySlot ? HashSlots.of(script.keys().get(0)) : 0;
                // Mostly all calls are of one kind, which saves the lookup.
                if (last == null || last.merge != script.merge() || last.slot != slot) {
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

    private static Object read(Connection connection, long deadline) {
        long left = deadline - System.nanoTime();
        if (left <= 0) {
            throw new JedisConnectionException("timed out waiting for the replies to earlier calls");
        }
        int millis = Math.toIntExact(TimeUnit.NANOSECONDS.toMillis(left) + 1);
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
    record Part(CommandObject<?> command, ScriptMerge.Merged merged, List<QueuedCall> calls) {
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

        void answer(Object reply) {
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
