package io.systole.random.simulation;

import java.util.Optional;

/// A broken promise.
final class Finding extends AssertionError {
    private static final long serialVersionUID = 1;

    private final String what;
    private final String document;

    /// @param document the input of the last plan
    Finding(String what, String details, String document) {
        super(what + System.lineSeparator() + details);
        this.what = what;
        this.document = document;
    }

    String what() {
        return what;
    }

    /// The same for all findings of one kind: without the names of this cluster.
    String kind() {
        return what.replaceAll("(the plan: \\[[^,\\]]+).*", "$1]")
                .replaceAll("\\b(vm|svc|grp|cl)[0-9]+", "R")
                .replaceAll("\\bn[0-9]+", "N")
                .replaceAll("(with|order)-[0-9]+", "rule")
                .replaceAll("[0-9]+", "#");
    }

    String document() {
        return document;
    }

    /// The shortest form of the script that leads to a finding of this kind.
    Script reduce(Script script) {
        return script.reduced(it -> kindOf(it).filter(kind()::equals).isPresent());
    }

    private static Optional<String> kindOf(Script script) {
        try {
            script.judge();
            return Optional.empty();
        } catch (Finding finding) {
            return Optional.of(finding.kind());
        } catch (RuntimeException namesWhatWasRemoved) {
            return Optional.empty();
        }
    }
}
