package io.redtier.sidecar.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeliveryRulesTest {
    private final AtomicLong nanos = new AtomicLong();
    private final AppState app = new AppState(nanos::get, Duration.ofSeconds(55));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | /_redtier/jobs/a
            true  | http://shop/_REDTIER/jobs/a?b
            true  | /a/..%2f%255fredtier%2Fjobs
            true  | /a\\_redtier\\jobs
            true  | /_redtier;v=1/jobs
            true  | x?://shop/_redtier/jobs/a
            true  | /_red%09tier/jobs/a
            true  | /%20_redtier%00x/jobs/a
            true  | /_redt%C4%B1er/jobs/a
            false | /jobs?next=http://shop/_redtier
            false | /jobs?next=/_redtier/jobs
            false | /users/ann_redtier
            false | /_redtier-fans/%24%5c%zz
            """)
    void everySpellingOfTheSegmentIsReserved(boolean reserved, String target) {
        assertThat(DeliveryPath.isReserved(target)).isEqualTo(reserved);
    }

    @Test
    void theStartOfAnAppLastsFiveMinutesAtMost() {
        app.noteListening(true);
        nanos.addAndGet(Duration.ofMinutes(4).toNanos());
        app.noteListening(true);
        assertThat(app.isStarting()).isTrue();

        nanos.addAndGet(Duration.ofMinutes(1).toNanos());

        assertThat(app.isStarting()).isFalse();
    }

    @Test
    void aRestartedContainerGetsJobsAgainButATerminatingPodDoesNot() {
        app.noteListening(true);
        app.noteStopping(Duration.ofMinutes(1));
        app.noteListening(true);
        assertThat(app.isStopping()).isTrue();

        app.noteListening(false);
        app.noteListening(true);
        assertThat(app.isStopping()).isFalse();

        app.noteExiting();
        app.noteListening(false);
        app.noteListening(true);
        assertThat(app.isStopping()).isTrue();
    }

    @Test
    void anAnnouncedExitExpiresAfterTheGracePeriodButSigtermDoesNot() {
        for (int hook = 0; hook < 2; hook++) {
            app.noteExitAnnounced();
            nanos.addAndGet(Duration.ofSeconds(59).toNanos());
            assertThat(app.isStopping()).isTrue();
            assertThat(app.isExiting()).isTrue();

            nanos.addAndGet(Duration.ofSeconds(1).toNanos());
            assertThat(app.isStopping()).isFalse();
            assertThat(app.isExiting()).isFalse();
        }

        app.noteExiting();
        nanos.addAndGet(Duration.ofDays(1).toNanos());
        assertThat(app.isStopping()).isTrue();
    }

    @Test
    void repeatedHooksPauseTheDeliveryForAboutHalfOfTheTime() {
        for (int interval : new int[] {1, 59, 61, 90}) {
            int paused = 0;
            for (int second = 0; second < 36_000; second++) {
                if (second % interval == 0) {
                    app.noteExitAnnounced();
                    app.noteStopping(Duration.ofMinutes(1));
                }
                paused += app.isStopping() ? 1 : 0;
                nanos.addAndGet(Duration.ofSeconds(1).toNanos());
            }
            assertThat(paused).as("a hook every %s s", interval).isBetween(17_000, 18_120);
        }
    }
}
