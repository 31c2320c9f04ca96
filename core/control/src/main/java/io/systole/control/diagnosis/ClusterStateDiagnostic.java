package io.systole.control.diagnosis;

import io.systole.cib.status.ClusterShutdown;
import io.systole.control.edit.CibValues;
import io.systole.control.quorum.QuorumLoss;
import io.systole.control.status.HostFencing;
import io.systole.control.status.NextStep;
import io.systole.control.view.FenceDevices;
import io.systole.control.view.Snapshot;
import io.systole.model.NameList;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.Scheduler;
import io.systole.scheduler.explain.Cause;
import io.systole.scheduler.explain.Outcome;
import io.systole.scheduler.explain.Reason;
import io.systole.scheduler.explain.Why;
import io.systole.scheduler.observe.Observation;
import io.systole.scheduler.observe.PrimitiveState;
import io.systole.simulator.remedy.Advisor;
import io.systole.simulator.remedy.Fix;
import io.systole.simulator.remedy.Goal;
import io.systole.simulator.remedy.Remedy;
import io.systole.simulator.remedy.RemedyFactory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the most urgent dangers: a resource that is active twice, maintenance mode, no quorum, or no working fencing. Both
/// `systole audit` and `systole doctor` begin with them.
public final class ClusterStateDiagnostic {
    /// The sentence with which findings explain why a fault in fencing matters.
    static final String DOWN =
            "If a host is lost and can't be fenced, its VMs are not started elsewhere.";

    private final Snapshot cluster;
    private final List<HostFencing> fencing;
    private final Schedule plan;
    private final Advisor advisor;

    ClusterStateDiagnostic(Snapshot cluster, List<HostFencing> fencing, Advisor advisor) {
        this.cluster = cluster;
        this.fencing = fencing;
        this.plan = advisor.schedule();
        this.advisor = advisor;
    }

    /// Returns the dangers that a saved CIB shows, the worst first.
    public static List<Finding> of(Snapshot cluster) {
        var fencing =
                HostFencing.of(
                        cluster, cluster.observe().primitives(), cluster.reports().fenceHistory());
        // A saved CIB may have masked secrets, so it is not scheduled as a live one.
        Schedule plan = Scheduler.schedule(cluster.cib(), cluster.now(), cluster.policy());
        var diagnostic = new ClusterStateDiagnostic(cluster, fencing, Advisor.of(plan));
        return Stream.concat(diagnostic.all().stream(), diagnostic.unexpectedlyDown().stream())
                .toList();
    }

    /// Returns the [#present] dangers, the risk that two hosts fence each other, and disks that the constraints don't protect.
    List<Finding> all() {
        return Stream.of(
                        present().stream(),
                        FenceRaceDiagnostic.in(cluster, advisor).stream(),
                        new DiskTieDiagnostic(cluster, advisor).findings())
                .flatMap(it -> it)
                .toList();
    }

    /// Returns the findings that explain why `status` does not call the cluster protected.
    List<Finding> present() {
        if (ClusterShutdown.isInForce(cluster.document()))
            return List.of(
                    Finding.warning(
                            "`systole shutdown` is in force.",
                            "Nothing starts, and no host is fenced, until all hosts have rebooted or it is cancelled.",
                            NextStep.Known.CANCEL_SHUTDOWN.with()));
        return Stream.of(
                        activeTwice(),
                        maintenanceMode(),
                        noQuorum(),
                        MountDiagnostic.outages(cluster, advisor),
                        noFencing())
                .flatMap(it -> it)
                .toList();
    }

