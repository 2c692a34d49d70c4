package io.redtier.sidecar.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.sidecar.memory.MemoryBudget;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobBudgetTest {
    /** The budget holds 160 jobs. */
    @ParameterizedTest
    @CsvSource({"true, 80", "false, 130"})
    void jobsLeaveHalfOfTheBudgetOnlyBesideAProxy(boolean hasProxy, int jobs) {
        JobBudget budget = new JobBudget(new MemoryBudget(30 << 20), hasProxy);
        assertThat(budget.room(0, false)).isEqualTo(jobs);
        budget.count(jobs, 0);
        assertThat(budget.room(0, false)).isZero();
        assertThat(budget.room(0, true)).as("for a queue that runs no job").isOne();
        budget.count(-2, 0);
        assertThat(budget.room(0, false)).isEqualTo(2);
    }
}
