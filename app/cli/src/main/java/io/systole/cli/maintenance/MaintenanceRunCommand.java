package io.systole.cli.maintenance;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options;
import io.systole.cli.command.Options.Value;
import io.systole.cli.command.Options.Values;
import io.systole.cli.request.ChangeOptions;
import io.systole.cli.request.RequestExecution;
import io.systole.control.HostChecks;
import io.systole.control.request.ChangePlan;
import io.systole.control.request.MaintenanceRequests;
import io.systole.control.request.OperatedCluster;
import io.systole.control.request.PlanReport;
import io.systole.control.request.Request;
import io.systole.control.request.Supposition;
import io.systole.model.NodeName;
import io.systole.scheduler.outage.ResourceImpact.Outage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;

/// `systole maintenance run`: empties and refills several hosts, one after the other.
final class MaintenanceRunCommand extends ClusterCommand {
    private final Values<String> hosts;
    private final Value<String> work;
    private final Options.Flag reboot;
    private final ChangeOptions change;

    MaintenanceRunCommand(ClusterAccess access) {
        super(access);
        var options = new Options();
        hosts =
                options.unnamedList(
                        "HOST",
                        "The hosts, in this order. With --reboot, the host on which the command runs comes last.");
        work = work(options);
        reboot = reboot(options);
        change = new ChangeOptions(options).withForce(options);
        describe(
                options,
                "run",
                "Empty hosts one after the other, run the work on each, and migrate its VMs back.",
                ExitCodes.DRAIN,
                "  systole maintenance run xen2 xen1          asks when the work on each is done",
                "  systole maintenance run xen2 xen1 --work 'ssh {} apt-get -y full-upgrade'",
                "  systole maintenance run xen2 xen1 --reboot  a rolling reboot");
    }

    static Value<String> work(Options options) {
        return options.named("--work")
                .text(
                        "COMMAND",
                        "The command to run when a host is empty; {} stands for its name. It must not return before the work is done."
                                + " If it fails, the run stops.");
    }

    static Options.Flag reboot(Options options) {
        return options.named("--reboot")
                .flag(
                        "Reboot each host after the work, by `ssh HOST systemctl reboot`, unless the work has done that. Refill it only after a new boot.");
    }

    @Override
    public Integer call() throws InterruptedException {
        var cluster = connect();
        var teller = new RequestExecution(cluster, change, this);
        List<NodeName> names = inOrder(cluster, teller);
        cluster.cluster().repeatChecks();
        if (reboot.isGiven()) requireBootIds(cluster, names);
        List<ChangePlan> plans = names.stream().map(host -> plan(cluster, host)).toList();
        for (int i = 0; i < names.size(); i++)
            teller.tell(
                    "%s: %s"
                            .formatted(
                                    names.get(i),
                                    plans.get(i).text(change.display.display()).stripTrailing()));
        plans.stream()
                .flatMap(plan -> plan.problems().stream())
                .forEach(it -> teller.tell(it.sentence()));
        var pins = plans.stream().flatMap(plan -> plan.overriddenPins().stream()).toList();
        pins.forEach(pin -> teller.tell(pin.tell()));
        for (int i = 0; i < names.size(); i++)
            MaintenanceRequests.obstacle(plans.get(i), names.get(i), change.isForced())
                    .ifPresent(obstacle -> {
                        throw new Failure(
                                ExitCodes.BLOCKED, obstacle + "\nNothing has been changed.");
                    });
        if (change.plan.isGiven()) {
            out().print(
                            change.layout.tell(() ->
                                    names.stream()
                                            .map(host ->
                                                    PlanReport.of(
                                                            cluster.snapshot(),
                                                            Supposition.of(Request.drain(host))))
                                            .toList()));
            out().flush();
            return plans.stream().mapToInt(plan -> ExitCodes.of(plan.verdict())).max().orElse(0);
        }
        Optional<HostWork> hostWork =
                change.noWait.isGiven()
                        ? Optional.empty()
                        : Optional.of(HostWork.of(work.given(), reboot.isGiven()));
        teller.agreeToOverride(pins);
        teller.agree(
                plans.stream()
                        .flatMap(plan -> plan.outages().stream())
                        .map(Outage::resource)
                        .distinct()
                        .toList());
        new MaintenanceRequests(cluster, change.reason.given())
                .run(names)
                .ifPresent(MaintenanceRunCommand::fail);
        if (hostWork.isEmpty()) {
            teller.tell(
                    "The cluster has the request. To have the work done on each host: "
                            + new HostWork(work.given(), reboot.isGiven()).resumption());
            return CommandLine.ExitCode.OK;
        }
        int exitCode =
                new MaintenanceDriver(cluster, teller, hostWork.get())
                        .drive(change.latest(cluster.now()));
        out().print(change.layout.tell(cluster::status));
        out().flush();
        return exitCode;
    }

    /// The command ends when its own host goes down.
    private List<NodeName> inOrder(OperatedCluster cluster, RequestExecution teller) {
        var names = new ArrayList<>(hosts(cluster, hosts));
        NodeName own = cluster.cluster().thisHost().filter(names::contains).orElse(null);
        if (own == null) return names;
        if (!reboot.isGiven())
            teller.tell(
                    "This command runs on %s, and ends if the work shuts that host down. For reboots, add --reboot."
                            .formatted(own));
        else if (!names.getLast().equals(own)) {
            names.remove(own);
            names.add(own);
            teller.tell("%s comes last, because this command runs there.".formatted(own));
        }
        return names;
    }

    private static void requireBootIds(OperatedCluster cluster, List<NodeName> names) {
        HostChecks checks = cluster.cluster().checks();
        for (NodeName host : names)
            if (checks.boot(host).isEmpty())
                throw new Failure(
                        ExitCodes.BLOCKED,
                        HostReboot.unknownBoot(host) + "\nNothing has been changed.");
    }

    private static ChangePlan plan(OperatedCluster cluster, NodeName host) {
        return ChangePlan.of(cluster.snapshot(), Request.drain(host));
    }

    static void fail(String refusal) {
        throw new Failure(ExitCodes.FAILED, refusal);
    }
}
