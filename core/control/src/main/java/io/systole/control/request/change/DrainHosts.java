package io.systole.control.request.change;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.report.MigrationProblem;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.HostState;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.ForcedMigrations;
import io.systole.control.request.change.RequestRefusal.HostNeeded;
import io.systole.model.Behavior;
import io.systole.model.NodeName;
import io.systole.scheduler.facts.storage.Replication;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The request of `systole drain`, which empties hosts.
///
/// @param isPartly `--partly`: moves what can leave, even if the hosts can't be emptied
public record DrainHosts(List<NodeName> hosts, Optional<String> reason, boolean isPartly)
        implements Request {

    private static final String WHOLE_CLUSTER =
            "No host would be left. To stop the whole cluster: systole shutdown";

    public DrainHosts(List<NodeName> hosts, Optional<String> reason) {
        this(hosts, reason, /* isPartly= */ false);
    }

    @Override
    public Optional<RequestRefusal> refusal(ChangePlan plan) {
        boolean isCopyAtRisk =
                !plan.before().policy().has(Behavior.KEEP_LAST_COPY)
                        && !plan.before().lastCopiesOn(hosts).isEmpty();
        // A stock scheduler on the DC would stop their storage.
        if (isCopyAtRisk
                || (!plan.before().policy().has(Behavior.HOLD_WITHOUT_CONSENT)
                        && hasForeignGuests(plan))) return obstacles(plan);
        return isPartly
                ? Optional.empty()
                : obstacles(plan).map(it -> it.followedBy(nextStep(plan)));
    }

    /// Returns why hosts can't be emptied, if that is certain. It is not certain for a host that waits for the retry or the
    /// end of a migration.
    public Optional<RequestRefusal> obstacles(ChangePlan plan) {
        // Under the policy `pacemaker` nothing else would hold the copy.
        List<Replication> copies = plan.before().lastCopiesOn(hosts);
        if (!copies.isEmpty()) return Optional.of(new RequestRefusal.LastCopy(copies.getFirst()));
        return blocked(ClusterView.atRest(plan.before(), plan.forecast())).isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new RequestRefusal.HostsBlocked(
                                () -> blocked(ClusterView.atRest(plan.before(), plan.advisor()))));
    }

    private Map<NodeName, HostState.Blocked> blocked(ClusterView atRest) {
        var blocked = new LinkedHashMap<NodeName, HostState.Blocked>();
        for (NodeName host : hosts)
            if (atRest.host(host) instanceof HostState.Blocked it
                    && !it.awaitsRetry()
                    && !it.awaitsMigration()) blocked.put(host, it);
        return blocked;
    }

    private boolean hasForeignGuests(ChangePlan plan) {
        return hosts.stream().anyMatch(it -> !plan.before().observe().foreignGuests(it).isEmpty());
    }

    /// Returns the hosts that can't be shut down when they are empty.
    public Stream<HostNeeded> neededHosts(ChangePlan plan) {
        // The safety of a shutdown needs no plan, so `unsettled` saves a run of the scheduler.
        var view = ClusterView.unsettled(plan.after());
        return hosts.stream()
                .map(it -> new HostNeeded(it, view.shutdown(it)))
                .filter(it -> !it.shutdown().isHarmless());
    }

    @Override
    public Progress ready(ClusterView view) {
        return view.snapshot()
                .resyncBefore(hosts)
                .filter(_ -> !isPartly)
                .<Progress>map(it -> new Progress.UnderWay(it.describeWait("drain")))
                .orElseGet(() -> Request.super.ready(view));
    }

    @Override
    public List<MigrationProblem> defects(ChangePlan plan) {
        return ForcedMigrations.ofDrain(plan.after(), plan.schedule(), hosts);
    }

    /// With `--force` a drain may be repeated, so that a stuck drain can still be forced.
    @Override
    public Optional<String> objection(Element document, boolean isForced) {
        return objection(document).filter(_ -> !isForced);
    }

    private String nextStep(ChangePlan plan) {
        if (plan.after().observe().isAllOnStandby()) return WHOLE_CLUSTER;
        return "To move the other VMs anyway: %s --partly".formatted(command());
    }

    @Override
    public List<String> notes(ChangePlan plan) {
        return plan.after().observe().isAllOnStandby() && plan.impact().stays().isEmpty()
                ? List.of(WHOLE_CLUSTER)
                : List.of();
    }

    @Override
    public Element in(Snapshot cluster) {
        return ForcedMigrations.keepingOvercommit(
                cluster, in(cluster.document(), cluster.now()), hosts);
    }

    /// Begins the drains. Repeating a drain keeps its record, and lets the VMs with a cancelled migration leave after all.
    @Override
    public Element in(Element document, Instant now) {
        Element changed = document;
        for (NodeName host : hosts) {
            changed =
                    Drain.isOn(document, host)
                            ? Drain.withoutCancelled(changed, host)
                            : Drain.begin(changed, host, now);
            if (reason.isPresent()) changed = Drain.withReason(changed, host, reason.get());
        }
        return changed;
    }

    @Override
    public Element withReason(Element document, String why) {
        return withReason(document, hosts, why);
    }

    @Override
    public Optional<String> objection(Element document) {
        for (NodeName host : hosts)
            if (!Drain.isOn(document, host) || !Drain.cancelled(document, host).isEmpty())
                return Optional.empty();
        return Optional.of(
                names(hosts, ", ")
                        + (hosts.size() == 1 ? " is" : " are")
                        + " being drained already.");
    }

    @Override
    public Progress progress(ClusterView view) {
        return DrainStage.of(view, hosts).progress("");
    }

    @Override
    public String command() {
        return "systole drain " + names(hosts, " ") + (isPartly ? " --partly" : "");
    }

    @Override
    public String continuationMessage() {
        return "The drain continues. `systole status` shows the progress, `systole undrain %s` ends it."
                .formatted(names(hosts, " "));
    }

    static Element withReason(Element document, List<NodeName> hosts, String reason) {
        Element changed = document;
        for (NodeName host : hosts) changed = Drain.withReason(changed, host, reason);
        return changed;
    }

    static String names(List<NodeName> hosts, String separator) {
        return hosts.stream().map(NodeName::value).collect(Collectors.joining(separator));
    }
}
