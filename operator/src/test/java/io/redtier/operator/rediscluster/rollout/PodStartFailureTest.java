package io.redtier.operator.rediscluster.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PodStartFailureTest {

    private static Optional<PodStartFailure> of(String status) {
        return PodStartFailure.of(Serialization.unmarshal(
                "kind: Pod\napiVersion: v1\nmetadata: {name: shop-0}\nstatus:\n" + status.indent(2), Pod.class));
    }

    @Test
    void whatKubernetesSaysIsRepeatedAndJudged() {
        assertThat(
                        of(
                                "containerStatuses: [{name: redis, state: {waiting: {reason: ImagePullBackOff, message: no such image}}}]"))
                .hasValue(new PodStartFailure("ImagePullBackOff", "no such image", true));
        assertThat(of("containerStatuses: [{name: redis, state: {waiting: {reason: ErrImagePull}}}]"))
                .hasValueSatisfying(failure -> assertThat(failure.lasting()).isFalse());
        assertThat(of("""
                conditions:
                - {type: PodScheduled, status: "False", reason: Unschedulable, message: too large}
                """)).hasValue(new PodStartFailure("Unschedulable", "too large", false));
    }

    /** With its message as container runtimes give it where they refuse short names. */
    @Test
    void aReasonThatNobodyKnowsCountsAtOnce() {
        String waiting = "containerStatuses: [{name: redis, state: {waiting: {reason: %s, message: \"%s\"}}}]";
        assertThat(of(waiting.formatted("ImageInspectError", "short name mode is enforcing")))
                .hasValue(new PodStartFailure("ImageInspectError", "short name mode is enforcing", true));
        assertThat(of(waiting.formatted("SomethingNewError", "")))
                .hasValue(new PodStartFailure("SomethingNewError", "", true));

        assertThat(of(waiting.formatted("ImageInspectError", "rpc error: code = DeadlineExceeded desc = context")))
                .as("of a machine that is busy")
                .hasValueSatisfying(failure -> assertThat(failure.lasting()).isFalse());
        assertThat(of(waiting.formatted("ImagePullBackOff", "rpc error: code = Unavailable desc = registry")))
                .hasValueSatisfying(failure -> assertThat(failure.lasting()).isTrue());
    }

    @Test
    void containersThatTheSpecAddsCountAsOurs() {
        Pod pod = Serialization.unmarshal("""
                kind: Pod
                apiVersion: v1
                metadata: {name: shop-0, annotations: {redtier.io/containers: "prepare,exporter"}}
                status:
                  initContainerStatuses: [{name: prepare, state: {waiting: {reason: PodInitializing}}}]
                  containerStatuses:
                  - {name: injected, state: {waiting: {reason: ImagePullBackOff, message: of a webhook}}}
                  - {name: exporter, state: {waiting: {reason: ImagePullBackOff, message: no such image}}}
                """, Pod.class);
        assertThat(PodStartFailure.of(pod)).hasValue(new PodStartFailure("ImagePullBackOff", "no such image", true));

        pod.getStatus()
                .getInitContainerStatuses()
                .get(0)
                .getState()
                .getWaiting()
                .setReason("InvalidImageName");
        assertThat(PodStartFailure.of(pod)).hasValue(new PodStartFailure("InvalidImageName", "", true));
    }

    @Test
    void aContainerThatEndsAgainAndAgainWillGoOnToDoSo() {
        String crashes = """
                containerStatuses:
                - name: redis
                  restartCount: %d
                  state: {waiting: {reason: CrashLoopBackOff}}
                  lastState: {terminated: {exitCode: 1, reason: Error}}
                """;
        assertThat(of(crashes.formatted(1)).orElseThrow().lasting()).isFalse();
        assertThat(of(crashes.formatted(2)))
                .hasValue(new PodStartFailure("CrashLoopBackOff", "the container exited with code 1 (Error)", true));
    }

    @Test
    void whatItSaidAtItsEndIsRepeated() {
        String crash = """
                containerStatuses:
                - name: redis
                  state: {waiting: {reason: CrashLoopBackOff}}
                  lastState: {terminated: {exitCode: 1, message: "%s"}}
                """;
        assertThat(
                        of(
                                crash.formatted(
                                        "begins\\n12:M 17 Dec 2026 18:56:47.123 # Can't open the append-only file: Permission denied\\n")))
                .hasValueSatisfying(
                        failure -> assertThat(failure.message())
                                .isEqualTo(
                                        "the container exited with code 1 and logged: Can't open the append-only file: Permission denied"));
        assertThat(of(crash.formatted(
                        "*** FATAL CONFIG FILE ERROR (Redis 7.0.15) ***\\nReading the configuration file, at line 5\\n"
                                + ">>> 'io-threads many'\\nargument couldn't be parsed into an integer\\n")))
                .hasValueSatisfying(failure -> assertThat(failure.message())
                        .endsWith(" and logged: 'io-threads many': argument couldn't be parsed into an integer"));
    }

    @Test
    void anImageWithoutAShellIsNamedWithTheRemedy() {
        String status = "containerStatuses: [{name: %s, image: 'distroless:8', %s}]";
        String runc = "'unable to start container process: exec: \"/bin/sh\": stat /bin/sh: no such file or directory'";
        String crun = "'executable file `/bin/sh` not found in $PATH: No such file or directory'";
        String backOff =
                "state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 128, message: %s}}";
        for (String state : List.of(
                "state: {waiting: {reason: RunContainerError, message: " + runc + "}}",
                "state: {waiting: {reason: CreateContainerError, message: " + crun + "}}",
                backOff.formatted(runc))) {
            for (String container : List.of("redis", "sentinel")) {
                PodStartFailure failure = of(status.formatted(container, state)).orElseThrow();
                assertThat(failure.message()).contains("the image distroless:8 has no shell", "Use an image with");
                assertThat(failure.lasting()).isTrue();
            }
            assertThat(of(status.formatted("exporter", state)).orElseThrow().message())
                    .doesNotContain("no shell");
        }
        assertThat(of(status.formatted("redis", backOff.formatted("'/bin/sh: redis-server: not found'")))
                        .orElseThrow()
                        .message())
                .doesNotContain("no shell");
    }

    @Test
    void whoRunsOrBeginsToHasNone() {
        assertThat(of("containerStatuses: [{name: redis, state: {running: {}}}]"))
                .isEmpty();
        assertThat(of("containerStatuses: [{name: redis, state: {waiting: {reason: ContainerCreating}}}]"))
                .isEmpty();
        assertThat(of("phase: Pending")).isEmpty();
        assertThat(of("containerStatuses: [{name: proxy, state: {waiting: {reason: ImagePullBackOff}}}]"))
                .as("of a container that somebody else has added")
                .isEmpty();
    }
}
