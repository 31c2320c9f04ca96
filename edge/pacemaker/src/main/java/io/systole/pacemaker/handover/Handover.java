package io.systole.pacemaker.handover;

import static io.systole.pacemaker.handover.RunningScheduler.Stock;
import static io.systole.pacemaker.handover.RunningScheduler.Systole;
import static io.systole.pacemaker.handover.RunningScheduler.Unknown;

import io.systole.control.assessment.risk.UnfinishedExchange;
import io.systole.control.cluster.report.HostSignals;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.pacemaker.handover.HandoverResult.Done;
import io.systole.pacemaker.handover.HandoverResult.Planned;
import io.systole.pacemaker.handover.HandoverResult.Refused;
import io.systole.pacemaker.tools.ClusterNode;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.SchedulerSwitch;
import io.systole.pacemaker.tools.SchedulerSwitch.Postponement;
import io.systole.pacemaker.tools.SchedulerSwitch.Program;
import io.systole.pacemaker.tools.ToolException;
import io.systole.pacemaker.tools.ToolException.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// Switches this host between Pacemaker's own scheduler and Systole, and changes the cluster's policy, for `systole scheduler`.
/// Before each change it compares the present plan with the plan that would follow.
///
/// When the scheduler daemon of the DC is exchanged, the DC's controller restarts and another host becomes DC. For these seconds
/// the cluster is in maintenance mode. The DC is switched to Systole last, so that the DC changes only once.
public final class Handover {
    /// The node attribute that the script `switch-scheduler` uses as a lock, so that one host is exchanged at a time.
    private static final String TURN = "systole-exchange-turn";

    private static final String POLICY = "scheduling-policy";

    private static final PlanSource STOCK = new PlanSource.Stock();

    private static final String NOT_RUNNING =
            "Pacemaker does not run on this host, so no plans can be compared.";

    /// How many seconds to wait until the new daemon announces itself in a node attribute, which it repeats every minute.
    private static final int ANNOUNCEMENT_SECONDS = 70;

    private final PacemakerTools cluster;

    /// Switches the scheduler program on this host.
    private final SchedulerSwitch local;

    private final HandoverForecaster forecaster;
    private final HandoverWait waiting;
    private final Consumer<String> progress;
    private boolean mayHaveChanged;

    /// @param pollInterval counts as one second of waiting; zero in tests
    /// @param progress     receives progress messages
    public Handover(
            PacemakerTools cluster,
            SchedulerSwitch local,
            HandoverForecaster forecaster,
            Duration pollInterval,
            Consumer<String> progress) {
        this.cluster = cluster;
        this.local = local;
        this.forecaster = forecaster;
        this.waiting = new HandoverWait(pollInterval);
        this.progress = progress;
    }

    /// Returns whether a step that changes this host or the cluster has begun, for the message about a failure.
    public boolean mayHaveChanged() {
        return mayHaveChanged;
    }

    public SchedulerStatus status() throws ToolException {
        List<ClusterNode> nodes = cluster.nodes();
        Map<NodeName, String> versions = cluster.reports(HostSignals.SCHEDULER);
        return new SchedulerStatus(
                nodes.stream()
                        .map(node ->
                                new HostScheduler(
                                        node.name(),
                                        scheduler(
                                                node,
                                                Optional.ofNullable(
                                                        versions.get(new NodeName(node.name())))),
                                        node.isDc()))
                        .toList(),
                cluster.clusterOption(POLICY).flatMap(Policy::named).orElse(Policy.PACEMAKER),
                cluster.clusterOption(UnfinishedExchange.OPTION).flatMap(UnfinishedExchange::of));
    }

    private static RunningScheduler scheduler(ClusterNode node, Optional<String> version) {
        if (!node.isOnline()) return new Unknown();
        return version.<RunningScheduler>map(Systole::new).orElseGet(Stock::new);
    }

