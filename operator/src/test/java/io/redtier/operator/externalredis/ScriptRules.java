package io.redtier.operator.externalredis;

import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a simulated service forbids inside scripts. The commands of a script do not pass the proxy, so the proxy puts a guard in
 * front of the script's source.
 *
 * @param refused the commands that scripts cannot call
 * @param needsSlot whether a script must have a key, and can publish only to a channel in the hash slot of that key
 */
record ScriptRules(Set<String> refused, boolean needsSlot) {

    /** Hides the global {@code redis}. It compares hash tags, which is slightly stricter than comparing slots. */
    private static final String GUARD = """
            local server, refused, needs_slot, sections, first_key = redis, {%s}, %s, {%s}, KEYS[1]
            local function tag(name)
              local inner = string.match(name, '{(.-)}')
              return inner ~= '' and inner or name
            end
            local function guarded(run, fail)
              return function(name, ...)
                local command, argument = string.upper(name), ...
                if refused[command] then
                  return fail({err = 'ERR This Redis command is not allowed from script'})
                elseif command == 'PUBLISH' and needs_slot and tag(argument) ~= tag(first_key) then
                  return fail({err = 'ERR Script attempted to access keys that do not hash to the same slot'})
                elseif command == 'INFO' and next(sections) and not sections[string.upper(argument)] then
                  return ''
                end
                return run(name, ...)
              end
            end
            local redis = {
              call = guarded(server.call, error),
              pcall = guarded(server.pcall, function(reply) return reply end),
              error_reply = server.error_reply, status_reply = server.status_reply, sha1hex = server.sha1hex
            }
            """;

    /**
     * Returns a script that obeys these rules. Its line numbers are unchanged.
     *
     * @param infoSections the sections of INFO that the service has; empty for all
     */
    String applyTo(String source, Set<String> infoSections) {
        return GUARD.formatted(table(refused), needsSlot, table(infoSections)).replace('\n', ' ') + "do " + source
                + "\nend";
    }

    private static String table(Set<String> names) {
        return names.stream()
                .map(name -> name.toUpperCase(Locale.ROOT) + " = true")
                .collect(Collectors.joining(", "));
    }
}
