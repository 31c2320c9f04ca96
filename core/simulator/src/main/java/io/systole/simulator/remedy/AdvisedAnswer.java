package io.systole.simulator.remedy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// An explanation of the scheduler's decision, such as the answer to `systole why`, with the fix that would change it.
///
/// @param outlook sentences beside the fix, such as what happens when a maintenance ends, or a step that can't be simulated
public record AdvisedAnswer<T>(T answer, Optional<Fix> fix, Optional<String> outlook) {
    public AdvisedAnswer(T answer, Optional<Fix> fix) {
        this(answer, fix, Optional.empty());
    }

    /// Returns the sentences of the fix, then the outlook.
    public List<String> sentences() {
        return Stream.concat(fix.map(Fix::advice).stream(), outlook.stream()).toList();
    }
}
