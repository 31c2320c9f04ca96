package io.systole.scheduler.placement.colocation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.model.Score;
import org.junit.jupiter.api.Test;

class ScoreFactorTest {
    @Test
    void halvesAreRoundedAwayFromZero() {
        assertEquals(3, ScoreFactor.apply(0.5f, new Score(5)));
        assertEquals(-3, ScoreFactor.apply(0.5f, new Score(-5)));
    }

    @Test
    void aResultRoundedToZeroBecomesOneWithTheSignOfTheFactor() {
        assertEquals(1, ScoreFactor.apply(0.0001f, new Score(-5)));
        assertEquals(-1, ScoreFactor.apply(-0.0001f, new Score(5)));
        assertEquals(0, ScoreFactor.apply(0.5f, Score.ZERO));
    }
}