    /// Finds uncloned resources that should run but stay down, unless a cluster-wide cause, such as a lost quorum, explains
    /// that. `doctor` does not call this method, because it gets these resources from `status`.
    private Optional<Finding> unexpectedlyDown() {
        Observation state = cluster.observe();
        if (state.isInMaintenanceMode()
                || ClusterShutdown.isInForce(cluster.document())
                || noQuorum().findAny().isPresent()
                || (state.isFencingEnabled() && !state.configured().hasFenceDevice()))
            return Optional.empty();
        Set<String> wanted =
                state.primitives().stream()
                        .filter(it -> !it.disabled() && it.managed())
                        .map(PrimitiveState::id)
                        .collect(Collectors.toSet());
        List<String> down =
                plan.explanation().outcomes().stream()
                        .filter(it -> it.after().isEmpty())
                        .map(Outcome::resource)
                        .filter(it ->
                                wanted.contains(it)
                                        && state.configured().single().contains(it)
                                        && !cluster.cib().resources().isFenceDevice(it))
                        .toList();
        if (down.isEmpty()) return Optional.empty();
        Why why = plan.explanation().why(down.getFirst()).getFirst();
        List<Goal> goals =
                down.stream().<Goal>map(it -> new Goal.Runs(it, /* copies= */ 1)).toList();
        Optional<Fix> ofFirst = advisor.advised(why).fix();
        // A fix for all must not be more drastic than that for the first.
        Optional<Fix> fix =
                ofFirst.flatMap(first ->
                                advisor.fix(new Goal.All(goals))
                                        .filter(it -> it.harm() == first.harm()))
                        .or(() -> ofFirst);
        return Optional.of(
                Finding.danger(
                        "%s should run, but %s."
                                .formatted(
                                        NameList.and(down),
                                        why.outcome().before().isEmpty()
                                                ? (down.size() == 1 ? "stays down" : "stay down")
                                                : "will be stopped"),
                        "Cause: %s.%s%s"
                                .formatted(
                                        Cause.inBrief(why.causes().stream().limit(1).toList()),
                                        fix.map(it -> " Fix: " + it.text() + "." + rest(it, down))
                                                .orElse(""),
                                        retryHint(why)),
                        NextStep.of(fix)));
    }

    private String rest(Fix fix, List<String> down) {
        var left =
                down.stream()
                        .filter(it -> !advisor.reaches(fix, new Goal.Runs(it, /* copies= */ 1)))
                        .toList();
        return left.isEmpty()
                ? ""
                : " That does not start %s: see `systole why %s`."
                        .formatted(NameList.and(left), left.getFirst());
    }

    private String retryHint(Why why) {
        boolean neverRetries =
                Cause.reasons(why.causes()).stream()
                        .anyMatch(it ->
                                it instanceof Reason.TooManyFailures failed
                                        && cluster.observe()
                                                .metaAttribute(failed.resource(), "failure-timeout")
                                                .isEmpty());
        return neverRetries
                ? " With a failure-timeout, the cluster would try again by itself."
                : "";
    }

    /// Reports each resource that is active on several hosts. Its causes may name other such resources, which are skipped.
    private Stream<Finding> activeTwice() {
        return cluster.observe().primitives().stream()
                .filter(it -> it.nodes().size() > 1)
                .flatMap(it -> plan.explanation().why(it.id()).stream())
                .flatMap(why ->
                        Cause.reasons(why.causes()).stream()
                                .flatMap(reason ->
                                        reason instanceof Reason.ActiveTwice it
                                                        && it.resource()
                                                                .equals(why.outcome().name())
                                                ? Stream.of(activeTwice(it, why))
                                                : Stream.empty()))
                .distinct();
    }

    private static Finding activeTwice(Reason.ActiveTwice twice, Why why) {
        return Finding.danger(
                "%s runs on %s at once.".formatted(twice.resource(), NameList.and(twice.nodes())),
                (twice.vm()
                                ? "Its disk may be damaged: check its file systems. Usually the hypervisor's autostart has started the second copy, so turn that off on each host. "
                                : "Its data may be damaged. Find out what has started it outside the cluster. ")
                        + why.what(),
                NextStep.NONE);
    }

    /// Reports maintenance mode. An unfinished exchange of the scheduler daemon also sets that mode, but needs another fix.
    private Stream<Finding> maintenanceMode() {
        Optional<UnfinishedExchange> exchange = UnfinishedExchange.in(cluster.document());
        if (exchange.isPresent()) return Stream.of(exchange.get().finding(cluster.document()));
        if (!cluster.observe().isInMaintenanceMode()) return Stream.empty();
        Function<RemedyFactory, Stream<Remedy>> endMaintenance =
                it -> it.withoutOption("maintenance-mode");
        return Stream.of(
                Finding.danger(
                        "The whole cluster is in maintenance mode.",
                        "Nothing that fails is started again, and drains and host failures can't be checked. When the mode ends, %s."
                                .formatted(
                                        advisor.preview(endMaintenance)
                                                .orElse("everything stays as it is")),
                        NextStep.checked(() -> advisor.confirm(endMaintenance))));
    }

