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

/** Runs the examples of docs/local-api.md, each language as one program. */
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
        assertThat(run("sh", "set -e", "", "bash", "page.sh"))
                .contains(
                        "\"state\":\"held\"",
                        "{\"status\":\"hit\",\"value\":{\"name\":\"Sencha\"}}",
                        "subscribed",
                        "mail-2");
    }

    @Test
    void node() throws Exception {
        String app = """
                const charge = async (order, token) => console.log('charged', order, token > 0);
                const loadProduct = async id => { console.log('loaded', id); if (id === 'bad') throw new Error(); return {id}; };
                const sendMail = async mail => `sent to ${mail.to}`;
                """;
        String reads = """
                for (const id of ['a/b', 'a/b', 'bad', 'bad']) await product(id).catch(() => {});
                process.exit();
                """;
        checkProgram(run("js", app, reads, "node", "page.mjs"));
    }

    @Test
    void python() throws Exception {
        String app = """
                def charge(order, token): print("charged", order, str(int(token) > 0).lower())
                def load_product(id):
                    print("loaded", id)
                    if id == "bad": raise KeyError()
                    return {"id": id}
                def send_mail(mail): return f"sent to {mail['to']}"
                """;
        String reads = """
                for id in ["a/b", "a/b", "bad", "bad"]:
                    with suppress(KeyError): product(id)
                print(flush=True)
                os._exit(0)
                """;
        checkProgram(run("python", app, reads, "python3", "page.py"));
    }

    private static void checkProgram(String output) {
        assertThat(output)
                .contains("charged order-7 true", "sent to ann@example.com", "loaded a/b\nloaded bad\nloaded bad")
                .containsOnlyOnce("loaded a/b");
    }

    private String run(String language, String before, String after, String program, String file) throws Exception {
        String page = Files.readString(Path.of("../docs/local-api.md"));
        String examples = Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
                .matcher(page)
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining("\n"));
        try (JobApp unused = new JobApp();
                ApiWorld world = new ApiWorld(
                        directory,
                        POLICIES,
                        ApiLimits.DEFAULT,
                        Map.of("REDTIER_JOB_QUEUES", "mails", "REDTIER_JOB_PORT", Integer.toString(unused.port)))) {
            addDeadLetters(world.java.queue("mails", RawJson.class));
            Files.writeString(
                    directory.resolve(file),
                    before + "\n"
                            + examples.replace("8081", Integer.toString(unused.port))
                                    // The examples after the Python handler must run too.
                                    .replaceAll("(?m)^(.*serve_forever)\\(\\)", "threading.Thread(target=$1).start()")
                            + after);
            String output = execute(world, program, file);
            assertThat(output).contains("delayed").containsPattern("remaining\\W+80");
            assertThat(world.java.queue("mails", RawJson.class).stats().dead()).isZero();
            return output;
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

    private String execute(ApiWorld world, String program, String file) throws Exception {
        Path log = directory.resolve("output");
        ProcessBuilder builder = new ProcessBuilder(program, file)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("REDTIER_API_URL", "http://127.0.0.1:" + world.port());
        builder.environment().put("REDTIER_JOB_TOKEN", ApiWorld.TOKEN);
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
