package io.redtier.runtime.testing;

import static io.redtier.testredis.Waits.eventually;

import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.Workload;
import io.redtier.runtime.recording.format.RecordingRequest;
import io.redtier.runtime.recording.format.Upload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import redis.clients.jedis.Jedis;

/** Stands in for the operator's side of a recording. */
public record Recorded(Jedis redis, Workload workload, String key, RecordingRequest request) {

    /** Requests a recording of a CachePolicy, and waits until an instance records. */
    public static Recorded start(Jedis redis, Workload workload, String policy, String keyPrefix, Duration duration) {
        long now = System.currentTimeMillis();
        Recorded recorded = new Recorded(
                redis,
                workload,
                RecordingRequest.keyOfCaches(keyPrefix),
                new RecordingRequest(false, policy, now, now + duration.toMillis(), 10_000, "a".repeat(32)));
        recorded.send(recorded.request());
        eventually("an instance records").until(Recorded::isRecording);
        return recorded;
    }

    public void send(RecordingRequest next) {
        redis.hset(KeySchema.reportsKey(workload), RecordingRequest.FIELD, next.write());
        redis.publish(KeySchema.policyChannel(workload), "0");
    }

    /** Returns whether the thread of a recording is between two of its rounds. */
    public static boolean isRecording() {
        return Thread.getAllStackTraces().entrySet().stream()
                .anyMatch(thread -> thread.getKey().getName().equals("redtier-recording")
                        && List.of(thread.getValue()).toString().contains("Recording.pause"));
    }

    public List<Upload> uploads() {
        Map<String, String> hash = redis.hgetAll(key);
        return hash.entrySet().stream()
                .filter(field -> field.getValue().matches("[1-9]\\d* .*"))
                .map(field -> IntStream.range(
                                0, Integer.parseInt(field.getValue().split(" ", 2)[0]))
                        .mapToObj(part -> hash.get(field.getKey() + "/" + part))
                        .collect(Collectors.joining()))
                .map(text -> Upload.read(text).orElseThrow())
                .toList();
    }
}
