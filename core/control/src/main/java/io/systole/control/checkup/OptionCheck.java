package io.systole.control.checkup;

import io.systole.control.quorum.QuorumLoss;
import io.systole.control.quorum.Votes;
import io.systole.model.Commands;
import io.systole.model.LenientParser;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/// Cluster options that hurt one day.
final class OptionCheck {
    private OptionCheck() {}

    static void examine(Examined cluster, Consumer<Finding> found) {
        if (isTrue(cluster, "maintenance-mode")
                && UnfinishedExchange.in(cluster.document()).isEmpty())
            found.accept(
                    Finding.danger(
                            "The whole cluster is in maintenance mode.",
                            "It only observes: nothing that fails is started again. Drains and host failures can't be checked until it ends.",
                            delete("maintenance-mode")));
        if (isTrue(cluster, "stop-all-resources"))
            found.accept(
                    Finding.danger(
                            "The option stop-all-resources is set.",
                            "It keeps everything stopped.",
                            delete("stop-all-resources")));
        quorum(cluster, found);
    }

    private static void quorum(Examined cluster, Consumer<Finding> found) {
        String quorum =
                cluster.snapshot()
                        .observe()
                        .option("no-quorum-policy")
                        .orElse("stop")
                        .toLowerCase(Locale.ROOT);
        if (cluster.snapshot().quorumLoss() == QuorumLoss.RESET)
            quorumWithWatchdog(cluster, quorum, found);
        else if (quorum.equals("ignore"))
            found.accept(
                    Finding.danger(
                            "The cluster ignores the loss of its quorum.",
                            "When the network splits, each part starts the VMs of the other.",
                            Commands.clusterOption("no-quorum-policy", "freeze")));
        else if (!quorum.equals("freeze") && cluster.snapshot().clusterNodes().size() > 2)
            found.accept(
                    Finding.advice(
                            "VMs are stopped when the cluster loses its quorum (no-quorum-policy=%s)."
                                    .formatted(quorum),
                            "With freeze, the VMs on the remaining hosts keep running.",
                            Commands.clusterOption("no-quorum-policy", "freeze")));
    }

    private static void quorumWithWatchdog(
            Examined cluster, String policy, Consumer<Finding> found) {
        if (cluster.snapshot().votes().filter(Votes::isTwoNode).isPresent())
            found.accept(
                    new Finding(
                            Finding.Severity.DANGER,
                            "SBD has no disk, and Corosync has two_node.",
                            "When one host is lost or shut down, the other resets with all its VMs. Add a quorum device or an SBD disk.",
                            Optional.empty()));
        if (policy.equals("ignore") || policy.equals("freeze"))
            found.accept(
                    Finding.of(
                            policy.equals("ignore")
                                    ? Finding.Severity.DANGER
                                    : Finding.Severity.WARNING,
                            "no-quorum-policy=%s keeps no VM running, because SBD has no disk."
                                    .formatted(policy),
                            "A host that loses the quorum resets with all its VMs.",
                            List.of(delete("no-quorum-policy"))));
    }

    private static boolean isTrue(Examined cluster, String name) {
        return cluster.snapshot().observe().option(name).filter(LenientParser::isTrue).isPresent();
    }

    private static Commands delete(String name) {
        return new Commands(
                        "",
                        "pcs property unset {0}",
                        "",
                        "crm_attribute --type crm_config --name {0} --delete")
                .with(name);
    }
}
