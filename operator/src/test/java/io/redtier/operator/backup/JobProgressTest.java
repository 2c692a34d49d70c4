package io.redtier.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.backup.BackupPhase;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobProgressTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {name: backup, state: {running: {}}} | Running | Running | snapshots are being stored
            {name: backup, state: {terminated: {exitCode: 1, message: the volume is full}}} | Running | Running | snapshots are being stored; retrying after an error: the volume is full
            {name: backup, state: {waiting: {reason: ImagePullBackOff, message: no such image}}} | Running | Running | snapshots are being stored; ImagePullBackOff: no such image
            {name: verify, restartCount: 2, lastState: {terminated: {exitCode: 137, reason: OOMKilled}}} | Failed | NotLoaded | the Redis that verifies the backup keeps exiting (OOMKilled, exit code 137); if it lacks memory, raise spec.backup.verifyResources.limits.memory
            """)
    void isWhatKubernetesSaysOfThePod(String container, BackupPhase phase, String reason, String message) {
        JobProgress progress = JobProgress.of(job(""), pods(container), Optional.empty());

        assertThat(progress.phase()).isEqualTo(phase);
        assertThat(progress.condition().reason()).isEqualTo(reason);
        assertThat(progress.condition().message()).isEqualTo(message);
        assertThat(progress.detail()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"shards":6,"stored":2,"bytes":1503238553,"loaded":0} | Running | 2 of 6 snapshots stored, 1.4 GiB read
            {"shards":6,"stored":6,"bytes":1503238553,"loaded":5} | Verifying | 5 of 6 snapshots loaded
            """)
    void isHowFarThePodSaysThatItIs(String words, BackupPhase phase, String detail) {
        JobProgress progress =
                JobProgress.of(job(""), pods("{name: backup, state: {running: {}}}"), SnapshotProgress.parse(words));

        assertThat(progress.phase()).isEqualTo(phase);
        assertThat(progress.detail()).contains(detail);
    }

    @Test
    void theEndOfTheJobIsTheEnd() {
        JobProgress late = JobProgress.of(
                job("{type: Failed, status: 'True', reason: DeadlineExceeded}"),
                pods("{name: backup, state: {terminated: {exitCode: 1, message: no answer}}}"),
                Optional.empty());
        assertThat(late.phase()).isEqualTo(BackupPhase.Failed);
        assertThat(late.condition().message())
                .isEqualTo("the backup did not finish within 2 minutes and was aborted; increase spec.backup.window."
                        + " Last error: no answer");

        JobProgress lost =
                JobProgress.of(job("{type: Complete, status: 'True'}"), new PodWords(List.of()), Optional.empty());
        assertThat(lost.phase()).isEqualTo(BackupPhase.Failed);
        assertThat(lost.condition().message()).contains("create another RedisBackup");
    }

    @Test
    void aPodWithoutAMachineIsSaid() {
        Pod pod = Serialization.unmarshal("""
                metadata: {creationTimestamp: "2026-12-20T03:00:00Z"}
                status: {conditions: [{type: PodScheduled, status: "False", message: 0/3 nodes are available}]}
                """, Pod.class);

        assertThat(JobProgress.of(job(""), new PodWords(List.of(pod)), Optional.empty())
                        .condition()
                        .message())
                .isEqualTo("snapshots are being stored; the pod cannot be scheduled: 0/3 nodes are available");
    }

    private static Job job(String condition) {
        return Serialization.unmarshal("""
                metadata: {name: one, namespace: shop}
                spec: {activeDeadlineSeconds: 120}
                status: {conditions: [%s]}
                """.formatted(condition), Job.class);
    }

    private static PodWords pods(String container) {
        return new PodWords(List.of(Serialization.unmarshal("""
                metadata: {creationTimestamp: "2026-12-20T03:00:00Z"}
                status: {containerStatuses: [%s]}
                """.formatted(container), Pod.class)));
    }
}
