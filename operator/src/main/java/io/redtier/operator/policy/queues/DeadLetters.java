package io.redtier.operator.policy.queues;

import static io.redtier.operator.policy.publish.QueueRedis.list;
import static io.redtier.operator.policy.publish.QueueRedis.number;

import io.redtier.compiler.requests.QueueRequest;
import io.redtier.crds.policy.DeadLetterStatus;
import io.redtier.operator.policy.publish.QueueRedis;
import io.redtier.operator.policy.publish.QueueRedis.UnavailableException;
import io.redtier.operator.policy.redis.LuaCall;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.QueueEntry;
import java.util.ArrayList;
import java.util.List;

/** Lists, retries and discards the dead letters of one queue in Redis. No payload leaves Redis. */
record DeadLetters(QueueRedis redis, String name, QueueEntry queue) {
    private static final int PAGE = 50;
    private static final int JOBS_PER_SCRIPT = 250;
    /** A step must not occupy a reconciler's thread for long. */
    private static final int SCRIPTS_PER_STEP = 4;

    private static final String CHANGE = LuaCall.library("queue_clock", "queue_remove_dead", "queue_request");
    // The texts are shortened, because other clients can write these keys.
    private static final String NEWEST = """
            local letters, found = {}, redis.call('ZRANGE', KEYS[1], ARGV[1], ARGV[2], 'REV', 'WITHSCORES')
            for i = 1, #found, 2 do
              letters[#letters + 1] = {string.sub(found[i], 1, 1024), tonumber(found[i + 1])}
            end
            return letters
            """;
    private static final String ERRORS = """
            local jobs = {}
            for i, key in ipairs(KEYS) do
              local job = redis.call('HMGET', key, 'error', 'attempts')
              jobs[i] = {string.sub(job[1] or '', 1, 500), tonumber(job[2]) or 0}
            end
            return jobs
            """;

    /** How far a request has come, also through earlier steps and operators. */
    record Progress(long processed, boolean complete) {}

    /** Returns one page, the newest first. */
    List<DeadLetterStatus> page(int skip) throws UnavailableException {
        List<String> range = List.of(Integer.toString(skip), Integer.toString(skip + PAGE - 1));
        List<DeadLetterStatus> letters = new ArrayList<>();
        for (Object found : first(eval(new LuaCall(NEWEST, List.of(key(":dead")), range)), PAGE)) {
            DeadLetterStatus letter = new DeadLetterStatus();
            letter.setId(String.valueOf(list(found).get(0)));
            letter.setTime(QueueRedis.time(number(list(found), 1)));
            letters.add(letter);
        }
        if (letters.isEmpty()) {
            return letters;
        }
        List<?> jobs = eval(new LuaCall(
                ERRORS,
                letters.stream().map(letter -> key(":job:" + letter.getId())).toList(),
                List.of()));
        for (int i = 0; i < letters.size(); i++) {
            letters.get(i).setError(String.valueOf(list(jobs.get(i)).get(0)));
            letters.get(i).setAttempts((int) number(list(jobs.get(i)), 1));
        }
        return letters;
    }

    /** Carries out one step of a request to retry or discard. Repeating a step changes no job twice. */
    Progress change(QueueRequest request) throws UnavailableException {
        if (!request.action().isForAll()) {
            return new Progress(number(change(request, List.of(request.argument()), 0), 0), true);
        }
        List<?> reply = change(request, List.of(), JOBS_PER_SCRIPT);
        for (int i = 0; i < SCRIPTS_PER_STEP && !next(reply).isEmpty(); i++) {
            reply = change(request, next(reply), JOBS_PER_SCRIPT);
        }
        return new Progress(number(reply, 0), next(reply).isEmpty());
    }

    private static List<String> next(List<?> reply) {
        return first(list(reply.get(1)), JOBS_PER_SCRIPT).stream()
                .map(String::valueOf)
                .toList();
    }

    private static List<?> first(List<?> all, int most) {
        return all.subList(0, Math.min(most, all.size()));
    }

    private List<?> change(QueueRequest request, List<String> ids, int next) throws UnavailableException {
        List<String> keys = new ArrayList<>(List.of(key(":ready"), key(":dead"), key(":meta")));
        ids.forEach(id -> keys.add(key(":job:" + id)));
        List<String> arguments = new ArrayList<>(List.of(
                request.name(),
                Long.toString(request.time().toEpochMilli()),
                request.action().retries() ? "1" : "0",
                key(""),
                Integer.toString(next)));
        arguments.addAll(ids);
        return eval(new LuaCall(CHANGE, keys, arguments));
    }

    private List<?> eval(LuaCall call) throws UnavailableException {
        return redis.eval(queue.cluster(), List.of(call)).get(0);
    }

    private String key(String suffix) {
        return KeySchema.queueKey(queue.keyPrefix(), name) + suffix;
    }
}
