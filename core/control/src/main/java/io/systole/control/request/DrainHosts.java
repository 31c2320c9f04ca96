package io.systole.control.request;

import io.systole.cib.document.Element;
import io.systole.control.edit.Drain;
import io.systole.control.report.MigrationProblem;
import io.systole.control.text.HostStateText;
import io.systole.control.view.ClusterView;
import io.systole.control.view.Snapshot;
import io.systole.control.workflow.ForcedMigrations;
import io.systole.model.Behavior;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.scheduler.outage.HeldResource;
import java.time.Instant;
import java.util.List;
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
    public Optional<String> refusal(ChangePlan plan) {
        boolean isCopyAtRisk =
                !plan.before().policy().has(Behavior.KEEP_LAST_COPY)
                        && !plan.before().lastCopiesOn(hosts).isEmpty();
        if (isCopyAtRisk) return DrainForecast.obstacles(plan, hosts);
        return isPartly
                ? Optional.empty()
                : DrainForecast.obstacles(plan, hosts).map(it -> withNextStep(it, plan));
    }

    @Override
    public Progress ready(ClusterView view) {
        return view.snapshot()
                .resyncBefore(hosts)
                .filter(_ -> !isPartly)
                .<Progress>map(it -> new Progress.UnderWay(HostStateText.awaitingResync(it)))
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

    private String withNextStep(String refusal, ChangePlan plan) {
        if (plan.after().observe().isAllOnStandby()) return refusal + "\n" + WHOLE_CLUSTER;
        return "%s\nTo move the other VMs anyway: %s --partly".formatted(refusal, command());
    }

    /// Shortens the refusal for a reader who has just seen the plan. The plan has shown why resources stay, so the refusal
    /// only names them. It keeps its full text if a VM is in doubt, which the short form does not mention.
    @Override
    public String besidePlan(ChangePlan plan, String refusal) {
        var stays = plan.impact().stays().stream().filter(it -> hosts.contains(it.node())).toList();
        Optional<String> fullText = refusal(plan);
        if (stays.isEmpty()
                || !plan.impact().doubts().isEmpty()
                || fullText.isEmpty()
                || !plan.before().lastCopiesOn(hosts).isEmpty()) return refusal;
        String brief =
                withNextStep(
                        "%s can NOT be emptied: %s %s there."
                                .formatted(
                                        NameList.and(
                                                stays.stream()
                                                        .map(HeldResource::node)
                                                        .distinct()
                                                        .toList()),
                                        NameList.and(
                                                stays.stream()
                                                        .map(HeldResource::resource)
                                                        .toList()),
                                        stays.size() == 1 ? "stays" : "stay"),
                        plan);
        return refusal.replace(fullText.get(), brief);
    }

    @Override
    public List<String> notes(ChangePlan plan) {
        if (plan.after().observe().isAllOnStandby())
            return plan.impact().stays().isEmpty() ? List.of(WHOLE_CLUSTER) : List.of();
        return Stream.concat(
                        DrainForecast.duration(List.of(plan)).stream(),
                        DrainForecast.quorum(plan, hosts).stream())
                .toList();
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
        return DrainForecast.progress(view, hosts);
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
