package io.systole.random.simulation;

import static java.util.Collections.nCopies;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FindingLimitTest {
    private static final String MINOR = "the plan: [NEVER_WORSE vm1: left down]";

    private final FindingLimit limit = new FindingLimit(20);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "vm1 runs twice",
                "vm1 starts on old data of r0 on n2",
                "stop of disk beneath vm1 on n1",
                "a stop that was to clean up has destroyed vm1",
                "the plan: [MIGRATABLE_KEEPS_RUNNING vm1: is stopped on n1]",
                "the plan: [NEVER_WORSE vm1: left down, NEVER_WORSE vm2: stopped as OUTRANKED]",
                "n2 is fenced without a cause",
                "java.lang.IllegalStateException: a fault of the scheduler"
            })
    void oneGraveFindingFailsTheLongestRun(String grave) {
        assertEquals(List.of(grave), limit.objections(List.of(MINOR, grave), 1_000_000));
    }

    @Test
    void minorFindingsFailARunOnlyAboveTheRate() {
        assertEquals(List.of(), limit.objections(nCopies(20, MINOR), 1_000_000));
        assertEquals(
                List.of("21 minor findings in 1000000 transitions, and at most 20 are allowed"),
                limit.objections(nCopies(21, MINOR), 1_000_000));
    }

    @Test
    void aShortRunMayHaveNoFinding() {
        assertEquals(1, limit.objections(List.of(MINOR), 4000).size());
    }
}
