package io.systole.control.request;

import io.systole.cib.document.Element;
import io.systole.cib.status.OperationHistories;
import io.systole.control.edit.CibValues;
import io.systole.control.edit.Drain;
import io.systole.control.edit.MigrationRule;
import io.systole.control.edit.ResourceSettings;
import io.systole.control.report.MigrationProblem;
import io.systole.control.text.Answers;
import io.systole.control.text.HostStateText;
import io.systole.control.text.NameLookup;
import io.systole.control.text.WhyText;
import io.systole.control.view.ClusterView;
import io.systole.control.view.HostState;
import io.systole.control.view.OperatorReasonText;
import io.systole.control.view.Snapshot;
import io.systole.control.why.PlacementExplainer;
import io.systole.control.workflow.ForcedMigrations;
import io.systole.control.workflow.LiveReturn;
import io.systole.control.workflow.MaintenanceRun;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.scheduler.explain.Cause;
import io.systole.scheduler.explain.Reason;
import io.systole.scheduler.migrationhistory.UncertainVm;
import io.systole.scheduler.outage.HeldResource;
import io.systole.scheduler.outage.ResourceImpact.Outage;
import io.systole.simulator.remedy.AdvisedAnswer;
import io.systole.simulator.remedy.Advisor;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// An operator's request, such as a drain, a migration or a stop: a change of the CIB, and the state that it should lead to.
///
/// A request changes nothing itself. [ChangePlan] computes its effects, and `RequestSubmission` writes it to the cluster.
public sealed interface Request
        permits Request.DrainHosts,
                Request.UndrainHosts,
                ResourceRequest,
                DependencyRequest,
                VmRequest,
                RestoreConfiguration {
    /// Returns the CIB with the requested change.
    Element in(Element document, Instant now);

    /// Returns the CIB with the requested change. Requests that depend on the scheduler's decision override this.
    default Element in(Snapshot cluster) {
        return in(cluster.document(), cluster.now());
    }

    /// Returns this request with the facts from the present CIB that [#progress] needs later, such as the VM's original host.
    default Request madeIn(Element document) {
        return this;
    }

    /// Returns the request's own remarks on its plan, as sentences.
    default List<String> notes(ChangePlan plan) {
        return List.of();
    }

    /// Records the operator's reason in the changed CIB.
    Element withReason(Element document, String reason);

    /// Returns a sentence if there is nothing to change, for example because the host is drained already.
    Optional<String> objection(Element document);

    /// Like [#objection(Element)], for a request that may be made with `--force`.
    default Optional<String> objection(Element document, boolean isForced) {
        return objection(document);
    }

    /// Returns the reported defects that keep the VMs from moving as requested. `--force` overrides them.
    default List<MigrationProblem> defects(ChangePlan plan) {
        return List.of();
    }

    /// Returns [Progress.Done] if the cluster is ready for the change, or else what the request waits for.
    default Progress ready(ClusterView view) {
        return CibValues.isAnyHostOnline(view.document())
                ? new Progress.Done("")
                : Progress.notJoined();
    }

    /// Returns why the request is refused because of its plan, if it is.
    default Optional<String> refusal(ChangePlan plan) {
        return Optional.empty();
    }

    /// Returns the refusal, shortened for a reader who has just seen the plan.
    default String besidePlan(ChangePlan plan, String refusal) {
        return refusal;
    }

    /// Whether the hosts run prechecks for the request's migrations.
    default boolean needsPrechecks() {
        return this instanceof DrainHosts
                || this instanceof UndrainHosts
                || this instanceof MigrateResource;
    }

    /// Whether the hosts must inspect their guests first. Before a stop, this reveals a disk snapshot that was just taken.
    default boolean needsCurrentReports() {
        return needsPrechecks() || stopped().isPresent();
    }

    /// Returns the resource that the request stops, permanently or for a restart.
    default Optional<String> stopped() {
        return Optional.empty();
    }

    /// Whether the request itself is consent to interrupt the [#stopped] resource. The resource's dependants still need consent.
    default boolean isConsent() {
        return false;
    }

    /// Returns how far the cluster has come with the request.
    Progress progress(ClusterView view);

    /// Returns a message about what continues in the cluster if the command ends early.
    String continuationMessage();

    /// Returns the command line that makes this request.
    String command();

    static DrainHosts drain(NodeName host) {
        return new DrainHosts(List.of(host), Optional.empty());
    }

    private static Element withReason(Element document, List<NodeName> hosts, String reason) {
        Element changed = document;
        for (NodeName host : hosts) changed = Drain.withReason(changed, host, reason);
        return changed;
    }

    private static String names(List<NodeName> hosts, String separator) {
        return hosts.stream().map(NodeName::value).collect(Collectors.joining(separator));
    }

    /// The request of `systole drain`, which empties hosts.
    ///
    /// @param isPartly moves what can leave even if the hosts can't be emptied
    record DrainHosts(List<NodeName> hosts, Optional<String> reason, boolean isPartly)
            implements Request {

        public DrainHosts(List<NodeName> hosts, Optional<String> reason) {
            this(hosts, reason, false);
        }

        @Override
        public Optional<String> refusal(ChangePlan plan) {
            return isPartly
                    ? Optional.empty()
                    : DrainForecast.obstacles(plan, hosts).map(this::withPartlyHint);
        }

        @Override
        public List<MigrationProblem> defects(ChangePlan plan) {
            return ForcedMigrations.ofDrain(plan.after(), plan.impact().stays(), hosts);
        }

        /// With `--force` a drain may be repeated, so that a stuck drain can still be forced.
        @Override
        public Optional<String> objection(Element document, boolean isForced) {
            return objection(document).filter(_ -> !isForced);
        }

        private String withPartlyHint(String refusal) {
            return "%s\nTo move the other VMs anyway: %s --partly".formatted(refusal, command());
        }

        @Override
        public String besidePlan(ChangePlan plan, String refusal) {
            var stays =
                    plan.impact().stays().stream().filter(it -> hosts.contains(it.node())).toList();
            Optional<String> own = refusal(plan);
            if (stays.isEmpty() || !plan.impact().doubts().isEmpty() || own.isEmpty())
                return refusal;
            String brief =
                    withPartlyHint(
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
                                            stays.size() == 1 ? "stays" : "stay"));
            return refusal.replace(own.get(), brief);
        }

        @Override
        public List<String> notes(ChangePlan plan) {
            return DrainForecast.quorum(plan, hosts);
        }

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
            return Request.withReason(document, hosts, why);
        }

        @Override
        public Optional<String> objection(Element document) {
            return hosts.stream()
                            .allMatch(host ->
                                    Drain.isOn(document, host)
                                            && Drain.cancelled(document, host).isEmpty())
                    ? Optional.of(
                            names(hosts, ", ")
                                    + (hosts.size() == 1 ? " is" : " are")
                                    + " being drained already.")
                    : Optional.empty();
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
    }

    /// The request of `systole undrain`, which puts hosts back in service.
    ///
    /// @param isAlone `--stay`: the resources that the drain has moved away don't come back
    record UndrainHosts(List<NodeName> hosts, boolean isAlone) implements Request {
        @Override
        public Element in(Element document, Instant now) {
            return ended(new Snapshot(document, now, named -> named.orElse(Policy.PACEMAKER)));
        }

        /// Returns the CIB with the drains ended. For the current host of a maintenance run, this also ends the host's turn.
        private Element ended(Snapshot cluster) {
            Element changed = cluster.document();
            for (NodeName host : hosts) {
                if (!Drain.isOn(changed, host)) continue;
                boolean isCurrent = MaintenanceRun.current(changed).equals(Optional.of(host));
                if (isCurrent) changed = MaintenanceRun.undrained(cluster.with(changed), host);
                else if (isAlone) changed = Drain.endWithoutReturn(changed, host);
                else changed = Drain.end(changed, host, cluster.now());
            }
            return changed;
        }

        @Override
        public Element withReason(Element document, String why) {
            return Request.withReason(document, hosts, why);
        }

        @Override
        public Optional<String> objection(Element document) {
            return hosts.stream().noneMatch(host -> Drain.isOn(document, host))
                    ? Optional.of(
                            names(hosts, ", ")
                                    + (hosts.size() == 1 ? " is" : " are")
                                    + " not being drained.")
                    : Optional.empty();
        }

        @Override
        public List<MigrationProblem> defects(ChangePlan plan) {
            var defects = new ArrayList<MigrationProblem>();
            for (NodeName host : hosts)
                for (String resource : Drain.ran(plan.before().document(), host))
                    defects.addAll(plan.defectsOfMove(resource, host));
            return defects;
        }

        @Override
        public Element in(Snapshot cluster) {
            return LiveReturn.only(cluster, ended(cluster));
        }

        @Override
        public List<String> notes(ChangePlan plan) {
            var notes = new ArrayList<String>();
            if (!isAlone) notes.addAll(DrainForecast.leftElsewhere(plan, hosts));
            MaintenanceRun.current(plan.before().document())
                    .filter(it ->
                            MaintenanceRun.of(plan.changed()).get(it)
                                    == MaintenanceRun.State.SKIPPED)
                    .map("The maintenance run skips %s: the work on it is not finished."::formatted)
                    .ifPresent(notes::add);
            return notes;
        }

        /// Before the host has joined, its resources can't be moved back.
        @Override
        public Progress ready(ClusterView view) {
            var missing =
                    hosts.stream()
                            .filter(host -> !CibValues.hasJoined(view.document(), host))
                            .toList();
            return missing.isEmpty()
                    ? new Progress.Done("")
                    : new Progress.UnderWay(
                            "%s: not in the cluster yet. Switch it on, and start Pacemaker there."
                                    .formatted(names(missing, ", ")));
        }

        @Override
        public Progress progress(ClusterView view) {
            if (ready(view) instanceof Progress.UnderWay waiting) return waiting;
            for (NodeName host : hosts)
                if (view.isSettled() && view.host(host) instanceof HostState.Refilling(var missing))
                    for (String resource : missing)
                        for (UncertainVm doubt : view.uncertainVms(resource))
                            if (!doubt.endsByItself())
                                return new Progress.Blocked(
                                        "%s is back in service. %s"
                                                .formatted(host, doubt.describe()));
            boolean isOver =
                    hosts.stream()
                            .allMatch(host ->
                                    view.host(host) instanceof HostState.Active
                                            && view.isSettled(host));
            if (!isOver) return new Progress.UnderWay("");
            return new Progress.Done(
                    hosts.stream()
                            .map(host -> readyMessage(view.document(), host))
                            .collect(Collectors.joining("\n")));
        }

        private static String readyMessage(Element document, NodeName host) {
            var there =
                    NameLookup.movable(document).stream()
                            .filter(Drain.movableOn(document, host)::contains)
                            .toList();
            return there.isEmpty()
                    ? host + " is ready, and empty."
                    : host + " is ready, and runs " + String.join(", ", there) + ".";
        }

        @Override
        public String command() {
            return "systole undrain " + names(hosts, " ") + (isAlone ? " --stay" : "");
        }

        @Override
        public String continuationMessage() {
            return isAlone
                    ? "The VMs stay where they are. `systole status` shows the hosts."
                    : "The VMs continue to move back. `systole status` shows the progress.";
        }
    }

    /// The request of `systole migrate`, which migrates a resource once. No constraint remains.
    record MigrateResource(String resource, NodeName target) implements ResourceRequest {
        @Override
        public Element in(Element document, Instant now) {
            return MigrationRule.begin(
                    ResourceSettings.withoutReason(document, resource), resource, target, now);
        }

        @Override
        public Optional<String> objection(Element document) {
            return MigrationRule.isThere(document, resource, target) && !isLeaving(document)
                    ? Optional.of(
                            resource
                                    + (isArriving(document) ? " is migrating to " : " is on ")
                                    + target
                                    + " already.")
                    : Optional.empty();
        }

        private boolean isArriving(Element document) {
            List<String> parts = NameLookup.parts(document, resource);
            return OperationHistories.of(document).migrations().stream()
                    .anyMatch(it -> it.isPending() && parts.contains(it.resource()));
        }

        /// Returns why the migration can't be live, and suggests a relocation if that would work.
        private String notLive(ChangePlan plan, Outage outage) {
            String cause =
                    plan.schedule().explanation().why(outage.resource()).stream()
                            .flatMap(it -> Cause.reasons(it.causes()).stream())
                            .filter(it ->
                                    it instanceof Reason.NotLive own
                                            && own.resource().equals(outage.resource()))
                            .map(Reason::sentence)
                            .findFirst()
                            .orElse(
                                    "%s can't migrate live: %s"
                                            .formatted(resource, outage.because()));
            var relocation = new RelocateResource(resource, target);
            ChangePlan cold = ChangePlan.of(plan.before(), relocation);
            if (cold.refusal(relocation, false).isPresent()) return cause + ".";
            return "%s.\nTo move it with an outage of %s: %s"
                    .formatted(
                            cause,
                            NameList.and(cold.outages().stream().map(Outage::resource).toList()),
                            relocation.command());
        }

        /// Whether an earlier request is moving the resource away from `target`. Until that migration has been cleaned up, the
        /// resource still counts as active on `target`.
        private boolean isLeaving(Element document) {
            return MigrationRule.isThere(document, resource, target)
                    && MigrationRule.target(document, resource)
                            .filter(it -> !it.equals(target))
                            .isPresent();
        }

        @Override
        public Progress ready(ClusterView view) {
            return isLeaving(view.document())
                    ? new Progress.UnderWay(
                            "%s is leaving %s. It can migrate back when it has arrived."
                                    .formatted(resource, target))
                    : ResourceRequest.super.ready(view);
        }

        @Override
        public List<MigrationProblem> defects(ChangePlan plan) {
            return plan.defectsOfMove(resource, target);
        }

        /// Only a live migration is accepted.
        @Override
        public Optional<String> refusal(ChangePlan plan) {
            if (!defects(plan).isEmpty()) return Optional.of(ChangePlan.refusal(defects(plan)));
            List<String> parts = NameLookup.parts(plan.before().document(), resource);
            var impact = plan.impact();
            for (Outage outage : impact.outages())
                if (parts.contains(outage.resource())) return Optional.of(notLive(plan, outage));
            boolean comes =
                    impact.live().stream()
                            .anyMatch(live ->
                                    parts.contains(live.resource()) && live.to().equals(target));
            if (comes)
                return ChangePlan.whyNotStaying(plan.after().afterTransition(), resource, target);
            // The changed CIB has no rule for the move, because the resource is pinned.
            if (!MigrationRule.isUnderWay(plan.changed(), resource))
                return Optional.of(
                        WhyText.render(PlacementExplainer.whyNot(plan.before(), resource, target))
                                .strip());
            // The causes come from the plan with the request. The fix is searched in the present
            // cluster, without the request.
            var fix = Advisor.of(plan.before().afterDiskJobs().schedule()).fixFor(resource, target);
            var whyNot =
                    plan.schedule()
                            .explanation()
                            .whyNot(parts.getFirst(), target)
                            .map(it -> new AdvisedAnswer<>(it, fix));
            return Optional.of(
                    WhyText.render(Answers.whyNot(whyNot, OperatorReasonText.of(plan.before())))
                            .strip());
        }

        @Override
        public Progress progress(ClusterView view) {
            Optional<Progress> inDoubt = Progress.ofDoubt(view, resource);
            if (inDoubt.isPresent()) return inDoubt.get();
            if (MigrationRule.isUnderWay(view.document(), resource)
                    || !view.isSettled(resource)
                    || view.parts(resource).stream().anyMatch(it -> it.migration().isInDoubt()))
                return new Progress.UnderWay("");
            if (MigrationRule.isThere(view.document(), resource, target))
                return new Progress.Done("%s runs on %s.".formatted(resource, target));
            var failures =
                    view.parts(resource).stream()
                            .flatMap(it -> it.failedMigrations().stream())
                            .filter(it -> it.to().equals(target))
                            .toList();
            if (!failures.isEmpty())
                return new Progress.Blocked(
                        "%s %s: %s. The request is withdrawn; it can be repeated from %s on."
                                .formatted(
                                        resource,
                                        failures.getFirst().wasRestarted()
                                                ? "was restarted, because post-copy may have left it paused"
                                                : "stays where it is",
                                        HostStateText.failed(failures),
                                        failures.getFirst().nextTry()));
            return new Progress.Blocked(
                    "%s has not moved to %s. `systole why-not %s %s` shows the reason."
                            .formatted(resource, target, resource, target));
        }

        @Override
        public String command() {
            return "systole migrate %s %s".formatted(resource, target);
        }

        @Override
        public String continuationMessage() {
            return "The migration continues. `systole status` shows the progress.";
        }
    }
}
