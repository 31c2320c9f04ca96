package io.systole.scheduler.facts.migrationhistory;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.scheduler.facts.migrationhistory.MigrationConclusion.Place;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocationDecisionTest {
    @ParameterizedTest(
            name = "source {0}, target {1}, arrival {2}: {3} at the source, {4} at the target")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    # source | target | arrival | at the source | at the target
                    RUNS     | RUNS   | CERTAIN | LEFTOVER      | HERE
                    RUNS     | RUNS   | UNKNOWN | HERE          | LEFTOVER
                    RUNS     | RUNS   | DENIED  | HERE          | LEFTOVER
                    RUNS     | FAILED | UNKNOWN | HERE          | LEFTOVER
                    RUNS     | ABSENT | UNKNOWN | HERE          | NOT_HERE
                    RUNS     | LOST   | UNKNOWN | HERE          | NOT_HERE
                    FAILED   | RUNS   | UNKNOWN | LEFTOVER      | HERE
                    FAILED   | RUNS   | DENIED  |               | LEFTOVER
                    FAILED   | FAILED | UNKNOWN |               |
                    FAILED   | FAILED | DENIED  |               | LEFTOVER
                    FAILED   | ABSENT | UNKNOWN |               | NOT_HERE
                    FAILED   | LOST   | UNKNOWN |               | NOT_HERE
                    ABSENT   | RUNS   | UNKNOWN | NOT_HERE      | HERE
                    ABSENT   | FAILED | UNKNOWN | NOT_HERE      |
                    ABSENT   | ABSENT | UNKNOWN | NOT_HERE      | NOT_HERE
                    ABSENT   | LOST   | UNKNOWN | NOT_HERE      | HERE
                    LOST     | RUNS   | UNKNOWN | NOT_HERE      | HERE
                    LOST     | FAILED | UNKNOWN | NOT_HERE      |
                    LOST     | ABSENT | UNKNOWN | HERE          | NOT_HERE
                    LOST     | LOST   | UNKNOWN | HERE          | HERE
                    """)
    void eachPairOfAnswersHasOneMeaning(
            ProbeAnswer atSource,
            ProbeAnswer atTarget,
            ArrivalEvidence arrival,
            Place source,
            Place target) {
        var row = LocationDecision.row(atSource, atTarget, arrival);
        assertEquals(Optional.ofNullable(source), row.atSource());
        assertEquals(Optional.ofNullable(target), row.elsewhere());
    }
}
