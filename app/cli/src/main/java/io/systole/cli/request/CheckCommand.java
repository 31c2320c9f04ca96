package io.systole.cli.request;

import io.systole.cib.status.FailedCheck;
import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options.Flag;
import io.systole.cli.command.Options.Value;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.report.Reported;
import io.systole.control.cluster.workflow.CheckOptions;
import io.systole.control.cluster.workflow.CheckSettings;
import io.systole.control.cluster.workflow.FailedCheckNotes;
import io.systole.control.cluster.workflow.ServiceCheck;
import io.systole.control.guest.definition.DomainHosts;
import io.systole.control.request.change.CheckService;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.model.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// `systole check`: sets, runs or removes the service check of a VM.
public final class CheckCommand extends ClusterCommand {
    private final Value<String> vm = options.positional("1", String.class, "VM", "The VM.");
    private final Value<String> spec =
            options.positional(
                    "0..1",
                    String.class,
                    "SPEC",
                    ServiceCheck.FORMS + ". Without it, the VM's check runs now.");
    private final Value<String> timeout =
            options.named("--timeout")
                    .text("TIME", "How long dependants wait for the service (default: 2m).");
    private final Value<String> every =
            options.named("--every")
                    .text(
                            "TIME",
                            "How often it runs (default: 10s), or 0: only after a start or a migration.");
    private final Flag restart =
            options.named("--restart").flag("Restart the VM if its check keeps failing.");
    private final Value<String> restartAfter =
            options.named("--restart-after")
                    .text("TIME", "The same after this time (default: 60s).");
    private final Flag noRestart = options.named("--no-restart").flag("No longer restart it.");
    private final Value<String> pause =
            options.named("--pause")
                    .text("TIME", "Suspend the check for work in the guest; 0 ends that.");
    private final Flag remove = options.named("--remove").flag("Remove the check.");
    private final ChangeOptions change = new ChangeOptions(options, /* hasTimeout= */ false);

    public CheckCommand(ClusterAccess access) {
        super(access);
        describe(
                "check",
                "Say when the service in a VM is up, or check it now.",
                ExitCodes.change(
                        "12:the check would not work for this VM",
                        "69:no cluster answers on this host, or the check could not be tried"),
                "  systole check db mysql://db.example --restart",
                "  systole check db --pause 2h",
                "  systole check web https://web.example/health --timeout 5m",
                "  systole check db agent:/usr/local/bin/db-is-up",
                "  systole check db");
    }

    @Override
    public Integer call() throws InterruptedException {
        CheckOptions given = given();
        if (remove.isGiven() && !given.equals(CheckOptions.NONE))
            throw new Failure(Failure.USAGE, "--remove takes neither a SPEC nor a setting.");
        OperatedCluster cluster = connect();
        String name =
                vm(
                        cluster,
                        vm.given().orElseThrow(),
                        cluster.snapshot().observe().configured().vms());
        var execution = new RequestExecution(cluster, change, this);
        if (remove.isGiven()) return execution.run(new CheckService(name, Optional.empty()));
        CheckSettings check =
                given.appliedTo(CheckSettings.of(cluster.document(), name), cluster.now())
                        .orElseThrow(() ->
                                new Failure(
                                        Failure.USAGE,
                                        "%s has no check. To set one: systole check %1$s tcp://HOST:PORT"
                                                .formatted(name)));
        // Without anything to set, the command only runs the existing check.
        if (given.equals(CheckOptions.NONE) && !change.plan.isGiven())
            return runNow(cluster, name, check);
        requireScriptOnRemoteNode(cluster, name);
        int exitCode = execution.run(new CheckService(name, Optional.of(check)));
        if (exitCode != 0
                || change.plan.isGiven()
                || change.noWait.isGiven()
                || check.isPaused(cluster.now())) return exitCode;
        // Run it now, so that a mistake in the check shows before the next migration.
        Result result = runCheck(cluster, name, check);
        execution.print(result.sentence());
        return result.failure().isPresent() ? ExitCodes.UNHEALTHY : 0;
    }

    /// Refuses if the VM runs on a remote node that lacks the check's script: the monitor would fail, and the VM would be
    /// restarted. A remote node has no `systoled` that could report the missing script.
    private static void requireScriptOnRemoteNode(OperatedCluster cluster, String name) {
        var read = List.of(new DomainHosts.Call(DomainHosts.Verb.READ, CheckSettings.SCRIPT));
        for (NodeName host : ActiveOnHost.hosts(cluster.document(), name))
            if (CibValues.isRemote(cluster.document(), host)
                    && cluster.cluster()
                            .domainHosts()
                            .filter(DomainHosts::isAllowed)
                            .filter(it ->
                                    it.execute(host, read).getFirst().outcome()
                                            == DomainHosts.Outcome.ABSENT)
                            .isPresent())
                throw new Failure(
                        ExitCodes.BLOCKED,
                        "%s runs on the remote node %s, which lacks %s. Its monitor would fail. Install Systole's package there."
                                .formatted(name, host, CheckSettings.SCRIPT));
    }

    /// @param failure present if the check was tried, and has not passed
    public record Result(
            String vm, boolean passed, Optional<FailedCheck> failure, String sentence) {}

    private int runNow(OperatedCluster cluster, String name, CheckSettings check) {
        Result result = runCheck(cluster, name, check);
        print(change.format.render(() -> result, () -> result.sentence() + "\n"));
        if (result.passed()) return 0;
        return result.failure().isPresent() ? ExitCodes.UNHEALTHY : Failure.UNAVAILABLE;
    }

    private static Result runCheck(OperatedCluster cluster, String name, CheckSettings check) {
        List<NodeName> hosts = ActiveOnHost.hosts(cluster.document(), name);
        Reported<Optional<FailedCheck>> answer =
                hosts.size() == 1
                        ? cluster.cluster().runServiceCheck(name, hosts.getFirst(), cluster.now())
                        : new Reported.Unknown<>(
                                hosts.isEmpty() ? "the VM does not run" : "the VM is migrating");
        Optional<FailedCheck> failure = answer.orElse(Optional.empty());
        String sentence =
                answer.whyUnknown()
                        .map(why -> "The check of %s was not run: %s.".formatted(name, why))
                        .or(() ->
                                failure.map(it ->
                                        it.describe()
                                                + ". "
                                                + FailedCheckNotes.advice(cluster.snapshot(), it)))
                        .orElseGet(() ->
                                "The check %s passes on %s."
                                        .formatted(
                                                ServiceCheck.name(check.spec()), hosts.getFirst()));
        return new Result(
                name, answer.whyUnknown().isEmpty() && failure.isEmpty(), failure, sentence);
    }

    private CheckOptions given() {
        if (restart.isGiven() && noRestart.isGiven())
            throw new Failure(Failure.USAGE, "Give either --restart or --no-restart.");
        var given =
                new CheckOptions(
                        spec.given(),
                        time("--timeout", timeout),
                        time("--every", every),
                        Optional.of(restart.isGiven()).filter(it -> it || noRestart.isGiven()),
                        time("--restart-after", restartAfter),
                        time("--pause", pause));
        Optional<String> mistake = given.error();
        if (mistake.isPresent()) throw new Failure(Failure.USAGE, mistake.get());
        return given;
    }

    private static Optional<Duration> time(String option, Value<String> value) {
        return value.given().map(it -> ChangeOptions.duration(option, it));
    }
}
