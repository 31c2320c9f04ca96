package io.systole.cli.vm;

import io.systole.cib.document.Element;
import io.systole.cli.access.ClusterAccess;
import io.systole.cli.command.Command;
import io.systole.cli.command.CommandLines;
import io.systole.cli.command.DisplayOptions;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options.Flag;
import io.systole.cli.scheduler.SchedulerCommand;
import io.systole.control.Cluster;
import io.systole.control.ClusterReply;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.DefaultStickiness;
import io.systole.control.cluster.edit.DefinitionNotes;
import io.systole.control.cluster.report.HostReport;
import io.systole.control.cluster.report.HostSignals;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.guest.migration.Hypervisor.Guest;
import io.systole.control.guest.vm.VmResources;
import io.systole.control.request.change.ChangePlan;
import io.systole.control.request.lifecycle.TargetHosts;
import io.systole.control.text.format.WrappedText;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;

/// `systole setup`: does all that follows the installation of the package. Each step is one that has a command of its own, and is skipped if
/// it is done.
final class SetupCommand extends VmCommand {
    private final Flag plan = options.named("--plan").flag("Show the steps, and change nothing.");
    private final Flag yes =
            options.named("-y", "--yes")
                    .flag(
                            "Also if something is stopped or moved because of it, or a host is offline.");

    SetupCommand(ClusterAccess access) {
        super(access);
        describe(
                "setup",
                "Protect the cluster, once all hosts have the package.",
                List.of(
                        " 0:done; with --plan: there is nothing to change",
                        " 1:a step has failed; repeat the command",
                        "10:with --plan: something would change",
                        "12:refused; the reason is shown",
                        "64:invalid usage",
                        "69:a host does not answer, or lacks the package",
                        "77:not root"),
                "  systole setup --plan",
                "  systole setup");
    }

    @Override
    int run() {
        TargetHosts hosts = targetHosts();
        Snapshot cluster = hosts.cluster.snapshot();
        Element document = cluster.document();
        List<NodeName> offline =
                cluster.clusterNodes().stream()
                        .filter(it -> !CibValues.hasJoined(document, it))
                        .toList();
        if (!offline.isEmpty() && !yes.isGiven())
            throw new Failure(
                    ExitCodes.BLOCKED,
                    "Pacemaker does not run on %s. Start it there, or add --yes and repeat the command when it is back. Nothing has been changed."
                            .formatted(NameList.and(offline)));
        List<NodeName> stock = stockHosts(cluster);
        boolean lacksPolicy =
                !CibValues.option(document, "scheduling-policy")
                        .equals(Optional.of(Policy.CONTINUITY.toString()));
        List<String> unmanaged =
                hosts.guests().stream()
                        .filter(it ->
                                DefinitionNotes.of(document, it.resource()).version().isEmpty()
                                        && VmResources.whyNotManageable(it).isEmpty())
                        .map(Guest::resource)
                        .toList();

        var steps = new ArrayList<String>();
        if (!DefaultStickiness.isSet(document))
            steps.add(
                    "resource-stickiness becomes %s, so that VMs stay where they are when a host returns."
                            .formatted(DefaultStickiness.USUAL));
        // Asking each host also shows that it has the package, before anything is changed.
        for (NodeName host : stock)
            steps.add(
                    "%s switches to Systole's scheduler. %s"
                            .formatted(host, hosts.useSystole(host, "--plan")));
        if (lacksPolicy)
            steps.add(
                    "The policy becomes continuity. The hosts then send test frames on the guests' networks; if a switch limits the addresses of a port, first set the cluster option network-test=false.");
        if (!unmanaged.isEmpty())
            steps.add(
                    "Systole takes over the definitions of %s. No VM restarts."
                            .formatted(NameList.and(unmanaged)));
        say(steps.isEmpty() ? "The cluster is set up already." : String.join("\n", steps));
        if (steps.isEmpty()) return 0;
        if (plan.isGiven()) return ExitCodes.of(ChangePlan.Verdict.LIVE);

        setStickiness(hosts);
        for (NodeName host : stock)
            say(
                    hosts.useSystole(host, yes.isGiven() ? "--yes" : "")
                            .lines()
                            .toList()
                            .getLast()
                            .replaceFirst(" Next: .*", ""));
        int exitCode =
                lacksPolicy ? execute(new SchedulerCommand(), List.of("policy", "continuity")) : 0;
        if (exitCode != 0 || unmanaged.isEmpty()) return exitCode;
        return execute(
                new EditCommand(access(), TextEditor.ofEnvironment()),
                Stream.concat(Stream.of("--sync"), unmanaged.stream()).toList());
    }

    /// Returns the hosts that have yet to switch. The DC comes last, so that it changes only once.
    private static List<NodeName> stockHosts(Snapshot cluster) {
        Optional<NodeName> dc = CibValues.dc(cluster.document());
        return cluster.hostReports(HostSignals.SCHEDULER).stream()
                .filter(it -> it.latest().isEmpty())
                .map(HostReport::host)
                .sorted(Comparator.comparing(it -> dc.equals(Optional.of(it))))
                .toList();
    }

    private static void setStickiness(TargetHosts hosts) {
        Cluster cluster = hosts.cluster.cluster();
        cluster.update(document ->
                        DefaultStickiness.isSet(document)
                                ? ClusterReply.accepted()
                                : hosts.cluster.change(document, DefaultStickiness.added(document)))
                .refusal()
                .ifPresent(it -> {
                    throw new Failure(
                            ExitCodes.FAILED,
                            "The stickiness can't be set: %s. Nothing has been changed."
                                    .formatted(it));
                });
    }

    private void say(String text) {
        print(new WrappedText(DisplayOptions.defaults()).lines(text).toString());
    }

    private int execute(Command step, List<String> arguments) {
        var all = new ArrayList<>(arguments);
        if (yes.isGiven()) all.add("--yes");
        return CommandLines.configure(new CommandLine(step.command()))
                .setOut(out())
                .setErr(err())
                .execute(all.toArray(String[]::new));
    }
}
