package io.systole.control.diagnosis;

import io.systole.control.edit.PlacementPin;
import java.util.List;
import java.util.function.Consumer;

/// Finds pins that may have been forgotten, for `systole doctor`: expired ones, and those without an expiry.
final class ConstraintDiagnostic {
    private ConstraintDiagnostic() {}

    static void examine(DiagnosisContext cluster, Consumer<Finding> found) {
        List<String> expired = PlacementPin.expired(cluster.document(), cluster.snapshot().now());
        if (!expired.isEmpty())
            found.accept(
                    Finding.advice(
                            "There are expired constraints of pins and moves.",
                            "They have no effect, and clutter the configuration.",
                            cluster.checked(it -> it.clearExpired(expired))));
        PlacementPin.withoutExpiry(cluster.document())
                .forEach((resource, pin) ->
                        found.accept(
                                Finding.advice(
                                        pin.describe(resource) + ", with no expiry.",
                                        "It may be left from an earlier move, and limits where it can go.",
                                        cluster.checked(it -> it.unpin(resource)))));
    }
}
