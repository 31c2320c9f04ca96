package io.systole.control.diagnosis;

import io.systole.cib.document.Element;
import io.systole.control.edit.MigrationRule;
import io.systole.control.migration.PrecheckPolicy;
import io.systole.control.report.MigrationProblem;
import io.systole.control.report.MissedPrecheck;
import io.systole.control.view.Snapshot;
import io.systole.control.workflow.ForcedMigrations;
import java.util.List;
import java.util.function.Consumer;

/// Reports the problems that migration prechecks have found, and the prechecks that have not run, for `systole doctor`.
final class PrecheckDiagnostic {
    /// Each examined problem costs a run of the scheduler.
    private static final int MAX_SIMULATIONS = 50;

    private PrecheckDiagnostic() {}

    static void examine(DiagnosisContext cluster, Consumer<Finding> found) {
        Snapshot now = cluster.snapshot();
        List<MigrationProblem> problems = now.reports().prechecks().problems();
        problems.stream()
                .limit(MAX_SIMULATIONS)
                .filter(it -> mayGoThere(now, it))
                .forEach(it ->
                        found.accept(
                                new Finding(Finding.Severity.WARNING, it.sentence(), it.advice())));
        if (problems.size() > MAX_SIMULATIONS)
            found.accept(
                    new Finding(
                            Finding.Severity.ADVICE,
                            "%d more findings against migrations were not examined."
                                    .formatted(problems.size() - MAX_SIMULATIONS),
                            "`systole drain HOST --plan` shows those that matter for a host."));
        if (PrecheckPolicy.vms(now.cib()).isEmpty()) return;
        // Two kinds of missed precheck are left out: storage that the cluster starts only with the
        // VM is no fault, and a host without a report has a finding of its own.
        var silent = LoadDiagnostic.silentHosts(cluster);
        var missed =
                now.reports().prechecks().missed().stream()
                        .filter(it -> it.reason() != MissedPrecheck.Reason.NOT_READY)
                        .filter(it -> it.host().filter(silent::contains).isEmpty())
                        .toList();
        for (var warning : MissedPrecheck.warnings(missed))
            found.accept(
                    new Finding(Finding.Severity.ADVICE, warning.sentence(), warning.advice()));
    }

    /// Returns whether the VM could migrate to the problem's host at all. A host from which the VM is banned does not need the
    /// VM's files.
    private static boolean mayGoThere(Snapshot now, MigrationProblem problem) {
        Element moved =
                MigrationRule.begin(now.document(), problem.resource(), problem.host(), now.now());
        // The problem itself would prevent the migration, so it is overridden as by `--force`.
        Element forced = ForcedMigrations.overriding(now.with(moved), List.of(problem));
        return now.with(forced).schedule().impact().live().stream()
                .anyMatch(it ->
                        it.resource().equals(problem.resource()) && it.to().equals(problem.host()));
    }
}
