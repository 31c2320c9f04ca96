package io.systole.control.diagnosis;

import io.systole.control.quorum.QuorumLoss;
import io.systole.control.quorum.Votes;
import io.systole.control.status.NextStep;
import io.systole.model.LenientParser;
import java.util.Locale;
import java.util.function.Consumer;

/// Finds risky cluster options for `systole doctor`: `stop-all-resources`, and an unsuitable `no-quorum-policy`.
final class OptionDiagnostic {
    private OptionDiagnostic() {}

    static void examine(DiagnosisContext cluster, Consumer<Finding> found) {
        if (isTrue(cluster, "stop-all-resources"))
            found.accept(
                    Finding.danger(
                            "The option stop-all-resources is set.",
                            "It keeps everything stopped.",
                            cluster.checked(it -> it.withoutOption("stop-all-resources"))));
        quorum(cluster, found);
    }

    /// Warns of `ignore`, and advises `freeze` instead of a policy that stops VMs. That advice is only for a cluster of
    /// more than two hosts that has its quorum; [ClusterStateDiagnostic] reports a quorum that is already lost.
    private static void quorum(DiagnosisContext cluster, Consumer<Finding> found) {
        String quorum =
                cluster.snapshot()
                        .observe()
                        .option("no-quorum-policy")
                        .orElse("stop")
                        .toLowerCase(Locale.ROOT);
        if (cluster.snapshot().quorumLoss() == QuorumLoss.RESET)
            quorumWithWatchdog(cluster, quorum, found);
        else if (quorum.equals("ignore")
                && cluster.snapshot().clusterNodes().size() == 2
                && cluster.snapshot().observe().isFencingEnabled())
            found.accept(ignoredByTwoHosts(cluster));
        else if (quorum.equals("ignore"))
            found.accept(
                    Finding.danger(
                            "The cluster ignores the loss of its quorum.",
                            "When the network splits, each part starts the VMs of the other.",
                            cluster.checked(it -> it.option("no-quorum-policy", "freeze"))));
        else if (!quorum.equals("freeze")
                && cluster.status().quorum()
                && cluster.snapshot().clusterNodes().size() > 2)
            found.accept(
                    Finding.advice(
                            "VMs are stopped when the cluster loses its quorum (no-quorum-policy=%s)."
                                    .formatted(quorum),
                            "With freeze, the VMs on the remaining hosts keep running.",
                            cluster.checked(it -> it.option("no-quorum-policy", "freeze"))));
    }

    /// Between two hosts it is fencing that decides a split, and `ignore` is the older way to let the survivor go on.
    private static Finding ignoredByTwoHosts(DiagnosisContext cluster) {
        boolean mayFreeze = DiagnosisContext.quorumOutlastsLoss(cluster.snapshot());
        return Finding.warning(
                "The cluster ignores the loss of its quorum.",
                "A host that boots while the network is split fences the other, and takes over its VMs. On two hosts, use freeze only with two_node or a quorum device in Corosync: otherwise nothing is recovered after the loss of a host."
                        + (mayFreeze ? "" : " Set up one of them first."),
                mayFreeze
                        ? cluster.checked(it -> it.option("no-quorum-policy", "freeze"))
                        : NextStep.NONE);
    }

    /// Examines a cluster in which SBD has only a watchdog. A host that loses the quorum then resets, whatever
    /// `no-quorum-policy` says.
    private static void quorumWithWatchdog(
            DiagnosisContext cluster, String policy, Consumer<Finding> found) {
        if (cluster.snapshot().votes().filter(Votes::isTwoNode).isPresent())
            found.accept(
                    new Finding(
                            Finding.Severity.DANGER,
                            "SBD has no disk, and Corosync has two_node.",
                            "When one host is lost or shut down, the other resets with all its VMs. Add a quorum device or an SBD disk."));
        if (policy.equals("ignore") || policy.equals("freeze"))
            found.accept(
                    new Finding(
                            policy.equals("ignore")
                                    ? Finding.Severity.DANGER
                                    : Finding.Severity.WARNING,
                            "no-quorum-policy=%s keeps no VM running, because SBD has no disk."
                                    .formatted(policy),
                            "A host that loses the quorum resets with all its VMs.",
                            cluster.checked(it -> it.withoutOption("no-quorum-policy"))));
    }

    private static boolean isTrue(DiagnosisContext cluster, String name) {
        return cluster.snapshot().observe().option(name).filter(LenientParser::isTrue).isPresent();
    }
}
