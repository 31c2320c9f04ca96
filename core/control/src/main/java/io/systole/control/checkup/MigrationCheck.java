package io.systole.control.checkup;

import io.systole.cib.document.Element;
import io.systole.control.Migration;
import io.systole.control.MigrationProblem;
import io.systole.control.Snapshot;
import java.util.Optional;
import java.util.function.Consumer;

/// What the hosts have found against migrations.
final class MigrationCheck {
    /// Each takes a plan.
    private static final int MAX_TRIALS = 50;

    private MigrationCheck() {}

    static void examine(Examined cluster, Consumer<Finding> found) {
        Snapshot now = cluster.snapshot();
        now.reports().checks().problems().stream()
                .limit(MAX_TRIALS)
                .filter(it -> mayGoThere(now, it))
                .forEach(it ->
                        found.accept(
                                new Finding(
                                        Finding.Severity.WARNING,
                                        it.sentence(),
                                        it.advice(),
                                        Optional.empty())));
    }

    /// A host from which the VM is banned needs none of its files.
    private static boolean mayGoThere(Snapshot now, MigrationProblem problem) {
        Element moved =
                Migration.begin(now.document(), problem.resource(), problem.host(), now.now());
        return now.with(moved).schedule().impact().live().stream()
                .anyMatch(it ->
                        it.resource().equals(problem.resource()) && it.to().equals(problem.host()));
    }
}
