package io.systole.control.checkup;

import io.systole.control.edit.Wish;
import java.util.List;
import java.util.function.Consumer;

/// Constraints that somebody may have forgotten.
final class ConstraintCheck {
    private ConstraintCheck() {}

    static void examine(Examined cluster, Consumer<Finding> found) {
        List<String> expired = Wish.expired(cluster.document(), cluster.snapshot().now());
        if (!expired.isEmpty())
            found.accept(
                    Finding.advice(
                            "There are expired constraints of pins and moves.",
                            "They have no effect, and clutter the configuration.",
                            cluster.checked(it -> it.clearExpired(expired))));
        Wish.lasting(cluster.document())
                .forEach((resource, wish) ->
                        found.accept(
                                Finding.advice(
                                        wish.describe(resource) + ", with no expiry.",
                                        "It may be left from an earlier move, and limits where it can go.",
                                        cluster.checked(it -> it.unpin(resource)))));
    }
}
