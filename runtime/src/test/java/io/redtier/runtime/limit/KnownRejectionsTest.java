package io.redtier.runtime.limit;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Decision;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.testing.Documents;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class KnownRejectionsTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final PreparedLimit LIMIT = new PreparedLimit(
            "l", Documents.limit("l", LimitEntry.Algorithm.FixedWindow, new LimitEntry.Rate(1, HOUR, null)));

    private final KnownRejections rejections = new KnownRejections(0);

    /** Returns whether the request had to be rejected by Redis. */
    private boolean reject(String subject) {
        List<LimitCall> calls = List.of(new LimitCall(LIMIT, subject, 1));
        if (rejections.repeat(calls, 0) != null) {
            return false;
        }
        Decision.Limit answer = calls.get(0).answer(false, false, 0, HOUR, HOUR, Duration.ZERO, 0);
        rejections.observe(calls, new Decision(false, false, List.of(answer)), 0, 0);
        return true;
    }

    @Test
    void manySubjectsNeitherExceedTheBoundNorDisplaceAFlood() {
        int floodInRedis = 0;
        for (int i = 0; i < 5 * KnownRejections.MAX_SUBJECTS; i++) {
            reject("subject-" + i);
            floodInRedis += i % 10 == 0 && reject("flood") ? 1 : 0;
        }
        assertThat(rejections.size()).isLessThanOrEqualTo(KnownRejections.MAX_SUBJECTS);
        assertThat(floodInRedis).isLessThan(5 * KnownRejections.FLOOD);
    }
}
