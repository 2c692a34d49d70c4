package io.redtier.kubectl.command;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.policy.CachePolicy;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The test plays the operator. */
class QueueCommandsMockTest extends CommandFixture {
    private static final String POLICY = """
            apiVersion: redtier.io/v1alpha1
            kind: CachePolicy
            metadata: {name: mail, namespace: default}
            spec:
              clusterRef: {name: shop}
              targetRefs: [{kind: Deployment, name: worker}]
              keyPrefix: "mail:"
              queues: {mails: {workers: 1}}
            status: {}
            """;

    private CachePolicy stored() {
        return client().resource(read(POLICY, CachePolicy.class)).get();
    }

    private String annotation() {
        return stored().getMetadata().getAnnotations().get("redtier.io/queue");
    }

    private void reportStatus(String status) {
        report(POLICY.replace("status: {}", "status: " + status), CachePolicy.class);
    }

    /** Answers the next request, and returns it. */
    private CompletableFuture<String> answer(String fields) {
        return CompletableFuture.supplyAsync(
                () -> {
                    String request = eventually().until(this::annotation, Objects::nonNull);
                    String name = request.substring(0, request.indexOf("/mails/")) + "/mails";
                    reportStatus("{queueRequest: {request: '" + name + "', completionTime: '2030-01-01T00:00:00Z', "
                            + fields + "}}");
                    return request;
                },
                task -> new Thread(task).start());
    }

    /** Runs the plugin, and expects one of the exit codes of docs/kubectl.md. */
    private Program.Result exitsWith(int exitCode, String... arguments) {
        Program.Result result = kubectl.run(arguments);
        assertThat(result.exitCode()).as("%s", result).isEqualTo(exitCode);
        return result;
    }

    @BeforeEach
    void createPolicy() {
        client().resource(read(POLICY, CachePolicy.class)).create();
    }

    @AfterEach
    void deletePolicy() {
        client().resource(read(POLICY, CachePolicy.class)).delete();
    }

    @Test
    void listsDeadLettersAsSafeTextAndRemovesTheRequest() {
        CompletableFuture<String> request =
                answer("deadLetters: [{id: m-1, attempts: 3, error: \"no \\e[2Jmailbox\"}]");

        assertThat(exitsWith(0, "queue", "dead", "mail", "mails", "--skip=50", "--timeout=3m")
                        .out())
                .contains("m-1", "mailbox")
                .doesNotContain("\u001b");

        assertThat(request.join()).matches("list/[0-9.]+/mails/50");
        assertThat(annotation()).isNull();
    }

    @Test
    void aChangeNeedsOneSelectionAndDoesNotReplaceAnUnfinishedOne() {
        assertThat(exitsWith(2, "queue", "discard", "mail", "mails", "--yes").err())
                .contains("either the ID of a job");
        assertThat(exitsWith(2, "queue", "discard", "mail", "mails", "--all").err())
                .contains("--yes");
        assertThat(exitsWith(4, "queue", "retry", "mail", "mail", "--all").err())
                .contains("did you mean 'mails'?");
        CompletableFuture<String> request = answer("processed: 0");
        assertThat(exitsWith(4, "queue", "retry", "mail", "mails", "a/b", "--yes", "--timeout=3m")
                        .err())
                .contains("no dead letter 'a/b'");
        assertThat(request.join()).matches("retry/[0-9.]+/mails/a/b");

        assertThat(exitsWith(5, "queue", "retry", "mail", "mails", "--all", "--yes", "--timeout=1s")
                        .err())
                .contains("the operator continues it");

        assertThat(exitsWith(2, "queue", "dead", "mail", "mails", "--timeout=1ms")
                        .err())
                .contains("has not finished");
        assertThat(annotation()).startsWith("retry-all/");
    }

    @Test
    void pausesAQueue() {
        reportStatus("{observedGeneration: 9, queues: [{name: mails, waiting: 1000, paused: true}]}");

        assertThat(exitsWith(0, "queue", "pause", "mail", "mails", "--yes").out())
                .contains("paused: mails");

        assertThat(stored().getSpec().getQueues().get("mails").getPaused()).isTrue();
        assertThat(exitsWith(0, "queue", "status", "mail").out()).contains("1000", "paused");
    }

    @Test
    void namesTheUndeclaredQueueOfAWorker() {
        reportStatus("{queues: [{name: report}], conditions: [{type: QueuesNotDeclared, status: 'True',"
                + " reason: UnknownQueue, message: pods name reports, lastTransitionTime: '2030-01-01T00:00:00Z'}]}");

        assertThat(exitsWith(0, "queue", "status", "mail").err()).contains("pods name reports");
    }

    @Test
    void showsOneQueueAndItsPause() {
        reportStatus("{queues: [{name: mails, paused: true}, {name: other}]}");

        assertThat(exitsWith(0, "queue", "status", "cpol/mail", "mails").out())
                .contains("mails")
                .doesNotContain("other");
        // The status has no conditions, so the policy is not in effect.
        assertThat(exitsWith(3, "explain", "policy", "mail").out()).contains("mails: the queue is paused");
    }

    @Test
    void retriesTheRemainingJobsAfterAnUnknownOne() {
        CompletableFuture<String> second = answer("processed: 0").thenCompose(first -> {
            eventually().until(() -> !first.equals(annotation()));
            return answer("processed: 1");
        });

        Program.Result result = exitsWith(4, "queue", "retry", "mail", "mails", "a", "b", "--yes", "--timeout=3m");

        assertThat(result.out()).contains("retried 1 dead letter");
        assertThat(result.err()).contains("no dead letter 'a'", "queue dead mail mails -n default");
        assertThat(second.join()).endsWith("/mails/b");
    }
}