    private Stream<Finding> noQuorum() {
        if (cluster.cib().hasQuorum()
                || cluster.quorumLoss() == QuorumLoss.IGNORE
                || !CibValues.isAnyHostOnline(cluster.document())) return Stream.empty();
        var missing =
                cluster.clusterNodes().stream()
                        .filter(it -> !CibValues.isOnline(cluster.document(), it))
                        .toList();
        // The resources that the plan interrupts on the hosts that are still there.
        var stopping =
                plan.explanation().outcomes().stream()
                        .filter(it -> it.disturbed() && !missing.containsAll(it.before()))
                        .map(Outcome::name)
                        .filter(it -> !cluster.cib().resources().isFenceDevice(it))
                        .toList();
        Optional<Fix> fix = stopping.stream().findFirst().flatMap(advisor::fix);
        return Stream.of(
                Finding.danger(
                        "The cluster has no quorum%s."
                                .formatted(
                                        missing.isEmpty()
                                                ? ""
                                                : " without " + NameList.and(missing)),
                        "It starts nothing%s. Bring back the hosts that are missing.%s%s"
                                .formatted(
                                        stopping.isEmpty()
                                                ? ""
                                                : ", and stops " + NameList.and(stopping),
                                        fix.map(it ->
                                                        " To keep running what still runs: "
                                                                + it.text()
                                                                + ".")
                                                .orElse(""),
                                        new Reason.NoQuorum(missing, /* value= */ "")
                                                .ifHostStaysOff(cluster.clusterNodes().size())
                                                .map(" "::concat)
                                                .orElse("")),
                        NextStep.of(fix)));
    }

    /// Reports that fencing is disabled, that there is no device, or which hosts can't be fenced. Enabling fencing is
    /// suggested as a command only if each host could then be fenced.
    private Stream<Finding> noFencing() {
        boolean hasDevice =
                !FenceDevices.all(cluster.document()).isEmpty()
                        || FenceDevices.hasWatchdog(cluster.document());
        if (!cluster.observe().isFencingEnabled())
            return Stream.of(
                    Finding.danger(
                            "Fencing is disabled.",
                            "When a host can't be reached, its VMs are started elsewhere although they may still run. Two copies of a VM destroy its disk. Configure a fence device for each host, and only then enable fencing.",
                            hasDevice && fencing.stream().allMatch(it -> it.trouble().isEmpty())
                                    ? NextStep.checked(() ->
                                            advisor.confirm(it ->
                                                    it.option(
                                                            FenceDevices.enablingOption(
                                                                    cluster.document()),
                                                            "true")))
                                    : NextStep.NONE));
        if (!hasDevice)
            return Stream.of(
                    Finding.danger(
                            "There is no fence device.",
                            "The cluster starts and recovers nothing, because nothing can make sure that a lost host is off. Configure a fence device for each host.",
                            NextStep.NONE));
        var byReason = new LinkedHashMap<String, List<HostFencing>>();
        for (HostFencing host : fencing)
            host.trouble()
                    .ifPresent(it ->
                            byReason.computeIfAbsent(it.reason(), _ -> new ArrayList<>())
                                    .add(host));
        return byReason.values().stream().map(ClusterStateDiagnostic::unfenceable);
    }

    /// Reports hosts that have the same trouble. The reason is worded for one host, so a final "it" becomes "them".
    private static Finding unfenceable(List<HostFencing> hosts) {
        var problem = hosts.getFirst().trouble().orElseThrow();
        return Finding.danger(
                "%s can't be fenced: %s."
                        .formatted(
                                NameList.and(hosts.stream().map(HostFencing::host).toList()),
                                hosts.size() == 1
                                        ? problem.reason()
                                        : problem.reason().replaceFirst(" it$", " them")),
                DOWN + " " + problem.remedy() + ".",
                problem.command());
    }
}