    /// Makes Systole the scheduler of this host. With [Approval#GIVEN] it does so even if this is the DC, which should come last.
    public HandoverResult useSystole(Approval approval) throws ToolException {
        Program program = local.program();
        if (program == Program.NONE)
            throw new ToolException(
                    Reason.NOT_INSTALLED,
                    "Pacemaker is not installed on this host. If it is, in an unusual place, name its scheduler daemon in"
                            + " /etc/default/systole: PACEMAKER_SCHEDULERD=PATH");
        Optional<SchedulerStatus> before = finishInterruptedExchangeIfRunning(approval);
        if (before.isEmpty()) {
            if (approval == Approval.PLAN_ONLY)
                return new Planned(NOT_RUNNING, /* needsConsent= */ false);
            local.tryOut();
            mayHaveChanged = true;
            local.useSystole();
            return new Done(NOT_RUNNING + " Systole will decide here from its next start on.");
        }
        String here = cluster.thisNode();
        Optional<HostScheduler> host = before.get().host(here);
        if (approval != Approval.PLAN_ONLY
                && program == Program.SYSTOLE
                && host.filter(HostScheduler::isSystole).isPresent())
            return new Done("Systole decides on %s already.".formatted(here));
        var objection =
                reviewForecast(
                        forecaster.forecast(STOCK, new PlanSource.Systole(before.get().policy())),
                        approval);
        if (objection.isPresent()) return objection.get();
        boolean isDc = host.filter(HostScheduler::isDc).isPresent();
        List<String> others =
                before.get().stockHosts().stream().filter(name -> !name.equals(here)).toList();
        if (isDc && !others.isEmpty() && approval != Approval.GIVEN)
            return new Refused(
                    "%s is the DC and comes last; Pacemaker's own scheduler still runs on %s."
                            .formatted(here, String.join(", ", others)),
                    "Run `systole scheduler use systole` there first. With --yes it is done here now, and once more a host becomes DC.");
        progress.accept("Trying Systole on this host, beside the cluster.");
        local.tryOut();
        beginExchange(here);
        var postponement = local.useSystole();
        if (postponement.isPresent()) return postponed(postponement.get());
        if (!waiting.isTrueWithin(
                ANNOUNCEMENT_SECONDS,
                () -> cluster.reports(HostSignals.SCHEDULER).containsKey(new NodeName(here)))) {
            local.useStock();
            throw new ToolException(
                    Reason.FAILED,
                    "Systole did not start within %d s, so Pacemaker's own scheduler is back on %s. The reason is in Pacemaker's log (usually /var/log/pacemaker/pacemaker.log)."
                            .formatted(ANNOUNCEMENT_SECONDS, here));
        }
        return done(
                "Systole decides on " + here,
                now ->
                        ", by the policy %s.%s"
                                .formatted(
                                        now.policy(),
                                        now.stockHosts().isEmpty()
                                                        && now.policy() == Policy.PACEMAKER
                                                ? " Next: `systole scheduler policy continuity`."
                                                : nextStepHint("systole", now.stockHosts(), here)));
    }

    /// Makes Pacemaker's own scheduler the scheduler of this host.
    ///
    /// Pacemaker's scheduler does not know `continuity`, so under that policy `--yes` is required. It then lets the
    /// command reset the policy. Unlike elsewhere, it is no consent to an outage, because everyone has to give it.
    public HandoverResult useStock(Approval approval) throws ToolException {
        Program program = local.program();
        Optional<SchedulerStatus> before = finishInterruptedExchangeIfRunning(approval);
        String here = before.isPresent() ? cluster.thisNode() : "";
        boolean runsSystole =
                before.flatMap(status -> status.host(here))
                        .filter(HostScheduler::isSystole)
                        .isPresent();
        if (program != Program.SYSTOLE && !runsSystole)
            return new Done("Pacemaker's own scheduler is the one of this host already.");
        if (before.isEmpty()) {
            if (approval == Approval.PLAN_ONLY)
                return new Planned(NOT_RUNNING, /* needsConsent= */ false);
            mayHaveChanged = true;
            local.useStock();
            return new Done(
                    NOT_RUNNING + " Its own scheduler will decide here from its next start on.");
        }
        boolean isContinuity = before.get().policy() == Policy.CONTINUITY;
        if (isContinuity && approval == Approval.IF_HARMLESS)
            return new Refused(
                    "The cluster's policy is continuity, which only Systole knows.",
                    """
                    The way out is:
                      1. systole scheduler policy pacemaker    once, on any host
                      2. systole scheduler use stock           on each host, the DC last
                    `systole scheduler use stock --yes` does both for this host.\
                    """);
        // `ContinuityExit` already changes the cluster: it deletes the histories for which
        // Pacemaker's rules would interrupt a resource, and has these resources probed again.
        boolean leavesContinuity = isContinuity && approval == Approval.GIVEN;
        mayHaveChanged |= leavesContinuity;
        var objection =
                leavesContinuity
                        ? new ContinuityExit(cluster, forecaster, waiting, progress).prepare()
                        : reviewForecast(
                                forecaster.forecast(
                                        new PlanSource.Systole(before.get().policy()), STOCK),
                                approval);
        if (objection.isPresent()) return objection.get();
        if (isContinuity) {
            progress.accept("Setting the policy of the cluster back to pacemaker.");
            cluster.setClusterOption(POLICY, Policy.PACEMAKER.toString());
        }
        beginExchange(here);
        var postponement = local.useStock();
        if (postponement.isPresent()) return postponed(postponement.get());
        return done(
                "Pacemaker's own scheduler decides on " + here,
                now -> "." + nextStepHint("stock", now.systoleHosts(), here));
    }

