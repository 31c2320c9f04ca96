package io.systole.cli.conformance;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The result of one conformance case: which of Systole's outputs match those recorded from Pacemaker.
///
/// @param equivalent the outputs in which a user notices no difference
/// @param strict     the outputs that are identical, apart from white space
/// @param failure    why outputs could not be compared: the input or an expected file is missing or invalid
public record CaseResult(
        RecordedCase about,
        Set<OutputKind> equivalent,
        Set<OutputKind> strict,
        Optional<String> failure) {

    public boolean passes() {
        return equivalent.size() == OutputKind.values().length;
    }

    public boolean passesStrictly() {
        return strict.size() == OutputKind.values().length;
    }

    public List<OutputKind> differing() {
        return List.of(OutputKind.values()).stream()
                .filter(kind -> !equivalent.contains(kind))
                .toList();
    }
}
