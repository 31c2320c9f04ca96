package io.systole.http.feed;

import io.systole.control.past.history.PastDecision;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// A decision of the scheduler that moved something, as the API reports it.
///
/// @param number the version of the CIB in which the decision first appears
public record Decision(String number, Instant at, String summary, List<Move> moves) {
    private static final int MAX_SHOWN = 3;

    public static Decision of(PastDecision past) {
        List<Move> moves =
                past.movements().stream()
                        .map(it -> Move.of(it, past.number(), Optional.empty()))
                        .toList();
        return new Decision(past.number(), past.at(), summary(moves), moves);
    }

    private static String summary(List<Move> moves) {
        String first =
                moves.stream()
                        .limit(MAX_SHOWN)
                        .map(Move::summary)
                        .collect(Collectors.joining(", "));
        int rest = moves.size() - MAX_SHOWN;
        return rest > 0 ? "%s and %d more".formatted(first, rest) : first;
    }
}
