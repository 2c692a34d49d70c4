package io.redtier.operator.policy.recording;

import io.redtier.compiler.advice.Traffic;
import io.redtier.operator.policy.redis.LuaCall;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.recording.format.RecordingRequest;
import io.redtier.runtime.recording.format.Upload;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Builds the scripts that start a recording, and reads the hash that instances upload to (dev/stored-formats.md). Pure. */
final class RecordingHash {
    private static final String UNKNOWN = "unknown";
    private static final Pattern INSTANCE = Pattern.compile("[0-9a-f-]{36}");
    private static final Pattern HEADER = Pattern.compile("(\\d{1,4}) (.*)", Pattern.DOTALL);

    private static final String RESET = """
            if redis.call('TYPE', KEYS[1]).ok ~= 'hash' or redis.call('HGET', KEYS[1], 'start') ~= ARGV[1] then
              redis.call('DEL', KEYS[1])
              redis.call('HSET', KEYS[1], 'start', ARGV[1], 'evicted', ARGV[3])
              redis.call('PEXPIRE', KEYS[1], ARGV[2])
            end
            """;

    // The hash of reports has a TTL only while it has instances, so the script must not create it.
    private static final String REQUEST = """
            if redis.call('TYPE', KEYS[1]).ok ~= 'hash' then return end
            local lines = {ARGV[3]}
            local readable = redis.call('HSTRLEN', KEYS[1], ARGV[1]) < 65536
            for line in (readable and redis.call('HGET', KEYS[1], ARGV[1]) or ''):gmatch('[^\\n]+') do
              if line == ARGV[3] then return end
              local id, finish = line:match('^(%S+) %d+ (%d+) ')
              if id and id ~= ARGV[2] and tonumber(finish) > tonumber(ARGV[4]) then lines[#lines + 1] = line end
            end
            redis.call('HSET', KEYS[1], ARGV[1], table.concat(lines, '\\n'))
            redis.call('PUBLISH', ARGV[5], ARGV[6])
            """;

    private RecordingHash() {}

    /** Removes the uploads of an earlier recording, and notes the number of evictions so far. */
    static LuaCall reset(String key, RecordingRequest request, OptionalLong evicted) {
        return new LuaCall(
                RESET,
                List.of(key),
                List.of(
                        Long.toString(request.startMillis()),
                        Long.toString(request.durationMillis() + RecordingRequest.RETENTION.toMillis()),
                        text(evicted)));
    }

    /** Puts a request into a workload's hash of reports. If the request is new, an announcement triggers all heartbeats. */
    static LuaCall request(PolicyDocument document, RecordingRequest request, Instant now) {
        return new LuaCall(
                REQUEST,
                List.of(KeySchema.reportsKey(document.workload())),
                List.of(
                        RecordingRequest.FIELD,
                        request.id(),
                        request.write(),
                        Long.toString(now.toEpochMilli()),
                        KeySchema.policyChannel(document.workload()),
                        Long.toString(document.generation())));
    }

    static LuaCall delete(String key) {
        return new LuaCall("redis.call('DEL', KEYS[1])", List.of(key), List.of());
    }

    /**
     * Reads the uploads.
     *
     * @param reports of the instances that use this Redis now
     * @param evicted the number of evictions now
     */
    static Traffic read(
            Map<String, String> stored, RecordingRequest request, List<InstanceReport> reports, OptionalLong evicted) {
        Map<String, String> hash =
                Long.toString(request.startMillis()).equals(stored.get("start")) ? new TreeMap<>(stored) : Map.of();
        List<Upload> uploads = new ArrayList<>();
        List<String> delivered = new ArrayList<>();
        SortedSet<String> missing = new TreeSet<>();
        hash.forEach((field, value) -> {
            Matcher header = INSTANCE.matcher(field).matches() ? HEADER.matcher(value) : null;
            if (header != null && header.matches()) {
                Optional<Upload> upload = upload(hash, field, Integer.parseInt(header.group(1)));
                upload.ifPresent(uploads::add);
                (upload.isPresent() ? delivered : missing).add(header.group(2));
            }
        });
        for (InstanceReport report : reports) {
            if (!delivered.remove(report.instance())) {
                // The library and the sidecar of one pod have the same name, so each upload answers for one report.
                missing.add(report.instance());
            }
        }
        return new Traffic(
                Instant.ofEpochMilli(request.startMillis()),
                Duration.ofMillis(request.durationMillis()),
                uploads,
                missing,
                evictions(hash.get("evicted"), evicted));
    }

    private static Optional<Upload> upload(Map<String, String> hash, String instance, int parts) {
        StringBuilder text = new StringBuilder();
        for (int part = 0; part < parts; part++) {
            String next = hash.get(instance + "/" + part);
            if (next == null) {
                return Optional.empty();
            }
            text.append(next);
        }
        return Upload.read(text.toString());
    }

    /** Without the earlier number, Redis has evicted or lost the hash itself. */
    private static Traffic.Evictions evictions(String before, OptionalLong now) {
        if (before != null && (before.equals(UNKNOWN) || now.isEmpty())) {
            return Traffic.Evictions.UNKNOWN;
        }
        return text(now).equals(before) ? Traffic.Evictions.NONE : Traffic.Evictions.SOME;
    }

    private static String text(OptionalLong evicted) {
        return evicted.isPresent() ? Long.toString(evicted.getAsLong()) : UNKNOWN;
    }
}