    /// Replaces the Systole that runs on this host with the installed version.
    public HandoverResult restart(Approval approval) throws ToolException {
        SchedulerStatus before = finishInterruptedExchange(approval);
        String here = cluster.thisNode();
        if (local.program() != Program.SYSTOLE)
            return new Refused(
                    "Systole is not the chosen scheduler of %s.".formatted(here),
                    "`systole scheduler use systole` chooses it.");
        var running = new PlanSource.Running();
        HandoverForecast forecast =
                forecaster.forecast(running, new PlanSource.Systole(before.policy()));
        // Restarting the DC's scheduler makes another host DC, whose scheduler may be Pacemaker's.
        // So if Systole's plan is harmless, Pacemaker's plan must be harmless, too.
        boolean mayStockTakeOver =
                before.host(here).filter(HostScheduler::isDc).isPresent()
                        && !before.stockHosts().isEmpty();
        if (mayStockTakeOver && !forecast.needsConsent())
            forecast = forecaster.forecast(running, STOCK);
        var objection = reviewForecast(forecast, approval);
        if (objection.isPresent()) return objection.get();
        beginExchange(here);
        return local.restart()
                .map(Handover::postponed)
                .orElse(new Done("Systole was restarted on %s.".formatted(here)));
    }

    /// Completes an interrupted exchange.
    public HandoverResult finish() throws ToolException {
        if (status().exchange().isEmpty()) return new Done("No exchange is unfinished.");
        mayHaveChanged = true;
        local.finish();
        return new Done(
                "The exchange is finished. `systole scheduler status` shows which scheduler each host has now.");
    }

    /// Describes what [#finish] would do.
    public HandoverResult planFinish() throws ToolException {
        return new Done(
                status().exchange().isEmpty()
                        ? "No exchange is unfinished."
                        : "The host would get its transient attributes back, and the maintenance mode of the exchange would end.");
    }

    /// Sets the policy of the whole cluster. With [Approval#GIVEN] it does so even if a host is offline.
    public HandoverResult usePolicy(Policy policy, Approval approval) throws ToolException {
        SchedulerStatus before = finishInterruptedExchange(approval);
        boolean isSet = before.policy() == policy;
        // Check even if the policy is set already: a host with the stock scheduler may have joined
        // since.
        if (policy == Policy.CONTINUITY && approval != Approval.PLAN_ONLY) {
            var refusal =
                    hostWithoutSystole(
                            before, /* acceptsOfflineHosts= */ approval == Approval.GIVEN || isSet);
            if (refusal.isPresent()) return refusal.get();
        }
        if (isSet) return new Done("The policy is %s already.".formatted(policy));
        var objection =
                reviewForecast(
                        forecaster.forecast(
                                new PlanSource.Systole(before.policy()),
                                new PlanSource.Systole(policy)),
                        approval);
        if (objection.isPresent()) return objection.get();
        mayHaveChanged = true;
        cluster.setClusterOption(POLICY, policy.toString());
        return new Done("The policy is %s from now on.".formatted(policy));
    }

