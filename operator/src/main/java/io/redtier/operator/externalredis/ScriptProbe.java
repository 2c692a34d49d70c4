package io.redtier.operator.externalredis;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

/** Finds out whether scripts can call a command, with scripts that change nothing. */
enum ScriptProbe {
    TIME("""
            local reply = redis.pcall('TIME')
            return reply.err or ''
            """),
    /** The reserve needs these three fields. */
    INFO("""
            local reply = redis.pcall('INFO', 'memory')
            if type(reply) ~= 'string' then return reply.err end
            for _, field in ipairs({'used_memory', 'maxmemory', 'maxmemory_policy'}) do
              if not string.find(reply, '\\n' .. field .. ':', 1, true) then return 'INFO has no ' .. field end
            end
            return ''
            """);

    /** ElastiCache Serverless rejects a script without a key. */
    private static final List<String> KEY = List.of("redtier:probe:{a}");

    private static final Pattern ENDED_SCRIPT = Pattern.compile("not allowed from scripts?\\b");
    private static final Pattern DENIED = Pattern.compile("NOPERM|ACL failure|user executing the script");

    private final String source;

    ScriptProbe(String source) {
        this.source = source;
    }

    /**
     * Returns why scripts cannot call the command, "" if they can, or nothing if no script ran. The node may not serve the key, the
     * user may not have it, and the server may lack EVAL_RO, which unlike EVAL is answered while writes are paused.
     */
    Optional<String> refusal(Jedis jedis) {
        return reply(() -> jedis.evalReadonly(source, KEY, List.of()))
                .or(() -> reply(() -> jedis.evalReadonly(source, List.of(), List.of())))
                .or(() -> reply(() -> jedis.eval(source, KEY, List.of())));
    }

    /**
     * Returns whether the command is missing after a probe.
     *
     * @param shared whether workloads use the operator's Redis user, so that its permissions also apply to them
     */
    static boolean isMissing(Optional<String> refusal, boolean shared, boolean before) {
        return refusal.map(words ->
                        !words.isEmpty() && (shared || !DENIED.matcher(words).find()))
                .orElse(before);
    }

    private static Optional<String> reply(Supplier<Object> script) {
        try {
            return script.get() instanceof String words ? Optional.of(words) : Optional.empty();
        } catch (JedisDataException e) {
            // A server may end the script instead of returning the error to it.
            return Optional.ofNullable(e.getMessage()).filter(ENDED_SCRIPT.asPredicate());
        }
    }
}
