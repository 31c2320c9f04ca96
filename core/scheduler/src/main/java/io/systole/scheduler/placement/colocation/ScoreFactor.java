package io.systole.scheduler.placement.colocation;

import io.systole.model.Score;

/// Multiplies a score by a factor, to weaken a preference that is passed along a colocation.
final class ScoreFactor {
    private ScoreFactor() {}

    /// Rounds to the nearest integer, halves away from zero. A result that would become 0 by rounding is 1, with the
    /// sign of the factor. The sign of the score is then lost, as it is in Pacemaker.
    static int apply(float factor, Score score) {
        float exact = factor * score.points();
        int rounded = (int) (exact >= 0 ? exact + 0.5 : exact - 0.5);
        if (rounded != 0 || score.points() == 0 || factor == 0) return rounded;
        return factor > 0 ? 1 : -1;
    }
}
