package io.systole.cli.maintenance;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options;
import io.systole.cli.command.Options.Value;
import io.systole.cli.command.Options.Values;
import io.systole.cli.request.ChangeOptions;
import io.systole.cli.request.ReadyCommand;
import io.systole.cli.request.RequestExecution;
import io.systole.control.cluster.report.HostPrechecks;
import io.systole.control.cluster.report.Reported;
import io.systole.control.cluster.workflow.MaintenanceRun;
import io.systole.control.request.execution.MaintenanceRequests;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.control.request.plan.RunPlan;
import io.systole.control.text.preview.RefusalText;
import io.systole.control.text.preview.RunPlanText;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;

/// `systole maintenance run`: drains several hosts in turn, runs the work on each, and migrates its VMs back.
final class MaintenanceRunCommand extends ClusterCommand {
    static final List<String> EXIT_CODES =
            ExitCodes.with(
                    ExitCodes.DRAIN,
                    " 0:the run is complete or paused; with --plan: there is nothing to change",
                    " 1:the work on a host has failed, or the run could not be begun or resumed",
                    "14:a VM became unhealthy, which pauses the run");

    private final Values<String> hosts =
            options.positionalList(
                    "HOST",
                    "The hosts, in this order. With --reboot, the host on which the command runs comes last.");
    private final Value<String> work = work(options);
    private final Options.Flag reboot = reboot(options);
    private final Value<String> ready = ReadyCommand.option(options);
    private final ChangeOptions change = new ChangeOptions(options).withForce(options);

    MaintenanceRunCommand(ClusterAccess access) {
        super(access);
        describe(
                "run",
                "Empty hosts one after the other, run the work on each, and migrate its VMs back.",
                EXIT_CODES,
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
        Optional<ReadyCommand> readyCommand = ready.given().map(ReadyCommand::new);
        var cluster = connect();
        var execution = new RequestExecution(cluster, change, this);
        List<NodeName> names = inOrder(cluster, execution);
        cluster.cluster().repeatPrechecks();
        if (reboot.isGiven()) requireBootIds(cluster, names);
        var requests = new MaintenanceRequests(cluster, change.reason.given());
        RunPlan plan = RunPlan.of(cluster.snapshot(), names, change.isForced());
        new RunPlanText(plan).lines(change.display.display()).forEach(execution::print);
        plan.obstacle()
                .map(RefusalText::of)
                .ifPresent(obstacle -> {
                    throw new Failure(ExitCodes.BLOCKED, obstacle + "\nNothing has been changed.");
                });
        if (change.plan.isGiven()) {
            print(change.format.render(new RunPlanText(plan)::reports));
            return ExitCodes.of(plan.verdict());
        }
        // `HostWork.of` refuses manual work without a terminal. With --no-wait the command ends
        // before any work, so it needs no terminal.
        var hostWork =
                change.noWait.isGiven()
                        ? new HostWork(work.given(), reboot.isGiven(), readyCommand)
                        : HostWork.of(work.given(), reboot.isGiven(), readyCommand);
        // `MaintenanceDriver` leads the run to its end, and holds a lease that shows the cluster
        // that this command is alive. Refuse a second run before it takes the first run's lease.
        requests.objection().ifPresent(MaintenanceRunCommand::fail);
        if (readyCommand.isPresent()) readyCommand.get().verify(names.getFirst());
        var driver = new MaintenanceDriver(cluster, execution, change, hostWork);
        driver.getConsent(plan, MaintenanceRun.begin(cluster.document(), names));
        if (change.noWait.isGiven()) {
            // This command ends now, so the cluster must not expect a lease from it.
            requests.run(plan, hostWork.runOptions(/* hasCommand= */ false))
                    .ifPresent(MaintenanceRunCommand::fail);
            execution.print(
                    "The cluster has the request. To have the work done on each host: "
                            + hostWork.resumption());
            return CommandLine.ExitCode.OK;
        }
        int exitCode = driver.drive(plan, requests::run);
        print(change.format.render(cluster::status));
        return exitCode;
    }

    /// Returns the hosts in order. With `--reboot` this host comes last, because the command ends when it goes down.
    private List<NodeName> inOrder(OperatedCluster cluster, RequestExecution execution) {
        var names = new ArrayList<>(hosts(cluster, hosts));
        Reported<Optional<NodeName>> here = cluster.cluster().thisHost();
        if (reboot.isGiven() && here instanceof Reported.Unknown(var cause))
            throw new Failure(Failure.UNAVAILABLE, HostReboot.unknownHost(cause));
        NodeName own = here.orElse(Optional.empty()).filter(names::contains).orElse(null);
        if (own == null) return names;
        if (!reboot.isGiven())
            execution.print(
                    "This command runs on %s, and ends if the work shuts that host down. For reboots, add --reboot."
                            .formatted(own));
        else if (!names.getLast().equals(own)) {
            names.remove(own);
            names.add(own);
            execution.print("%s comes last, because this command runs there.".formatted(own));
        }
        return names;
    }

    /// Refuses if a host has not reported the id of its current boot, because a reboot is recognized only by a new id.
    private static void requireBootIds(OperatedCluster cluster, List<NodeName> names) {
        HostPrechecks prechecks = cluster.cluster().prechecks();
        for (NodeName host : names)
            if (prechecks.boot(host).isEmpty())
                throw new Failure(
                        ExitCodes.BLOCKED,
                        HostReboot.unknownBoot(host) + "\nNothing has been changed.");
    }

    static void fail(String refusal) {
        throw new Failure(ExitCodes.FAILED, refusal);
    }
}