    /// Returns a refusal if a host runs Pacemaker's own scheduler, or may do so because it is offline.
    private static Optional<Refused> hostWithoutSystole(
            SchedulerStatus status, boolean acceptsOfflineHosts) {
        if (!status.stockHosts().isEmpty())
            return Optional.of(
                    new Refused(
                            "Pacemaker's own scheduler still runs on %s. If one of these becomes DC, it interrupts what continuity protects."
                                    .formatted(String.join(", ", status.stockHosts())),
                            "Run `systole scheduler use systole` there first."));
        if (!status.offlineHosts().isEmpty() && !acceptsOfflineHosts)
            return Optional.of(
                    new Refused(
                            "Offline, so that its scheduler is not known: %s."
                                    .formatted(String.join(", ", status.offlineHosts())),
                            "Start Pacemaker there, or add --yes if you know that Systole is in use there."));
        return Optional.empty();
    }

    /// Returns the result if the command must end here: for `--plan`, or for lack of consent. Otherwise reports the
    /// forecast as progress.
    private Optional<HandoverResult> reviewForecast(HandoverForecast forecast, Approval approval) {
        if (approval == Approval.PLAN_ONLY)
            return Optional.of(new Planned(forecast.text(), forecast.needsConsent()));
        if (approval == Approval.IF_HARMLESS && forecast.needsConsent())
            return Optional.of(
                    new Refused(
                            forecast.text(), "End the cause first, or accept this with --yes."));
        progress.accept(forecast.text());
        return Optional.empty();
    }

    /// Returns the result for a switch that is in place, but whose old daemon can't be ended now without harm.
    private static Done postponed(Postponement postponement) {
        return new Done(
                "The change takes effect at Pacemaker's next start on this host. "
                        + postponement.text());
    }

    /// Reports that the exchange begins, and any other host's exchange that comes first. From here on [#mayHaveChanged] is
    /// true.
    private void beginExchange(String here) throws ToolException {
        for (String host : cluster.attribute(TURN).keySet())
            if (!host.equals(here))
                progress.accept("Waiting for the exchange of the scheduler on %s.".formatted(host));
        mayHaveChanged = true;
        progress.accept("Exchanging the scheduler daemon of %s.".formatted(here));
    }

    /// Completes the message from a fresh status, because other hosts may have been exchanged meanwhile.
    private Done done(String fact, Function<SchedulerStatus, String> rest) {
        try {
            return new Done(fact + rest.apply(status()));
        } catch (ToolException unknown) {
            return new Done(
                    fact
                            + ". The policy and the other hosts can't be read now; see `systole scheduler status`.");
        }
    }

    private static String nextStepHint(String scheduler, List<String> hosts, String here) {
        List<String> others = hosts.stream().filter(host -> !host.equals(here)).toList();
        return others.isEmpty()
                ? ""
                : " Next: `systole scheduler use %s` on %s."
                        .formatted(scheduler, String.join(", ", others));
    }

    /// Completes an interrupted exchange, if any, and returns the status. With `--plan` the exchange is only reported.
    private SchedulerStatus finishInterruptedExchange(Approval approval) throws ToolException {
        SchedulerStatus status = status();
        if (status.exchange().isEmpty()) return status;
        progress.accept(status.exchange().get().sentence() + " That comes first.");
        if (approval == Approval.PLAN_ONLY) return status;
        mayHaveChanged = true;
        local.finish();
        return status();
    }

    /// Like [#finishInterruptedExchange], but returns empty if Pacemaker does not run on this host.
    private Optional<SchedulerStatus> finishInterruptedExchangeIfRunning(Approval approval)
            throws ToolException {
        try {
            return Optional.of(finishInterruptedExchange(approval));
        } catch (ToolException failure) {
            if (failure.reason() != Reason.NO_CLUSTER) throw failure;
            if (local.isPacemakerStopped()) return Optional.empty();
            throw new ToolException(
                    Reason.NO_CLUSTER,
                    "Pacemaker runs on this host, but does not answer, so no plans can be compared. Try again when crm_mon answers.");
        }
    }
}
