package io.redtier.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.NewJob;
import io.redtier.runtime.Queue;
import io.redtier.runtime.RawJson;
import io.redtier.runtime.Workers;
import io.redtier.sidecar.api.ApiLimits;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the examples of docs/local-api.md as one script. */
@Timeout(300)
@Slow
class LocalApiPageIT {
    private static final String POLICIES = """
            caches.products.ttl=1h
            caches.products.tags.enabled=true
            locks.payment.fencing=true
            locks.payment.lease=30s
            queues.mails.max-attempts=1
            limits.exports.algorithm=token-bucket
            limits.exports.rate.limit=100
            limits.exports.rate.window=1h
            limits.exports.key=principal
            """;

    @TempDir
    Path directory;

    @Test
    void curl() throws Exception {
        String examples = Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(Path.of("../docs/local-api.md")))
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining("\n"));
        try (ApiWorld world = new ApiWorld(directory, POLICIES, ApiLimits.DEFAULT, Map.of())) {
            Queue<RawJson> mails = world.java.queue("mails", RawJson.class);
            addDeadLetters(mails);

            assertThat(execute(world, examples))
                    .contains(
                            "\"state\":\"held\"",
                            "{\"status\":\"hit\",\"value\":{\"name\":\"Sencha\"}}",
                            "{\"skipped\":[]}",
                            "{\"values\":{\"1\":\"Assam\"}}",
                            "\"state\":\"delayed\"",
                            "subscribed",
                            "mail-2",
                            "\"remaining\":80");
            assertThat(mails.stats().dead()).isZero();
        }
    }

    private static void addDeadLetters(Queue<RawJson> mails) {
        try (Workers failing = mails.work(job -> {
            throw new IOException("no mailbox");
        })) {
            Stream.of("mail-1", "mail-2")
                    .forEach(id -> mails.add(
                            NewJob.of(RawJson.parse("{\"to\":\"bob\"}")).withId(id)));
            ApiWorld.patiently().until(() -> mails.stats().dead(), count -> count == 2);
        }
    }

    private String execute(ApiWorld world, String script) throws Exception {
        Path log = directory.resolve("output");
        ProcessBuilder builder = new ProcessBuilder("bash", "-ec", script)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("REDTIER_API_URL", "http://127.0.0.1:" + world.port());
        Process process = builder.start();
        try {
            boolean passed = process.waitFor(45, TimeUnit.SECONDS) && process.exitValue() == 0;
            assertThat(passed).as(Files.readString(log)).isTrue();
            return Files.readString(log);
        } finally {
            process.destroyForcibly();
        }
    }
}
