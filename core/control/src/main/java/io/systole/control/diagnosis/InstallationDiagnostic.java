package io.systole.control.diagnosis;

import io.systole.cib.document.Element;
import io.systole.control.report.TaskFailure;
import io.systole.control.status.NextStep;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.util.List;
import java.util.function.Consumer;

/// Finds installation problems for `systole doctor`: mixed schedulers or releases of Pacemaker, and a `systoled` that is disabled or has
/// failing tasks.
final class InstallationDiagnostic {
    private InstallationDiagnostic() {}

    static void examine(DiagnosisContext cluster, Consumer<Finding> found) {
        for (TaskFailure failure : cluster.status().failures())
            found.accept(
                    new Finding(Finding.Severity.WARNING, failure.summary(), failure.advice()));
        schedulers(cluster, found);
        pacemaker(cluster, found);
        // The history is recorded only if systoled is enabled at boot. That may be unknown.
        if (cluster.isRecorded().filter(isEnabled -> !isEnabled).isPresent())
            found.accept(
                    Finding.advice(
                            "The service systoled does not start with this host.",
                            "Without it there is no history here, and maintenance runs may not continue.",
                            NextStep.Known.ENABLE_DAEMON.with()));
    }

    private static void schedulers(DiagnosisContext cluster, Consumer<Finding> found) {
        cluster.schedulers()
                .whyUnknown()
                .ifPresent(cause ->
                        found.accept(
                                Finding.warning(
                                        "The schedulers of the hosts can't be read (%s)."
                                                .formatted(cause),
                                        "It is not known whether all hosts run Systole, and the same version.",
                                        NextStep.Known.SCHEDULER_STATUS.with())));
        List<InstalledScheduler> schedulers = cluster.schedulers().orElse(List.of());
        List<NodeName> stock =
                schedulers.stream()
                        .filter(host -> host.systole().isEmpty())
                        .map(InstalledScheduler::host)
                        .toList();
        boolean isMixed = !stock.isEmpty() && stock.size() < schedulers.size();
        if (isMixed)
            found.accept(
                    new Finding(
                            cluster.status().policy() == Policy.CONTINUITY
                                    ? Finding.Severity.WARNING
                                    : Finding.Severity.ADVICE,
                            "Pacemaker's own scheduler runs on %s, and Systole on the others."
                                    .formatted(NameList.and(stock)),
                            "Only the DC's scheduler is used, and the DC can change. Pacemaker's own interrupts what the policy continuity protects.",
                            NextStep.Known.USE_SYSTOLE.with(stock.getFirst())));
    }

    /// Compares the Pacemaker versions of the hosts, by their attribute `#feature-set`.
    private static void pacemaker(DiagnosisContext cluster, Consumer<Finding> found) {
        List<String> versions =
                cluster.document().child("status").stream()
                        .flatMap(status -> status.children("node_state"))
                        .flatMap(host -> host.children("transient_attributes"))
                        .flatMap(Element::selfAndDescendants)
                        .filter(pair -> pair.attribute("name", "").equals("#feature-set"))
                        .flatMap(pair -> pair.attribute("value").stream())
                        .distinct()
                        .sorted()
                        .toList();
        if (versions.size() > 1)
            found.accept(
                    Finding.advice(
                            "The hosts have different versions of Pacemaker (feature sets %s)."
                                    .formatted(NameList.and(versions)),
                            "A host with an older one can't join once all others have the newer.",
                            NextStep.Known.PACEMAKER_VERSIONS.with()));
    }
}
